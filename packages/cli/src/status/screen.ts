import { escapeLine } from "@chronik/common";

/** ANSI escape sequences. */
const OTHER_BUFFER = "\u001b[?1049h";
const FIRST_BUFFER = "\u001b[?1049l";
const HIDE_CURSOR = "\u001b[?25l";
const SHOW_CURSOR = "\u001b[?25h";
const TO_START = "\u001b[H";
const CLEAR_REST_OF_LINE = "\u001b[K";
const CLEAR_BELOW = "\u001b[J";

interface Terminal {
  readonly columns?: number;
  readonly rows?: number;
  write(text: string): unknown;
}

/** Redraws lines in the terminal's alternate screen, and restores the previous contents on close. */
export class Screen {
  readonly #terminal: Terminal;

  constructor(terminal: Terminal) {
    this.#terminal = terminal;
    terminal.write(OTHER_BUFFER + HIDE_CURSOR);
  }

  /** Draws with a single write and without clearing first, to avoid flicker. */
  show(lines: readonly string[]): void {
    const { columns = 80, rows = 24 } = this.#terminal;
    // A line that is as long as the terminal is wide would wrap, and push the others down.
    const shown = lines
      .slice(0, rows - 1)
      .map((line) => `${escapeLine(line).slice(0, columns - 1)}${CLEAR_REST_OF_LINE}\n`);
    this.#terminal.write(`${TO_START}${shown.join("")}${CLEAR_BELOW}`);
  }

  close(): void {
    this.#terminal.write(SHOW_CURSOR + FIRST_BUFFER);
  }
}
