import type { MessageLoop } from "@chronik/raft-core";
import { encodeControl } from "../control.ts";
import { RaftNodeError } from "../errors.ts";
import type { NodeSettings } from "../options.ts";
import type { Ports } from "../ports.ts";
import type { Replica } from "../replica.ts";
import type { Divergence } from "./divergence.ts";
import type { StateDigest, StateDigests } from "./state-digests.ts";
import { judge, type Verdict } from "./verdict.ts";
import { type Reports, type Voters, voteOf } from "./voters.ts";

/** Minimum interval between digests of the state, in election timeouts. */
const INTERVAL = 5;
const BACKOFF_MAX = 64;
/** How long the calls of a rebuilt state wait for its comparison, in election timeouts. */
const CALLS_WAIT = 2;
const ADVICE = "Give the state machine a digest method that returns its logical contents";

export interface StateComparisonOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly replica: Replica;
  readonly voters: Voters;
  readonly states: StateDigests;
  readonly divergence: Divergence;
  /** Whether the verdict is not needed yet. A digest on every node would slow down a learner that is catching up. */
  readonly mayWait: () => boolean;
  readonly onWarning: (warning: RaftNodeError) => void;
}

/**
 * Judges this node's state at `digest` entries. Any node proposes one when its state has changed and the last digest's
 * cost allows another. A node that has rebuilt its state does so at once, because a rolling restart would otherwise
 * spread a faulty `restore` or changed code to a majority before any node was judged.
 */
export class StateComparison {
  /** The digest that awaits its verdict. */
  candidate: (StateDigest & { readonly isOwn: boolean }) | null = null;
  /** Whether the state was rebuilt, and has not been judged since. */
  isRebuilt = false;
  /** See `Vote.isProven`. */
  isProven = false;
  readonly #options: StateComparisonOptions;
  /** The index of the last state that was judged, and of the last one that agreed. */
  #judgedIndex: number | null = null;
  #agreedIndex: number | null = null;
  #lastDigestMs = performance.now();
  /** Multiplies the interval while no other node has a digest to compare. */
  #backoff = 1;
  /** When this node first and last asked for the verdict that it awaits. */
  #asked: { readonly firstMs: number; readonly lastMs: number } | null = null;
  #isComparable = true;
  #isConfirming = false;

  constructor(options: StateComparisonOptions) {
    this.#options = options;
  }

