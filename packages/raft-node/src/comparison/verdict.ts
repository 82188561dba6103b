/** One node's digest of a result or of the state. */
export interface Vote {
  /** Null if the node does not have it, and undefined if it may still compute it. */
  readonly digest: number | null | undefined;
  readonly isVoter: boolean;
  /** Whether the node's state has been compared since it was restored. */
  readonly isProven: boolean;
  /** Among equally common digests, that of the node with the highest rank counts as right. */
  readonly rank: number;
}

/** With `unknown`, no other node has a digest or will have one. */
export type Verdict = "agrees" | "differs" | "pending" | "unknown";

/**
 * Judges a node's digest. The one that most proven voters have counts as right, and then the one that most voters have.
 * Two nodes that a faulty deployment has restarted therefore do not outvote the one that still runs.
 */
export function judge(own: Vote, others: readonly Vote[]): Verdict {
  const pending = others.filter(({ digest }) => digest === undefined).length;
  const known = others.filter(({ digest }) => typeof digest === "number");
  if (known.length === 0) return pending > 0 ? "pending" : "unknown";
  const [first, second] = [...Map.groupBy(own.isVoter ? [own, ...known] : known, ({ digest }) => digest)]
    .map(([digest, votes]) => ({
      digest,
      proven: votes.filter(({ isProven }) => isProven).length,
      count: votes.length,
      rank: Math.max(...votes.map(({ rank }) => rank)),
    }))
    .sort((one, other) => other.proven - one.proven || other.count - one.count || other.rank - one.rank);
  if (pending > 0 && first!.proven - (second?.proven ?? 0) <= pending) return "pending";
  return first!.digest === own.digest ? "agrees" : "differs";
}
