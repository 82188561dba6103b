import { nodeClock } from "@chronik/common";
import { type PartitionLog, Wal, type WalError } from "@chronik/wal";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";
import { framing } from "../../../packages/wal/test/kafka-batch.ts";
import { OPTIONS } from "./records.ts";

/** Opens a write-ahead log on the real file system with the server's adapters. */
export function openWal(
  directory: string,
  onFailure: (error: WalError) => void,
  onPartitionFault: (log: PartitionLog, error: WalError) => void = (_, error) => onFailure(error),
): Wal {
  return Wal.open({
    disk: nodeDisk,
    directory,
    framing,
    timers: nodeTimers,
    defer: (callback) => nodeTimers.defer(callback),
    wallClock: nodeClock,
    options: OPTIONS,
    onFailure,
    onPartitionFault,
    beforeInPlace: (done) => nodeTimers.defer(() => done(null)),
  });
}
