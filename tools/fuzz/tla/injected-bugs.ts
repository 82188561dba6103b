import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { bundle } from "@chronik/testkit/verification";
import type { TraceEvent } from "../../../packages/raft-core/src/index.ts";
import { INJECTED_BUGS } from "../raft/injected-bugs.ts";

/** The injected bugs that violate the specification and that short traces can expose. */
export const INJECTED_NAMES: readonly string[] = [
  "term and vote are sent before they are durable",
  "a voter acknowledges what it has not flushed (KAFKA-10533, KAFKA-17332)",
  "two votes in one term",
  "the vote is lost on restart",
  "every candidate's log counts as up to date (section 5.4.1)",
  "entries of earlier terms are committed by counting (figure 8)",
  "a leader counts its own log before it is durable (etcd #14370)",
  "in a joint configuration one majority is enough (thesis, section 4.3)",
  "several voters change at once (thesis, section 4.1)",
  "a truncated configuration stays in force",
  "a heartbeat carries a commit index beyond the follower's match index",
  "a late append truncates later entries",
];

export interface InjectedRun {
  readonly run: string;
  readonly seed: number;
  readonly events: readonly TraceEvent[];
}

/** Records traces of the code with one injected bug. */
export async function recordInjected(
  name: string,
  range: { seeds: number; firstSeed: number },
): Promise<readonly InjectedRun[]> {
  const bug = INJECTED_BUGS.find((candidate) => candidate.name === name);
  if (bug === undefined) throw new Error(`no injected bug is named ${name}`);
  const { file, remove } = await bundle(fileURLToPath(new URL("record.ts", import.meta.url)), { bug });
  try {
    const args = [file, "--seeds", String(range.seeds), "--seed", String(range.firstSeed)];
    const recording = spawnSync(process.execPath, args, { encoding: "utf8", maxBuffer: 1 << 30 });
    if (recording.status !== 0) throw new Error(`no traces of "${name}": ${recording.stderr}`);
    return parse(recording.stdout);
  } finally {
    remove();
  }
}

function parse(ndjson: string): InjectedRun[] {
  const runs: { run: string; seed: number; events: TraceEvent[] }[] = [];
  for (const text of ndjson.trim().split("\n")) {
    const line = JSON.parse(text) as { run: string; seed: number } | { event: TraceEvent };
    if ("run" in line) runs.push({ ...line, events: [] });
    else runs.at(-1)!.events.push(line.event);
  }
  return runs;
}
