import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { entryFraming } from "../entries.ts";
import { WalError } from "../errors.ts";
import { rejectMisplaced, requireOptionalFunctions, requireOptions } from "../input/options.ts";
import { requirePath } from "../input/values.ts";
import { JOURNAL_OPTION_NAMES } from "../journal/options.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import { LOG_SETTING_NAMES } from "../log/settings.ts";
import type { EventLog } from "../ports.ts";
import { Wal } from "../wal.ts";
import { WAL_OPTION_NAMES, type WalOptions, walOptions } from "../wal-options.ts";
import { createDurableDirectory } from "./create-durable-directory.ts";
import { EntryLog } from "./entry-log.ts";
import { LogChanges } from "./log-changes.ts";
import { nodePorts } from "./node-ports.ts";

/** Key of the only log in the directory. */
const KEY = { topicId: "0".repeat(32), partition: 0 };
const TOPIC = "log";

/** Options of {@link openLog}. */
export interface OpenLogOptions {
  /** The tuning options, such as `{ journal: { commitDelayMsMax: 2 }, log: { segmentBytesMax: 2 ** 26 } }`. */
  readonly wal?: Partial<WalOptions>;
  /** Receives log messages for the operator. By default they are discarded. */
  readonly onEvent?: EventLog;
}

/**
 * Opens the log in a directory, creating the directory or recovering from a crash as needed. The directory is locked
 * until the log is closed or the process exits. On file systems without Unix sockets there is no lock, and the caller
 * must ensure exclusive access.
 *
 * An open log keeps the process alive.
 *
 * @throws WalError `folderInUse` if the directory is already open or belongs to a broker, any error of `Wal.open`, or
 * the fault of an unreadable log.
 */
export async function openLog(directory: string, options: OpenLogOptions = {}): Promise<EntryLog> {
  requirePath("directory", directory);
  const checked = checkedOptions(options);
  const path = resolve(directory);
  createDurableDirectory(path, { isPrivate: true });
  if (existsSync(join(path, "meta.properties"))) {
    throw new WalError("folderInUse", `${path} is the data directory of a broker: choose another directory`);
  }
  return openChecked(path, checked);
}

/** Returns a copy, and runs before the directory is created. */
function checkedOptions(options: OpenLogOptions): OpenLogOptions {
  requireOptions("the options of openLog", options, ["wal", "onEvent"]);
  rejectMisplaced(options, "wal", WAL_OPTION_NAMES);
  rejectMisplaced(options, "wal.log", LOG_SETTING_NAMES);
  rejectMisplaced(options, "wal.journal", JOURNAL_OPTION_NAMES);
  requireOptionalFunctions(options, ["onEvent"]);
  const { wal, onEvent } = options;
  const { checkpointBytes, ...others } = walOptions(wal);
  // The default depends on the free disk space.
  return { wal: { ...others, ...(wal?.checkpointBytes != null && { checkpointBytes }) }, ...(onEvent && { onEvent }) };
}

async function openChecked(directory: string, { wal: options, onEvent }: OpenLogOptions): Promise<EntryLog> {
  const changes = new LogChanges();
  const wal = Wal.open({
    ...nodePorts,
    directory,
    framing: entryFraming,
    // Appends and readers receive the error.
    onFailure: () => changes.notify(),
    onPartitionFault: () => changes.notify(),
    ...(options !== undefined && { options }),
    ...(onEvent !== undefined && { log: onEvent }),
  });
  try {
    const log = wal.partition(KEY) ?? (await createLog(wal));
    if (log.fault !== null) throw log.fault;
    return new EntryLog({ wal, log, changes });
  } catch (error) {
    await new Promise((resolve) => wal.close(resolve));
    throw error;
  }
}

/** Resolves once the new log is readable. */
function createLog(wal: Wal): Promise<PartitionLog> {
  return new Promise((resolve, reject) => {
    const log = wal.createPartition({ ...KEY, topic: TOPIC }, (error) =>
      error === null ? resolve(log) : reject(error),
    );
  });
}
