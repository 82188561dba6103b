/** One node's digest of a result or of the state. */
export interface Vote {
  /** Null if the node does not have it, and undefined if it may still compute it. */
  readonly digest: number | null | undefined;
  readonly isVoter: boolean;
  /** Among equally common digests, that of the node with the highest rank counts as right. */
  readonly rank: number;
}

/** With `unknown`, no other node has a digest or will have one. */
export type Verdict = "agrees" | "differs" | "pending" | "unknown";

/** Judges a node's digest. The one that most voters have counts as right. */
export function judge(own: Vote, others: readonly Vote[]): Verdict {
  const pending = others.filter(({ digest }) => digest === undefined).length;
  const known = others.filter(({ digest }) => typeof digest === "number");
  if (known.length === 0) return pending > 0 ? "pending" : "unknown";
  const [first, second] = [...Map.groupBy(own.isVoter ? [own, ...known] : known, ({ digest }) => digest)]
    .map(([digest, votes]) => ({ digest, count: votes.length, rank: Math.max(...votes.map(({ rank }) => rank)) }))
    .sort((one, other) => other.count - one.count || other.rank - one.rank);
  if (pending > 0 && first!.count - (second?.count ?? 0) <= pending) return "pending";
  return first!.digest === own.digest ? "agrees" : "differs";
}
