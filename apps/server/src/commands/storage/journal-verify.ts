import { type Output, printOutcome } from "@chronik/cli";
import { inspectJournal, type JournalReport } from "@chronik/wal/inspect";
import { nodeDisk } from "@chronik/wal/node";
import { findJournals, type JournalLocation } from "./directories.ts";
import { corruptionData, type JournalDumpFlags, roleOf, storedWal } from "./journal-dump.ts";
import { endText, frameMeanings } from "./journal-text.ts";
import { scanUntilStable } from "./scan-until-stable.ts";

export type JournalVerifyFlags = Pick<JournalDumpFlags, "raft" | "partitions" | "json">;

interface Verification {
  /** Report on the whole journal or, if only obsolete parts are corrupt, on the part that recovery reads. */
  readonly report: JournalReport;
  /** Corruption in a part that is no longer needed. */
  readonly obsoleteCorruption: JournalReport["damage"];
  /** Descriptions of frames that have a valid checksum but cannot be decoded. */
  readonly unreadable: readonly string[];
}

const UNREADABLE_MAX = 20;

/**
 * `chronik journal verify`: reads everything and reports corruption. Returns the exit code.
 *
 * @param pause Waits before rechecking apparent corruption.
 */
export async function verifyJournals(
  directory: string,
  flags: JournalVerifyFlags,
  output: Output,
  pause?: () => Promise<void>,
): Promise<number> {
  let isCorrupt = false;
  for (const journal of findJournals(directory, roleOf(flags))) {
    const verification = await scanUntilStable(() => {
      const result = verify(journal);
      const { report, unreadable } = result;
      return { result, problems: [...(report.damage ? [report.damage.message] : []), ...unreadable] };
    }, pause);
    isCorrupt ||= verification.report.damage !== null || verification.unreadable.length > 0;
    printOutcome(output, flags, linesOf(journal, verification), dataOf(journal, verification));
  }
  return isCorrupt ? 1 : 0;
}

function verify(journal: JournalLocation): Verification {
  const { role, directory } = journal;
  const wal = storedWal(journal);
  const scan = (from?: number): Verification => {
    const meaningOf = frameMeanings(role, wal);
    const unreadable: string[] = [];
    const report = inspectJournal(
      { disk: nodeDisk, directory, from },
      {
        frame(frame) {
          if (!meaningOf(frame).unreadable || unreadable.length >= UNREADABLE_MAX) return;
          const { sequence, position, file } = frame;
          unreadable.push(`sequence ${sequence} at byte ${position} of ${file} has an unknown frame format`);
        },
      },
    );
    return { report, obsoleteCorruption: null, unreadable };
  };
  const all = scan();
  // The files may be intact, but older or newer than the data directory.
  if (wal?.damage?.code === "journalDamaged") {
    return { ...all, report: { ...all.report, damage: all.report.damage ?? wal.damage } };
  }
  if (all.report.damage === null || wal === null || wal.damage?.code === "checkpointDamaged") return all;
  const needed = scan(wal.replayFrom);
  return needed.report.damage ? all : { ...needed, obsoleteCorruption: all.report.damage };
}

function linesOf({ directory, role }: JournalLocation, verification: Verification): string[] {
  const { report, obsoleteCorruption, unreadable } = verification;
  const { groups, frames, files } = report;
  const lines = [
    `${directory} (${role}): ${files.length} files, ${groups} groups, ${frames} frames; ${endText(report)}`,
    ...unreadable.map((what) => `CORRUPT: ${what}`),
  ];
  if (obsoleteCorruption === null) return lines;
  const { file, position, reason } = obsoleteCorruption;
  return [...lines, `note: byte ${position} of ${file} is corrupt, in a part that recovery no longer reads: ${reason}`];
}

function dataOf(
  { directory, role }: JournalLocation,
  { report, obsoleteCorruption, unreadable }: Verification,
): object {
  const { groups, frames, lastSequence, end, damage } = report;
  const counts = { groups, frames, lastSequence, end };
  const corruption = { corruption: corruptionData(damage), obsoleteCorruption: corruptionData(obsoleteCorruption) };
  return { kind: "journal", directory, role, ...counts, ...corruption, unreadable };
}
