import { note } from "@chronik/cli";
import { nodeClock } from "@chronik/common";
import { sizeText } from "./report.ts";

const EVERY_MS = 10_000;

/** Periodically reports the progress of a long import. */
export class Progress {
  readonly #totalBytes: number;
  #readBytes = 0;
  #reportedMs = nodeClock.monotonicMs();

  constructor(totalBytes: number) {
    this.#totalBytes = totalBytes;
  }

  read(bytes: number): void {
    this.#readBytes += bytes;
    const nowMs = nodeClock.monotonicMs();
    if (nowMs - this.#reportedMs < EVERY_MS) return;
    this.#reportedMs = nowMs;
    note(`read ${sizeText(this.#readBytes)} of ${sizeText(this.#totalBytes)}`);
  }
}
