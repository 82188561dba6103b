import type { Introduction } from "./discovery.ts";

/**
 * Watches a learner catch up. It may vote once it has applied what was committed when the change began, which shows that
 * its state machine works, and has the log that was committed a moment ago. Its state machine need not reach the
 * present: under full load, no member's does.
 */
export class CatchUp {
  #firstCommit = Number.POSITIVE_INFINITY;
  #progress = 0;
  #leastLag = Number.POSITIVE_INFINITY;

  /** @param leaderCommit The leader's commit index before the introduction, or infinity if it is not known yet. */
  observe(learner: Introduction, leaderCommit: number): { isCaughtUp: boolean; hasProgressed: boolean } {
    this.#firstCommit = Math.min(this.#firstCommit, leaderCommit);
    const hasState = learner.applied >= this.#firstCommit;
    const lag = Math.max(0, leaderCommit - learner.lastIndex);
    const hasProgressed = hasState ? lag < this.#leastLag : learner.progress !== this.#progress;
    this.#progress = learner.progress;
    if (hasState) this.#leastLag = Math.min(this.#leastLag, lag);
    return { isCaughtUp: hasState && lag === 0, hasProgressed };
  }
}