  /** Whether calls have to wait for a verdict. They do not wait for all of the digest of a large rebuilt state. */
  get delaysCalls(): boolean {
    const waitedMs = performance.now() - (this.#asked?.firstMs ?? Number.POSITIVE_INFINITY);
    return this.#isConfirming || (this.isRebuilt && waitedMs < CALLS_WAIT * this.#options.settings.electionTimeoutMs);
  }

  onRestored(isRebuilt: boolean): void {
    this.candidate = null;
    this.#judgedIndex = null;
    this.#asked = null;
    this.isRebuilt = isRebuilt && this.#isComparable;
    this.isProven = !this.#isComparable;
  }

  /** A proposal may have been lost. */
  onLeader(): void {
    if (this.#asked !== null) this.#asked = { ...this.#asked, lastMs: Number.NEGATIVE_INFINITY };
  }

  /** @param urgentFor The storage id of the node that awaits the verdict, or null. */
  async onDigestEntry(urgentFor: number | null): Promise<void> {
    const { states, ports, loop, voters } = this.#options;
    if (!this.#isComparable || (urgentFor === null && this.#isAwaited)) return;
    this.#lastDigestMs = performance.now();
    const isOwn = urgentFor === ports.storage.storageId;
    // Without another digest, a faulty restore would go unnoticed. The leader is spared if a follower can provide it.
    const isSpared = !isOwn && loop().basicStatus().role === "leader" && voters.otherCount > 1;
    const digest = await states.compute(urgentFor === null ? "none" : isSpared ? "urgent" : "complete");
    if (digest !== null && (isOwn || !this.candidate?.isOwn)) this.candidate = { ...digest, isOwn };
  }

  proposeIfDue(): void {
    const { settings, ports, replica, states, loop, mayWait } = this.#options;
    if (!this.#isComparable || states.running !== null) return;
    const nowMs = performance.now();
    const urgentFor = this.#isAwaited ? ports.storage.storageId : null;
    if (urgentFor !== null) {
      const isRecent = this.#asked !== null && nowMs < this.#asked.lastMs + INTERVAL * settings.electionTimeoutMs;
      if (isRecent || this.candidate?.isOwn || replica.isBehindMachine || mayWait()) return;
    } else {
      // The leader's entry usually arrives first, and serves all nodes.
      const delayMs = loop().basicStatus().role === "leader" ? 0 : settings.electionTimeoutMs;
      if (this.#judgedIndex === replica.state.commands || nowMs < this.#dueMs + delayMs) return;
    }
    if (!loop().propose([encodeControl({ kind: "digest", urgentFor })]).ok) return;
    this.#lastDigestMs = nowMs;
    if (urgentFor !== null) this.#asked = { firstMs: this.#asked?.firstMs ?? nowMs, lastMs: nowMs };
  }

  /** @param resultsIndex The index up to which the results are judged. */
  async judge({ own, others }: Reports, resultsIndex: number): Promise<void> {
    const { voters, divergence, onWarning } = this.#options;
    const candidate = this.candidate!;
    const { index, format } = candidate;
    const waits = performance.now() < this.#dueMs;
    const verdictOn = (sum: "values" | "bytes"): Verdict => {
      const votes = others.map((report) => {
        const theirs = report.states.find((state) => state.index === index);
        if (theirs !== undefined) return voteOf(report, theirs.format === format ? theirs[sum] : null);
        return voteOf(report, waits && (report.isDigesting || report.commands <= index) ? undefined : null);
      });
      return judge(voteOf(own, candidate[sum], voters.includeSelf), votes);
    };
    const [values, bytes] = [verdictOn("values"), verdictOn("bytes")];
    if (values === "pending" || (values === "agrees" && bytes === "pending")) return;
    // The results that a restarted node has computed again may still show a difference.
    if (this.#isAwaited && resultsIndex < index && !divergence.isInResults) return;
    if (values === "differs" && !(await this.#confirm(candidate))) return;
    if (values === "agrees" && bytes === "differs") {
      const problem = "the bytes in this node's snapshot differ from those of the others, so its state may differ";
      onWarning(new RaftNodeError("notComparable", `${problem}. ${ADVICE}`));
    } else if (values === "agrees") {
      this.#agreedIndex = index;
      divergence.clear();
    }
    // The other nodes may no longer have the digest of an entry that this one has passed while catching up.
    if (values !== "unknown" || candidate.isOwn) {
      if (divergence.isSuspected) divergence.decideWithoutState();
      this.isRebuilt = false;
      this.#asked = null;
    }
    this.isProven ||= !this.isRebuilt && divergence.finding === null;
    if (values !== "unknown") this.#judgedIndex = index;
    this.#backoff = values === "unknown" ? Math.min(2 * this.#backoff, BACKOFF_MAX) : 1;
    if (this.candidate === candidate) this.candidate = null;
  }

  get #isAwaited(): boolean {
    return this.isRebuilt || this.#options.divergence.isSuspected;
  }

  get #dueMs(): number {
    const { settings, states } = this.#options;
    return Math.max(states.affordableAtMs, this.#lastDigestMs + this.#backoff * INTERVAL * settings.electionTimeoutMs);
  }

  /** Finds out whether the state differs, or merely each of its snapshots. Returns false if that is not known yet. */
  async #confirm(candidate: StateDigest): Promise<boolean> {
    const { divergence, states, onWarning } = this.#options;
    this.#isConfirming = true;
    const isRepeatable = divergence.problem !== null || (await this.#whileHeld(() => states.isRepeatable()));
    this.#isConfirming = false;
    if (isRepeatable === null || candidate !== this.candidate) return false;
    if (isRepeatable) divergence.foundInState(candidate.index, this.#agreedIndex);
    else {
      this.#isComparable = false;
      const problem = "the nodes cannot compare their states, because two snapshots of the same state differ";
      onWarning(new RaftNodeError("notComparable", `${problem}, for example in a time. ${ADVICE}`));
    }
    return true;
  }

  /** Runs a query while no command is applied. Resolves to null if that is not possible now. */
  #whileHeld<Result>(query: () => Promise<Result>): Promise<Result | null> {
    const { loop, replica } = this.#options;
    return new Promise((resolve) =>
      loop().readIndex(({ ok }) => {
        if (!ok) return resolve(null);
        const result = query();
        replica.hold("a digest", result);
        resolve(result);
      }),
    );
  }
}
