import { assert } from "../errors.ts";
import type { DestructiveEffect, WriteEffect } from "./effects.ts";
import { Fifo } from "./fifo.ts";
import type { Done } from "./types.ts";

/** A frame that the journal has accepted but not yet made durable. */
export interface InFlightFrame {
  /** The log's durable end offset once the frame is durable. */
  endOffset: number;
  /** The effect to apply to the files at that point. */
  readonly effect: DestructiveEffect | null;
  /** The write to the segment, which runs concurrently. */
  readonly write: WriteEffect | null;
  readonly done: Done;
}

/** The in-flight frames of one log, in journal order. */
export class InFlightFrames {
  readonly #flights = new Fifo<InFlightFrame>();

  push(flight: InFlightFrame): void {
    this.#flights.push(flight);
  }

  /** Removes the oldest frame, which has become durable or failed. */
  land(): InFlightFrame {
    const flight = this.#flights.shift();
    assert(flight !== undefined, "a frame becomes durable once");
    return flight;
  }

  /** Called after a truncation, so that in-flight frames cannot advance the durable end past `offset`. */
  truncateAt(offset: number): void {
    for (const flight of this.#flights) flight.endOffset = Math.min(flight.endOffset, offset);
  }
}
