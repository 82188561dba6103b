import type { Divergence } from "./divergence.ts";
import { DIGEST_BYTES, type ResultDigests } from "./result-digests.ts";
import { judge, type Vote } from "./verdict.ts";
import { type DigestReport, RESULTS_MAX, type Reports, type Voters, voteOf } from "./voters.ts";

export interface ResultComparisonOptions {
  readonly voters: Voters;
  readonly results: ResultDigests;
  readonly divergence: Divergence;
  /** How long a voter that has stalled may postpone a verdict. */
  readonly timeoutMs: number;
}

/** Judges the result of each command of this node. */
export class ResultComparison {
  readonly #options: ResultComparisonOptions;
  #judgedIndex = 0;
  /** The first result on which the nodes disagreed while some voters had no digest of it. */
  #tiedIndex: number | null = null;
  /** When the comparison last advanced, or had nothing to do. */
  #progressMs = 0;

  constructor(options: ResultComparisonOptions) {
    this.#options = options;
  }

  /** The results up to this index are judged, or are not known. */
  get index(): number {
    return Math.max(this.#judgedIndex, this.#options.results.floor);
  }

  /** Returns the last index of the results to judge next, which follow {@link index}. */
  nextEnd(): number {
    const { results, divergence } = this.#options;
    const last = divergence.isInResults ? this.index : Math.min(results.last, this.index + RESULTS_MAX);
    if (last <= this.index) this.#progressMs = performance.now();
    return last;
  }

  judge({ own, others }: Reports, after: number, last: number): void {
    const { voters, divergence, timeoutMs } = this.#options;
    const waits = performance.now() - this.#progressMs < timeoutMs;
    const [ownDigests, ...theirs] = [own, ...others].map(({ results }) => Buffer.from(results, "base64"));
    const proven = theirs.filter((_, at) => others[at]!.isProven);
    // With this many, the verdict is clear without counting all votes.
    const agreeingMin = Math.max(1, (proven.length + (voters.includeSelf && own.isProven ? 0 : 1)) / 2);
    for (let index = after + 1; index <= last; index++) {
      const offset = (index - after - 1) * DIGEST_BYTES;
      const digest = ownDigests!.readInt32LE(offset);
      let agreeing = 0;
      for (const digests of proven) if (digests.readInt32LE(offset) === digest) agreeing++;
      if (digest !== 0 && agreeing < agreeingMin) {
        const votes = others.map((report, at) => resultVote(report, index, theirs[at]!.readInt32LE(offset), waits));
        const verdict = judge(voteOf(own, digest, voters.includeSelf), votes);
        if (verdict === "pending") break;
        const lacksVotes = votes.filter((vote) => typeof vote.digest === "number").length < voters.otherCount;
        if (verdict !== "unknown" && lacksVotes) this.#tiedIndex ??= index;
        if (verdict === "differs") return divergence.foundInResults(index);
      }
      this.#judgedIndex = index;
    }
    if (this.#judgedIndex > after) this.#progressMs = performance.now();
  }

  /** Judges a result again once all voters have it, because the leader may have won only for lack of their votes. */
  async settleTie(): Promise<void> {
    const { voters, divergence } = this.#options;
    const index = this.#tiedIndex;
    if (index === null) return;
    const reports = await voters.ask(index - 1, index);
    if (reports === null || reports.others.length < voters.otherCount) return;
    const [own, ...votes] = [reports.own, ...reports.others].map((report) =>
      resultVote(report, index, Buffer.from(report.results, "base64").readInt32LE(), true),
    );
    const verdict = own!.digest ? judge({ ...own!, isVoter: voters.includeSelf }, votes) : "unknown";
    if (verdict === "pending") return;
    this.#tiedIndex = null;
    if (verdict === "differs") divergence.foundInResults(index);
    else if (verdict === "agrees") divergence.acquit(index);
  }
}

/** @param waits Whether a node that has not reached the command counts as one that may still vote. */
function resultVote(report: DigestReport, index: number, digest: number, waits: boolean): Vote {
  return voteOf(report, digest !== 0 ? digest : waits && report.commands < index ? undefined : null);
}
