import type { Exclusive } from "./exclusive.ts";

/** What a producer or a worker is about to use. */
export interface Use {
  readonly topic: string;
  /** Null for a producer that has not named its workers' group. */
  readonly group: string | null;
  /** A worker's option. Undefined for a producer, unless it shares that option and it is false. */
  readonly fromBeginning?: boolean;
  readonly isWorker?: boolean;
  readonly exclusive: Exclusive;
}
