import type { Timers } from "../ports.ts";
import { RequestRoom } from "./request-room.ts";
import { ResponseRoom } from "./response-room.ts";
import { UnauthenticatedMemory } from "./unauthenticated-memory.ts";

/** What a connection brings with one or two reads. */
const READ_BYTES = 128 * 1024;
/** What one fetch is answered with at most when its turn has come, a larger batch aside. */
const TURN_BYTES = 1024 * 1024;

export interface SessionMemoryOptions {
  readonly requestBytesMax?: number | undefined;
  readonly responseBytesMax?: number | undefined;
  readonly timers: Timers;
}

/** What all client connections of a node may take in memory together. */
export class SessionMemory {
  readonly requests: RequestRoom;
  readonly responses: ResponseRoom;
  readonly unauthenticated: UnauthenticatedMemory;

  constructor(options: SessionMemoryOptions) {
    const { requestBytesMax = Number.POSITIVE_INFINITY, responseBytesMax = Number.POSITIVE_INFINITY, timers } = options;
    this.requests = new RequestRoom({ bytesMax: requestBytesMax, stepBytes: READ_BYTES, timers });
    this.responses = new ResponseRoom({
      bytesMax: responseBytesMax,
      stepBytes: TURN_BYTES,
      timers,
    });
    this.unauthenticated = new UnauthenticatedMemory(timers);
  }
}
