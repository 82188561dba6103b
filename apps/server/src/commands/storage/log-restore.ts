import { kafkaBatchFraming } from "@chronik/broker";
import { restoreRetained } from "@chronik/broker/internal";
import type { Output } from "@chronik/cli";
import type { Wal } from "@chronik/wal";
import { inspectRetained, type StoredLog } from "@chronik/wal/inspect";
import { nodeDisk, nodeTimers } from "@chronik/wal/node";

/** Prints the retained copies of a log. Returns whether there are any. */
export function listRetained(dataDir: string, log: StoredLog, output: Output): boolean {
  const copies = inspectRetained({ disk: nodeDisk, directory: dataDir, framing: kafkaBatchFraming }, log);
  for (const { directory, firstOffset, manifest } of copies) {
    output.line(`retained copy: ${directory} has offsets ${firstOffset} to ${manifest.logEndOffset - 1}`);
  }
  return copies.length > 0;
}

/** Appends the intact batches of the retained copies to the log, and prints the result. */
export async function restoreLog(wal: Wal, stored: StoredLog, output: Output): Promise<void> {
  const name = `${stored.topic}-${stored.partition}`;
  const log = wal.partition(stored)!;
  const before = log.logEndOffset;
  const warn = (message: string, fields?: object) => output.line(`${message}: ${JSON.stringify(fields)}`);
  await new Promise<void>((resolve) => restoreRetained(log, { timers: nodeTimers, logger: { warn } }, resolve));
  if (log.fault !== null) throw log.fault;
  const first = Math.max(before, log.logStartOffset);
  if (log.logEndOffset === first) return output.line(`No intact batch of a retained copy continues ${name}.`);
  output.line(`Restored offsets ${first} to ${log.logEndOffset - 1} of ${name}.`);
  output.line("If the partition has no leader after the node has started, run an unclean leader election.");
}
