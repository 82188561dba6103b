export type KeyAction =
  /** Selects the previous or next event. */
  | { readonly kind: "step"; readonly by: 1 | -1 }
  /** Pans by a share of the visible range. */
  | { readonly kind: "move"; readonly share: number }
  | { readonly kind: "zoom"; readonly factor: number }
  | { readonly kind: "all" }
  | { readonly kind: "enter" }
  | { readonly kind: "leave" };

type Key = Pick<KeyboardEvent, "key" | "shiftKey" | "ctrlKey" | "metaKey" | "altKey">;

const PAGE = 0.9;
const STEP = 0.1;

/** Maps a key press on the focused plot to an action. Returns undefined for keys that the browser should handle. */
export function keyActionOf({ key, shiftKey, ctrlKey, metaKey, altKey }: Key): KeyAction | undefined {
  if (ctrlKey || metaKey || altKey) return undefined;
  switch (key) {
    case "ArrowLeft":
      return shiftKey ? { kind: "move", share: -STEP } : { kind: "step", by: -1 };
    case "ArrowRight":
      return shiftKey ? { kind: "move", share: STEP } : { kind: "step", by: 1 };
    case "PageUp":
      return { kind: "move", share: -PAGE };
    case "PageDown":
      return { kind: "move", share: PAGE };
    case "+":
    case "=":
      return { kind: "zoom", factor: 0.5 };
    case "-":
      return { kind: "zoom", factor: 2 };
    case "0":
    case "Home":
      return { kind: "all" };
    case "Enter":
      return { kind: "enter" };
    case "Escape":
      return { kind: "leave" };
  }
  return undefined;
}
