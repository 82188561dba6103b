import { basename } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import type { Output } from "@chronik/cli";
import {
  inspectJournal,
  inspectWal,
  type JournalFrameReport,
  type JournalReport,
  type StoredWal,
} from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { withDeprecatedFields } from "../../deprecated.ts";
import { findJournals, type JournalLocation, type JournalRole } from "./directories.ts";
import { endText } from "./journal-end.ts";
import { frameMeanings } from "./journal-text.ts";
import { unlessRemoved } from "./unless-removed.ts";

export interface JournalDumpFlags {
  readonly raft?: true;
  readonly partitions?: true;
  readonly from?: number;
  readonly json?: true;
}

/** Returns the selected journal, or null for both. */
export function roleOf(flags: Pick<JournalDumpFlags, "raft" | "partitions">): JournalRole | null {
  if (flags.raft === flags.partitions) return null;
  return flags.raft ? "raft" : "partitions";
}

/** `chronik journal dump`: every group and frame. Returns the exit code. */
export function dumpJournals(directory: string, flags: JournalDumpFlags, output: Output): number {
  let isCorrupt = false;
  for (const journal of findJournals(directory, roleOf(flags))) {
    const dump = flags.json ? dumpJson : dumpText;
    const report = unlessRemoved(() => dump(journal, flags, output), flags, output);
    isCorrupt ||= report !== null && report.damage !== null;
  }
  return isCorrupt ? 1 : 0;
}

function dumpText(journal: JournalLocation, { from = 0 }: JournalDumpFlags, output: Output): JournalReport {
  const { directory, role } = journal;
  const wal = storedWal(journal);
  const meaningOf = frameMeanings(role, wal);
  output.line(`Dumping ${directory} (${role})`);
  if (wal) output.line(`Recovery starts at sequence ${wal.replayFrom}`);
  const report = inspectJournal(
    { disk: nodeDisk, directory },
    {
      group({ file, position, sizeBytes, firstSequence, frameCount, durableSequence, incarnation }) {
        if (firstSequence + frameCount <= from) return;
        output.line(
          `group sequence: ${firstSequence} frames: ${frameCount} durable: ${durableSequence} incarnation: ` +
            `${incarnation} size: ${sizeBytes} file: ${basename(file)} position: ${position}`,
        );
      },
      frame(frame: JournalFrameReport) {
        const { sequence, position, payload } = frame;
        const { text } = meaningOf(frame);
        if (sequence >= from)
          output.line(`| sequence: ${sequence} position: ${position} size: ${payload.length} ${text}`);
      },
    },
  );
  for (const { file, role: use, sizeBytes, firstSequence } of report.files) {
    const first = firstSequence === null ? "" : ` first sequence: ${firstSequence}`;
    output.line(`file ${basename(file)} size: ${sizeBytes} ${use}${first}`);
  }
  output.line(endText(report));
  return report;
}

function dumpJson(journal: JournalLocation, { from = 0 }: JournalDumpFlags, output: Output): JournalReport {
  const { directory, role } = journal;
  const wal = storedWal(journal);
  const meaningOf = frameMeanings(role, wal);
  output.json(withDeprecatedFields({ kind: "journal", directory, role, replayFrom: wal?.replayFrom ?? null }));
  const report = inspectJournal(
    { disk: nodeDisk, directory },
    {
      group(group) {
        if (group.firstSequence + group.frameCount > from) output.json({ kind: "group", ...group });
      },
      frame(frame) {
        const { data } = meaningOf(frame);
        const { sequence, file, position, payload } = frame;
        if (sequence < from) return;
        output.json({ kind: "frame", sequence, file, position, sizeBytes: payload.length, meaning: data });
      },
    },
  );
  for (const file of report.files) output.json({ kind: "file", ...file });
  const { end, damage, groups, frames, lastSequence } = report;
  const corruption = damage && { file: damage.file, position: damage.position, reason: damage.reason };
  output.json(withDeprecatedFields({ kind: "end", directory, groups, frames, lastSequence, end, corruption }));
  return report;
}

/** Reads the checkpoint, if any, which maps frames to partition logs. */
export function storedWal({ role, dataDir }: JournalLocation): StoredWal | null {
  return role === "partitions" && dataDir !== null ? inspectWal(nodeDisk, dataDir, kafkaBatchFraming) : null;
}
