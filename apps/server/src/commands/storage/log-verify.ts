import type { Output } from "@chronik/cli";
import { counted } from "@chronik/common";
import type { LogFinding, LogReport } from "@chronik/wal/inspect";
import { findLogs, type LogLocation, type LogLocations } from "./directories.ts";
import { findingLine, printCorruption, scanLog } from "./log-dump.ts";
import { scanUntilStable } from "./scan-until-stable.ts";

export interface LogVerifyFlags {
  readonly partition?: string;
  readonly json?: true;
}

interface Verified {
  readonly log: LogLocation;
  readonly report: LogReport;
  readonly findings: readonly LogFinding[];
}

/** Maximum number of corruptions, and of notes, shown per log. The rest are only counted. */
const FINDINGS_MAX = 100;

/**
 * `chronik log verify`: reads all batches and indexes and reports corruption. Returns the exit code.
 *
 * @param pause Waits before rechecking apparent corruption.
 */
export async function verifyLogs(
  directory: string,
  flags: LogVerifyFlags,
  output: Output,
  pause?: () => Promise<void>,
): Promise<number> {
  const { locations, logs } = await scanUntilStable(() => {
    const found = findLogs(directory, flags.partition ?? null);
    const verified = found.logs.map(verify);
    const corrupt = verified.flatMap(({ findings }) => findings.filter(({ severity }) => severity === "damage"));
    const problems = corrupt.map(({ file, position }) => `${file} ${position}`);
    const damage = found.wal?.damage ?? found.wal?.checkpointDamage;
    if (damage) problems.push(damage.message);
    return { result: { locations: found, logs: verified }, problems };
  }, pause);
  if (locations.wal) printCorruption(locations.wal, flags, output);
  for (const verified of logs) {
    if (flags.json) printJson(verified, output);
    else printText(verified, output);
  }
  if (!flags.json) output.line(summary(locations, logs));
  const bad = logs.some(({ log, report }) => report.damages > 0 || log.stored?.fault);
  return bad || locations.wal?.damage || locations.wal?.checkpointDamage ? 1 : 0;
}

function verify(log: LogLocation): Verified {
  const findings: LogFinding[] = [];
  const left = { damage: FINDINGS_MAX, note: FINDINGS_MAX };
  const report = scanLog(log, {
    finding(finding) {
      if (left[finding.severity]-- > 0) findings.push(finding);
    },
  });
  return { log, report, findings };
}

function printText({ log, report, findings }: Verified, output: Output): void {
  const { name, stored } = log;
  const { segments, batches, sizeBytes, damages, notes, firstDamage } = report;
  const state =
    damages > 0 ? `CORRUPT in ${counted(damages, "place")}` : stored?.fault ? "intact, but QUARANTINED" : "intact";
  output.line(
    `${name}: ${counted(segments, "segment")}, ${batches} ${batches === 1 ? "batch" : "batches"}, ${sizeBytes} bytes: ${state}`,
  );
  if (stored?.fault) {
    const { place, reason } = stored.fault;
    output.line(`  quarantined because of corruption at byte ${place.position} of ${place.file}: ${reason}`);
  }
  for (const finding of findings) output.line(`  ${findingLine(finding)}`);
  const hidden = damages + notes - findings.length;
  if (hidden > 0) output.line(`  and ${hidden} more`);
  if (firstDamage) output.line(`  intact up to offset ${firstDamage.offset}`);
}

function printJson({ log, report, findings }: Verified, output: Output): void {
  const { name, directory, stored } = log;
  const fault = stored?.fault ?? null;
  output.json({ kind: "log", partition: name, directory, ...report, fault, findings });
}

function summary({ wal }: LogLocations, logs: readonly Verified[]): string {
  const bad = logs.filter(({ log, report }) => report.damages > 0 || log.stored?.fault).length;
  if (bad > 0) return `${bad} of ${logs.length} logs are corrupt or quarantined`;
  return wal?.damage ? "The logs are intact as far as they could be checked" : `${logs.length} logs are intact`;
}
