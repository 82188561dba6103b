import { setTimeout as sleep } from "node:timers/promises";
import { type Cluster, describeMirror, type MirrorDescription } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { formatDuration } from "@chronik/diagnostics";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { TransientLine } from "../transient-line.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { isHealthy } from "./health.ts";
import { toJson } from "./lines.ts";
import { describeWait, statusLines } from "./status-lines.ts";

export interface MirrorStatusFlags extends CommandFlags {
  /** Seconds. */
  readonly wait?: number;
  readonly all?: true;
}

interface Observation {
  readonly mirror: MirrorDescription;
  /** Present only with `--wait`. */
  readonly hasCaughtUp?: boolean;
}

const POLL_MS = 500;

/** `chronik mirror status`. */
export function mirrorStatusCommand(flags: MirrorStatusFlags, output: Output): Promise<number> {
  return withCluster(flags, async (cluster) => {
    const waitMs = (flags.wait ?? 0) * 1000;
    const { mirror, hasCaughtUp }: Observation =
      waitMs === 0 ? { mirror: await describeMirror(cluster) } : await awaitCatchUp(cluster, waitMs, flags);
    const settings = mirror.state === "none" ? null : mirror.settings;
    const json = toJson({ ...mirror, settings, isHealthy: isHealthy(mirror), hasCaughtUp });
    printOutcome(output, flags, statusLines(mirror, flags), json);
    if (hasCaughtUp !== false) return isHealthy(mirror) ? 0 : 1;
    output.flush?.();
    note(
      isReading(mirror)
        ? `the mirror did not catch up within ${formatDuration(waitMs)}; ${describeWait(mirror)}`
        : "there is nothing to wait for, because this cluster is not copying from a source",
    );
    return 1;
  });
}

function isReading({ state }: MirrorDescription): boolean {
  return state === "following" || state === "promoted";
}

/** Waits until a state that the source had after this call has arrived or, after a promotion, has been checked. */
async function awaitCatchUp(cluster: Cluster, waitMs: number, flags: MirrorStatusFlags): Promise<Observation> {
  const startMs = nodeClock.monotonicMs();
  const progress = new TransientLine(flags);
  try {
    for (; ; await sleep(POLL_MS)) {
      // Measured before the request, so that a slow response cannot make an older state count.
      const elapsedMs = nodeClock.monotonicMs() - startMs;
      const mirror = await describeMirror(cluster);
      if (!isReading(mirror)) return { mirror, hasCaughtUp: false };
      const hasCaughtUp = mirror.completeAgeMs >= 0 && mirror.completeAgeMs <= elapsedMs;
      if (hasCaughtUp || elapsedMs >= waitMs) return { mirror, hasCaughtUp };
      progress.show(describeWait(mirror));
    }
  } finally {
    progress.clear();
  }
}
