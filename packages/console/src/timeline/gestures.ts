/** A position relative to the top left corner of the plot. */
export interface Position {
  readonly x: number;
  readonly y: number;
}

/** The actions that mouse and touch gestures trigger. */
export interface GestureActions {
  move(byPx: number): void;
  zoom(factor: number, aroundX: number): void;
  /** Null when the pointer leaves. */
  point(at: Position | null): void;
  /** @param slackPx The hit tolerance. */
  press(at: Position, slackPx: number): void;
  pressTwice(at: Position): void;
}

const WHEEL_FACTOR = 1.0025;
const LINE_PX = 16;
/** Less movement than this is a click, not a drag. */
const DRAG_PX = 4;
const FINGER_PX = 12;

/** Translates the pointer and wheel events of a plot into actions. */
export class Gestures {
  readonly #plot: HTMLElement;
  readonly #actions: GestureActions;
  readonly #pointers = new Map<number, number>();
  #draggedPx = 0;

  constructor(plot: HTMLElement, actions: GestureActions) {
    this.#plot = plot;
    this.#actions = actions;
    plot.addEventListener("wheel", (event) => this.#wheel(event), { passive: false });
    plot.addEventListener("pointerdown", (event) => this.#down(event));
    plot.addEventListener("pointermove", (event) => this.#move(event));
    for (const end of ["pointerup", "pointercancel"] as const) plot.addEventListener(end, (event) => this.#up(event));
    plot.addEventListener("pointerleave", () => actions.point(null));
    plot.addEventListener("dblclick", (event) => {
      if (!isText(event.target)) actions.pressTwice(this.#positionOf(event));
    });
  }

  /** Vertical wheel movement scrolls the page. With Ctrl, which a trackpad pinch also sends, it zooms. */
  #wheel(event: WheelEvent): void {
    const px = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? LINE_PX : 1;
    const isZoom = event.ctrlKey || event.metaKey;
    const sideways = event.shiftKey && event.deltaX === 0 ? event.deltaY : event.deltaX;
    if (isZoom) this.#actions.zoom(WHEEL_FACTOR ** (event.deltaY * px), this.#positionOf(event).x);
    else if (Math.abs(sideways) > Math.abs(event.deltaY) || event.shiftKey) this.#actions.move(sideways * px);
    else return;
    event.preventDefault();
  }

  #down(event: PointerEvent): void {
    if (event.button !== 0 || isText(event.target)) return;
    this.#pointers.set(event.pointerId, this.#positionOf(event).x);
    if (this.#pointers.size === 1) this.#draggedPx = 0;
  }

  #move(event: PointerEvent): void {
    const position = this.#positionOf(event);
    const { x } = position;
    const before = this.#pointers.get(event.pointerId);
    if (before === undefined) return this.#actions.point(isText(event.target) ? null : position);
    this.#draggedPx += Math.abs(x - before);
    if (this.#draggedPx < DRAG_PX) return;
    // Capture only once dragging starts, or clicks would not reach links and buttons.
    this.#plot.setPointerCapture(event.pointerId);
    const other = [...this.#pointers].find(([id]) => id !== event.pointerId)?.[1];
    this.#pointers.set(event.pointerId, x);
    if (other === undefined) return this.#actions.move(before - x);
    const apart = Math.abs(before - other);
    const now = Math.abs(x - other);
    if (apart > 0 && now > 0) this.#actions.zoom(apart / now, other);
  }

  #up(event: PointerEvent): void {
    const wasDown = this.#pointers.delete(event.pointerId);
    if (!wasDown || event.type !== "pointerup" || this.#draggedPx >= DRAG_PX) return;
    this.#actions.press(this.#positionOf(event), event.pointerType === "touch" ? FINGER_PX : 0);
  }

  #positionOf(event: MouseEvent): Position {
    const { left, top } = this.#plot.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top };
  }
}

/** Returns whether the target is selectable tooltip text. */
function isText(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.closest(".pinned") !== null;
}
