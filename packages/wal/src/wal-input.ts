/* Checks of what a caller passes to `Wal`. */
import { directoryOf } from "./directory-option.ts";
import { isolated } from "./input/callbacks.ts";
import { rejectMisplaced, requireOptionalBoolean, requireOptionalFunctions, requireOptions } from "./input/options.ts";
import { requireDisk, requireFraming, requirePort } from "./input/ports.ts";
import { describe, requireFunction, requireIntegerIn, requireKey, requireString, UINT32_MAX } from "./input/values.ts";
import type { NewPartition, OpenWalOptions } from "./wal.ts";
import { WAL_OPTION_NAMES } from "./wal-options.ts";

const REQUIRED = ["disk", "directory", "framing", "timers", "wallClock", "defer", "onFailure"] as const;
const CALLBACKS = ["allocate", "onPartitionFault", "onCorruptRead", "onDiskFull", "beforeInPlace", "log"] as const;
const NAMES = [...REQUIRED, ...CALLBACKS, "options", "verifyingReader", "recordsJournalEnd"];

/** The callbacks that run in the middle of an operation. */
export type WalHooks = Pick<OpenWalOptions, "onPartitionFault" | "onCorruptRead" | "beforeInPlace" | "log">;

/** Checks the options of `Wal.open`, except the tuning options. */
export function checkWalInit(init: OpenWalOptions): void {
  requireOptions("the options of Wal.open", init, NAMES);
  const tuning = WAL_OPTION_NAMES.filter((name) => name !== "log");
  rejectMisplaced(init, "options", tuning);
  directoryOf(init);
  requireDisk(init.disk);
  requireFraming(init.framing);
  requirePort("timers", init.timers, ["set"]);
  requirePort("wallClock", init.wallClock, ["nowMs"]);
  if (init.verifyingReader !== undefined) requirePort("verifyingReader", init.verifyingReader, ["read"]);
  requireFunction("defer", init.defer);
  requireFunction("onFailure", init.onFailure);
  requireOptionalFunctions(init, CALLBACKS);
  requireOptionalBoolean("recordsJournalEnd", init.recordsJournalEnd);
}

/** Returns the hooks that are set, wrapped so that their exceptions do not interrupt an operation. */
export function isolatedHooks(init: OpenWalOptions): WalHooks {
  const { onCorruptRead, beforeInPlace, log, defer } = init;
  return {
    onPartitionFault: isolated((faulted, error) => init.onPartitionFault?.(faulted, error), defer),
    ...(onCorruptRead && { onCorruptRead: isolated(onCorruptRead, defer) }),
    ...(beforeInPlace && { beforeInPlace: isolated(beforeInPlace, defer) }),
    ...(log && { log: isolated(log, defer) }),
  };
}

/** The syntax of the topic name is checked where it becomes a directory name. */
export function checkNewPartition(partition: NewPartition): void {
  requireOptions("the new partition", partition, ["topicId", "topic", "partition", "logStartOffset"]);
  requireKey(partition);
  const { topicId, topic, logStartOffset = 0 } = partition;
  if (!/^[0-9a-f]{32}$/.test(topicId)) {
    throw new RangeError(`illegal topic id: ${topicId} (use 32 lowercase hexadecimal digits)`);
  }
  requireString("topic", topic);
  requireIntegerIn("partition", partition.partition, 0, UINT32_MAX);
  requireIntegerIn("logStartOffset", logStartOffset, 0);
}

/** A marker is stored with one byte per character. */
export function checkShutdownMarker(marker: string): void {
  requireString("shutdownMarker", marker);
  if (/[\u0100-\uffff]/.test(marker)) {
    throw new RangeError(`shutdownMarker must be ASCII text, but it is ${describe(marker)}`);
  }
}
