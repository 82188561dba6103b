import type { Timers } from "../../ports.ts";
import { RequestMemoryPool, ResponseMemoryPool } from "./memory-pool.ts";
import { UnauthenticatedMemory } from "./unauthenticated-memory.ts";

/** The size of one or two socket reads. */
const READ_BYTES = 128 * 1024;
/** Maximum size of an admitted fetch's response, unless a single batch is larger. */
const GRANT_BYTES = 1024 * 1024;

export interface SessionMemoryOptions {
  readonly requestBytesMax?: number | undefined;
  readonly responseBytesMax?: number | undefined;
  readonly timers: Timers;
}

/** The memory pools shared by all client connections of a node. */
export class SessionMemory {
  readonly requests: RequestMemoryPool;
  readonly responses: ResponseMemoryPool;
  readonly unauthenticated: UnauthenticatedMemory;

  constructor(options: SessionMemoryOptions) {
    const { requestBytesMax = Number.POSITIVE_INFINITY, responseBytesMax = Number.POSITIVE_INFINITY, timers } = options;
    this.requests = new RequestMemoryPool({ bytesMax: requestBytesMax, stepBytes: READ_BYTES, timers });
    this.responses = new ResponseMemoryPool({ bytesMax: responseBytesMax, stepBytes: GRANT_BYTES, timers });
    this.unauthenticated = new UnauthenticatedMemory(timers);
  }
}
