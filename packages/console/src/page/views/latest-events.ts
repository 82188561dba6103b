import type { Timeline, TimelineEvent, TimelineKind } from "../../timeline/timeline.ts";

/** Events of one kind and node that are close in time, such as the many ISR changes when a node fails. */
export interface Burst {
  /** The first event or, for {@link STEP_KINDS}, the last. */
  readonly event: TimelineEvent;
  /** Number of similar events that followed it. */
  readonly others: number;
}

const TOGETHER_MS = 10_000;
/** Shorter stalls are normal on a busy machine, and appear only in the timeline. */
const STALL_MS_MIN = 2000;
/** Kinds whose events are steps toward one result, such as a completed startup. Only the result is of interest. */
const STEP_KINDS: readonly TimelineKind[] = ["process", "election", "fencing"];

/** Returns up to `max` bursts, newest first. */
export function latestBursts({ events }: Timeline, max: number): Burst[] {
  const bursts: { event: TimelineEvent; total: number; fromMs: number }[] = [];
  for (const event of events.toReversed()) {
    const { kind, node, atMs, endMs = atMs, count = 1 } = event;
    if (kind === "stall" && endMs - atMs < STALL_MS_MIN) continue;
    // An election concerns the whole cluster, whichever node its events name.
    const burst = bursts.findLast(
      ({ event: known }) => known.kind === kind && (known.node === node || kind === "election"),
    );
    if (burst !== undefined && burst.fromMs - atMs < TOGETHER_MS) {
      burst.fromMs = atMs;
      if (STEP_KINDS.includes(kind)) continue;
      burst.event = event;
      burst.total += count;
    } else if (bursts.length === max) {
      break;
    } else {
      bursts.push({ event, total: count, fromMs: atMs });
    }
  }
  return bursts.map(({ event, total }) => ({ event, others: total - 1 })).sort((a, b) => b.event.atMs - a.event.atMs);
}
