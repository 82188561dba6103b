/** Cancels moves for the commands that can, without naming the topics that the user may not describe. */
import {
  ClientError,
  type Cluster,
  cancelReassignments,
  findUnsafeCancellations,
  keyOf,
  MoveThrottle,
  type Reassignment,
  type ReassignmentOutcome,
} from "@chronik/client";
import { counted } from "@chronik/common";
import { Failures } from "../failures.ts";
import { note } from "../note.ts";
import { AS_PERMITTED_USER, findHiddenTopics } from "./hidden-topics.ts";

export interface Cancellation {
  /** The canceled moves of the topics that the user may describe. */
  readonly moves: readonly Reassignment[];
  /** Number of canceled moves of other topics. */
  readonly hiddenMoves: number;
  /** The rejections. The caller ends them after it has reported the canceled moves. */
  readonly failures: Failures;
}

/** Returns what {@link cancel} would do now. */
export async function previewCancellation(cluster: Cluster, moves: readonly Reassignment[]): Promise<Cancellation> {
  const unsafe = await findUnsafeCancellations(cluster, moves);
  return summarize(
    cluster,
    moves.map((move) => ({ ...move, error: unsafe.get(keyOf(move)) ?? null })),
  );
}

/** Cancels these moves (default: all). Warns if the user may not see, and so has not removed, their throttles. */
export async function cancel(cluster: Cluster, moves?: readonly Reassignment[]): Promise<Cancellation> {
  const cancellation = await summarize(cluster, await cancelReassignments(cluster, moves));
  const reason = await new MoveThrottle(cluster).uncheckedReason(cancellation.moves);
  if (reason !== null) note(reason);
  if (cancellation.hiddenMoves > 0) note("cannot check whether a throttle is set on topics that you may not describe");
  return cancellation;
}

export function countHiddenMoves(count: number): string {
  return `${counted(count, "move")} of topics that you may not describe`;
}

async function summarize(cluster: Cluster, outcomes: readonly ReassignmentOutcome[]): Promise<Cancellation> {
  const hiddenTopics = await findHiddenTopics(
    cluster,
    outcomes.map(({ topic }) => topic),
  );
  const failures = new Failures();
  const moves: Reassignment[] = [];
  for (const { error, ...move } of outcomes.filter(({ topic }) => !hiddenTopics.has(topic))) {
    if (error === null) moves.push(move);
    else failures.add(error);
  }
  const hidden = outcomes.filter(({ topic }) => hiddenTopics.has(topic));
  const rejected = hidden.filter(({ error }) => error !== null).length;
  if (rejected > 0) {
    failures.add(new ClientError("REFUSED", `cannot cancel ${countHiddenMoves(rejected)}; ${AS_PERMITTED_USER}`));
  }
  return { moves, hiddenMoves: hidden.length - rejected, failures };
}
