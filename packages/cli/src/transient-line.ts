import { CLEAR_LINE, type Screen } from "./balance/progress-bar.ts";
import type { JsonFlag } from "./output.ts";

/** A line of a terminal that each call replaces. It is not shown with `--json`, when standard error holds only JSON. */
export class TransientLine {
  readonly #terminal: Screen | null;
  #isVisible = false;

  constructor({ json }: JsonFlag, screen: Screen = process.stderr) {
    this.#terminal = screen.isTTY && !json ? screen : null;
  }

  /** @param text One line, already escaped. */
  show(text: string): void {
    // A line that wraps could not be redrawn.
    this.#terminal?.write(CLEAR_LINE + text.slice(0, (this.#terminal.columns || 80) - 1));
    this.#isVisible = true;
  }

  clear(): void {
    if (this.#isVisible) this.#terminal?.write(CLEAR_LINE);
    this.#isVisible = false;
  }
}
