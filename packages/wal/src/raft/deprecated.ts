/** Released names that remain available from this entry point. */
import type { OpenRaftLogOptions } from "./raft-log.ts";

export {
  /** @deprecated Not part of the public API. */ LogRecovery,
} from "./log-recovery.ts";
export {
  /** @deprecated Not part of the public API. */ type RaftEntries,
  /** @deprecated Not part of the public API. */ type RaftFrame,
  /** @deprecated Not part of the public API. */ RaftFrameReader,
} from "./raft-frames.ts";

/** @deprecated Use `OpenRaftLogOptions`. */
export interface DurableRaftLogOptions extends OpenRaftLogOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}
