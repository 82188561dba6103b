/*
 * Appends to a write-ahead log until killed, and prints one line per event:
 *
 * - `ready`
 * - `ack <partition> <end offset>`: durable up to that offset
 * - `full <code>`: an append was rejected because the disk is full; the writer keeps retrying
 * - `offline <partition> <message>`: that log's files could not be written; the others continue
 * - `failed <message>`: the WAL failed; the process exits with code 1
 */
import { type PartitionLog, type Wal, WalError } from "@chronik/wal";
import { openWal } from "./open-wal.ts";
import { batchAt, PARTITIONS, topicIdOf } from "./records.ts";

const IN_FLIGHT_MAX = 64;
/** Above this size, the oldest records are deleted. */
const LOG_BYTES_MAX = Number(process.env.LOG_BYTES_MAX ?? 512 * 1024);
const FULL_PAUSE_MS = 20;

const directory = process.argv[2]!;
// Writes to a pipe are synchronous.
const print = (line: string) => void process.stdout.write(`${line}\n`);
let inFlight = 0;

const wal = openWal(directory, fail, (log, error) => print(`offline ${log.partition} ${error.message}`));
const logs = Array.from({ length: PARTITIONS }, (_, partition) => logOf(wal, partition));
print("ready");
work();

function logOf(owner: Wal, partition: number): PartitionLog {
  const key = { topicId: topicIdOf(partition), partition };
  return owner.partition(key) ?? owner.createPartition({ ...key, topic: "load" });
}

function work(): void {
  let full = false;
  const online = logs.filter(({ state }) => state === "online");
  while (inFlight < IN_FLIGHT_MAX && !full && online.length > 0 && !wal.overloaded) {
    full = !append(online[Math.floor(Math.random() * online.length)]!);
  }
  if (full || online.length === 0) setTimeout(work, FULL_PAUSE_MS);
}

/** Returns false if the disk is full. */
function append(log: PartitionLog): boolean {
  const { partition } = log;
  const batch = batchAt(partition, log.logEndOffset);
  try {
    log.appendAsLeader([batch], (error) => {
      if (error) return fail(error);
      inFlight--;
      print(`ack ${partition} ${batch.lastOffset + 1}`);
      if (log.sizeBytes > LOG_BYTES_MAX) deleteFront(log);
      if (inFlight < IN_FLIGHT_MAX / 2) work();
    });
  } catch (error) {
    if (!(error instanceof WalError && error.code === "diskFull")) throw error;
    print(`full ${error.code}`);
    return false;
  }
  inFlight++;
  return true;
}

function deleteFront(log: PartitionLog): void {
  const middle = Math.floor((log.logStartOffset + log.logEndOffset) / 2);
  log.deleteBefore(middle, (error) => error && log.state === "online" && fail(error));
}

function fail(error: Error): void {
  print(`failed ${error.message}`);
  process.exit(1);
}
