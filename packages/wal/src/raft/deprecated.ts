/** Released names that remain available as aliases. */
import type { OpenRaftLogOptions } from "./raft-log.ts";

/** @deprecated Use `OpenRaftLogOptions`. */
export interface DurableRaftLogOptions extends OpenRaftLogOptions {
  /** @deprecated Use `directory`. */
  readonly folder: string;
}
