import { basename } from "node:path";
import { kafkaBatchFraming } from "@chronik/broker";
import { type Output, printOutcome } from "@chronik/cli";
import { inspectJournal, inspectWal, type JournalReport, type StoredWal } from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { findJournals, type JournalLocation, type JournalRole } from "./directories.ts";
import { endText, frameMeanings } from "./journal-text.ts";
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
    const report = unlessRemoved(() => dumpJournal(journal, flags, output), flags, output);
    isCorrupt ||= report !== null && report.damage !== null;
  }
  return isCorrupt ? 1 : 0;
}

function dumpJournal(journal: JournalLocation, flags: JournalDumpFlags, output: Output): JournalReport {
  const { directory, role } = journal;
  const { from = 0 } = flags;
  const wal = storedWal(journal);
  const meaningOf = frameMeanings(role, wal);
  const print = (text: string | string[], value: object) => printOutcome(output, flags, text, value);
  print([`Dumping ${directory} (${role})`, ...(wal ? [`Recovery starts at sequence ${wal.replayFrom}`] : [])], {
    kind: "journal",
    directory,
    role,
    replayFrom: wal?.replayFrom ?? null,
  });
  const report = inspectJournal(
    { disk: nodeDisk, directory },
    {
      group(group) {
        const { file, position, sizeBytes, firstSequence, frameCount, durableSequence, incarnation } = group;
        if (firstSequence + frameCount <= from) return;
        const text =
          `group sequence: ${firstSequence} frames: ${frameCount} durable: ${durableSequence} incarnation: ` +
          `${incarnation} size: ${sizeBytes} file: ${basename(file)} position: ${position}`;
        print(text, { kind: "group", ...group });
      },
      frame(frame) {
        const { text, data } = meaningOf(frame);
        const { sequence, file, position, payload } = frame;
        if (sequence < from) return;
        const value = { kind: "frame", sequence, file, position, sizeBytes: payload.length, meaning: data };
        print(`| sequence: ${sequence} position: ${position} size: ${payload.length} ${text}`, value);
      },
    },
  );
  for (const each of report.files) {
    const first = each.firstSequence === null ? "" : ` first sequence: ${each.firstSequence}`;
    print(`file ${basename(each.file)} size: ${each.sizeBytes} ${each.role}${first}`, { kind: "file", ...each });
  }
  const { end, damage, groups, frames, lastSequence } = report;
  const summary = { kind: "end", directory, groups, frames, lastSequence, end, corruption: corruptionData(damage) };
  print(endText(report), summary);
  return report;
}

/** Returns the JSON form of a journal's corruption. */
export function corruptionData(corruption: JournalReport["damage"]): object | null {
  return corruption && { file: corruption.file, position: corruption.position, reason: corruption.reason };
}

/** Reads the checkpoint, if any, which maps frames to partition logs. */
export function storedWal({ role, dataDir }: JournalLocation): StoredWal | null {
  return role === "partitions" && dataDir !== null ? inspectWal(nodeDisk, dataDir, kafkaBatchFraming) : null;
}
