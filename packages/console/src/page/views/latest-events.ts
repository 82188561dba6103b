import type { Timeline, TimelineEvent } from "../../timeline/timeline.ts";

/** Events of one kind and node that are close in time, such as the many ISR changes when a node fails. */
export interface Burst {
  readonly first: TimelineEvent;
  readonly count: number;
}

const TOGETHER_MS = 10_000;

/** Returns up to `max` bursts, newest first. */
export function latestBursts({ events }: Timeline, max: number): Burst[] {
  const bursts: { first: TimelineEvent; count: number }[] = [];
  for (const event of events.toReversed()) {
    const burst = bursts.findLast(({ first }) => first.kind === event.kind && first.node === event.node);
    if (burst !== undefined && burst.first.atMs - event.atMs < TOGETHER_MS) {
      burst.first = event;
      burst.count++;
    } else if (bursts.length === max) {
      break;
    } else {
      bursts.push({ first: event, count: 1 });
    }
  }
  return bursts.sort((one, other) => other.first.atMs - one.first.atMs);
}
