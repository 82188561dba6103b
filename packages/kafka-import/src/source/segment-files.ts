import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { isLogFileName } from "@chronik/wal/internal";
import { ImportRejectedError } from "../import-rejected-error.ts";
import type { KafkaReplica } from "./kafka-log-dir.ts";

/** A segment of a Kafka log. */
export interface SegmentFile {
  readonly path: string;
  readonly baseOffset: number;
  readonly sizeBytes: number;
  /** Modification time. */
  readonly writtenMs: number;
}

/** Returns the segments oldest first, omitting those entirely below the log start offset. */
export function neededSegments({ path, logStartOffset }: KafkaReplica): SegmentFile[] {
  const names = readdirSync(path).sort();
  if (names.some((name) => name.endsWith(".log.swap"))) {
    throw new ImportRejectedError(
      `Kafka was interrupted while compacting ${path}. Start the broker and shut it down cleanly before importing`,
    );
  }
  const segments = names.filter(isLogFileName).map((name): SegmentFile => {
    const { size, mtimeMs } = statSync(join(path, name));
    const baseOffset = Number.parseInt(name, 10);
    return { path: join(path, name), baseOffset, sizeBytes: size, writtenMs: Math.floor(mtimeMs) };
  });
  if (segments.length === 0)
    throw new ImportRejectedError(`${path} has no log segment, although Kafka always keeps at least one`);
  const first = segments.findLastIndex(({ baseOffset }) => baseOffset <= (logStartOffset ?? 0));
  return segments.slice(Math.max(0, first));
}
