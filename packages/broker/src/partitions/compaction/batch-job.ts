import { type Compression, readBatchHeader } from "@chronik/kafka-protocol";
import type { BatchJob, BatchJobResult } from "../../ports.ts";
import { cleanBatch } from "./batch-cleaner.ts";
import { KeyOffsets } from "./key-offsets.ts";
import { UnreadableBatches } from "./unreadable-batches.ts";

/** Runs the compaction work for one batch. Can be called on any thread. */
export function runBatchJob({ batch, keys, rules }: BatchJob, compression: Compression): BatchJobResult {
  const table = KeyOffsets.of(keys);
  const unreadable = new UnreadableBatches();
  let cleaned: Uint8Array | null = batch;
  if (rules === null) learnKeys(table, unreadable.decode(batch, 0, compression) ?? []);
  else {
    const read = readBatchHeader(batch);
    if (!read.ok) throw new Error(`invalid batch: ${read.problem}`);
    const needsHeader = () => rules.needsHeader;
    cleaned = cleanBatch(batch, read.header, { ...rules, needsHeader, keys: table, compression, unreadable });
  }
  const readable = unreadable.firstOffset === null;
  return { keyCount: table.size, readable, cleaned: cleaned === batch ? "same" : cleaned };
}

/** `records` must be in offset order. */
export function learnKeys(
  keys: KeyOffsets,
  records: Iterable<{ readonly key: Uint8Array | null; readonly offset: number }>,
): void {
  for (const { key, offset } of records) if (key !== null) keys.set(key, offset);
}
