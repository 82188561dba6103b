import type { StateMachine } from "../../../packages/raft-node/src/index.ts";
import type { RecordRange, Status } from "./protocol.ts";

/** A key-value state machine for `chronik-node.ts`, with its commands. A record is a key followed by its value. */
export interface Application {
  readonly machine: StateMachine;
  writeCommand(record: Buffer): unknown;
  fillCommand(range: RecordRange): unknown;
  get(key: string): Uint8Array | undefined;
  counts(): Pick<Status, "records" | "restores">;
  close(): void;
}
