/**
 * Finds out whether this node differs from the others. Each node asks the voters for their digests, and judges only
 * itself. Results are compared for every command. States are compared at `digest` entries, which any node proposes
 * when its state has changed and the last digest's cost allows another.
 *
 * A node that differs serves no calls, but its log is intact, so it continues to vote. Otherwise a mistake that makes
 * all nodes differ would leave no majority with which to replace them.
 */
import type { MessageLoop } from "@chronik/raft-core";
import { encodeControl } from "../control.ts";
import type { Discovery } from "../discovery.ts";
import { RaftNodeError } from "../errors.ts";
import { startHandOver } from "../hand-over.ts";
import type { NodeSettings } from "../options.ts";
import type { Ports } from "../ports.ts";
import type { Replica } from "../replica.ts";
import type { Divergence } from "./divergence.ts";
import { DIGEST_BYTES } from "./result-digests.ts";
import type { StateDigest, StateDigests } from "./state-digests.ts";
import { judge, type Verdict, type Vote } from "./verdict.ts";

/** Maximum number of results in one response. */
const RESULTS_MAX = 32_768;
/** Minimum interval between digests of the state, in election timeouts. */
const STATE_INTERVAL = 5;
const BACKOFF_MAX = 64;
const ADVICE = "Give the state machine a digest method that returns its logical contents";

export interface DigestRequest {
  readonly kind: "digests";
  readonly group: number;
  /** The results after one index and up to another. */
  readonly after: number;
  readonly last: number;
}

export interface DigestReport {
  readonly storage: number;
  readonly isLeader: boolean;
  readonly hasDiverged: boolean;
  readonly commands: number;
  /** In Base64. */
  readonly results: string;
  readonly states: readonly StateDigest[];
  readonly isDigesting: boolean;
}

export interface ComparisonOptions {
  readonly settings: NodeSettings;
  readonly ports: Ports;
  readonly loop: () => MessageLoop;
  readonly replica: Replica;
  readonly discovery: Discovery;
  readonly states: StateDigests;
  readonly divergence: Divergence;
  /** Runs a query while no command is applied. Resolves to null if that is not possible now. */
  readonly hold: <Result>(query: () => Promise<Result>) => Promise<Result | null>;
  readonly onWarning: (warning: RaftNodeError) => void;
}

export class Comparison {
  readonly #options: ComparisonOptions;
  /** The results up to this index are judged. */
  #resultsIndex = 0;
  /** The first result on which the nodes disagreed while some voters had no digest of it. */
  #tiedIndex: number | null = null;
  /** When the comparison of results last advanced, or had nothing to do. */
  #resultsProgressMs = 0;
  /** The index of the last state that was judged, and of the last one that agreed. */
  #judgedIndex: number | null = null;
  #agreedIndex: number | null = null;
  #candidate: StateDigest | null = null;
  #lastDigestMs = performance.now();
  /** Multiplies the interval while no other node has a digest to compare. */
  #backoff = 1;
  #isStateComparable = true;
  #isAsking = false;

  constructor(options: ComparisonOptions) {
    this.#options = options;
  }

  /** Called at a `digest` entry. */
  async onDigestEntry(isUrgent: boolean): Promise<void> {
    const { states, divergence } = this.#options;
    this.#lastDigestMs = performance.now();
    if (!this.#isStateComparable) return;
    const urgency = !isUrgent ? "none" : divergence.isSuspected ? "own" : "other";
    this.#candidate = (await states.compute(urgency)) ?? this.#candidate;
  }

  onRestored(): void {
    this.#candidate = null;
    this.#judgedIndex = null;
    // The calls of a node that has differed wait for this comparison.
    if (this.#options.divergence.isSuspected) this.#lastDigestMs = Number.NEGATIVE_INFINITY;
  }

  /** Called periodically. */
  async check(): Promise<void> {
    const { replica, discovery, divergence, loop, ports } = this.#options;
    if (this.#isAsking || !replica.isRestored || replica.state.level === 1 || !discovery.isMember) return;
    // A sole voter is right by definition. Read replicas propose the digests that they compare with it.
    if (discovery.members.every(({ storage, isVoter }) => !isVoter || storage === ports.storage.storageId)) {
      return divergence.clear();
    }
    this.#isAsking = true;
    try {
      while (loop().running && (await this.#compare()));
      await this.#settleTie();
      this.#proposeDigestIfDue();
    } finally {
      this.#isAsking = false;
    }
  }

  respond({ group, after, last }: DigestRequest): DigestReport {
    const { ports, loop, replica, states, divergence } = this.#options;
    if (group !== ports.storage.group.id) throw new Error("the node belongs to another group");
    return {
      storage: ports.storage.storageId,
      isLeader: loop().basicStatus().role === "leader",
      hasDiverged: divergence.problem !== null,
      commands: replica.results.last,
      results: replica.results.range(after, Math.min(last, after + RESULTS_MAX)).toBase64(),
      states: states.kept,
      isDigesting: states.running !== null,
    };
  }

  get #stateDueMs(): number {
    const { settings, states, divergence } = this.#options;
    const intervalMs = this.#backoff * STATE_INTERVAL * settings.electionTimeoutMs;
    return Math.max(divergence.isSuspected ? 0 : states.affordableAtMs, this.#lastDigestMs + intervalMs);
  }

  #proposeDigestIfDue(): void {
    const { settings, replica, states, divergence, loop } = this.#options;
    if (!this.#isStateComparable || this.#judgedIndex === replica.state.commands || states.running !== null) return;
    // The leader's entry usually arrives first, and serves all nodes.
    const delayMs = loop().basicStatus().role === "leader" ? 0 : settings.electionTimeoutMs;
    if (performance.now() < this.#stateDueMs + delayMs) return;
    const entry = encodeControl({ kind: "digest", isUrgent: divergence.isSuspected });
    if (loop().propose([entry]).ok) this.#lastDigestMs = performance.now();
  }

  /** Asks the voters once. Returns whether there are more results to compare at once. */
  async #compare(): Promise<boolean> {
    const { ports, replica, divergence, loop } = this.#options;
    const after = Math.max(this.#resultsIndex, replica.results.floor);
    const last = divergence.isInResults ? after : Math.min(replica.results.last, after + RESULTS_MAX);
    const candidate = this.#candidate;
    if (last <= after) this.#resultsProgressMs = performance.now();
    const mustHandOver = divergence.problem !== null && loop().basicStatus().role === "leader";
    if (last <= after && candidate === null && !mustHandOver) return false;
    const request: DigestRequest = { kind: "digests", group: ports.storage.group.id, after, last };
    const own = this.respond(request);
    const reports = await this.#ask(request);
    if (reports.length === 0 || !loop().running) return false;
    if (mustHandOver) startHandOver(loop(), (id) => reports.some((each) => each.storage === id && !each.hasDiverged));
    if (last > after) this.#judgeResults(own, reports, request);
    if (candidate !== null && candidate === this.#candidate) await this.#judgeState(own, reports, candidate);
    return this.#resultsIndex === after + RESULTS_MAX;
  }

  /** A voter that is down shows in the status, and the next round asks it again. */
  async #ask(request: DigestRequest): Promise<DigestReport[]> {
    const { ports, discovery } = this.#options;
    const voters = discovery.members.filter(({ isVoter, storage }) => isVoter && ports.network.isConnected(storage));
    const responses = await Promise.all(
      voters.map(({ storage }) => ports.network.ask(discovery.peerOf(storage)!.address, request).catch(() => null)),
    );
    return (responses as (DigestReport | null)[]).filter((each, at) => each?.storage === voters[at]!.storage) as never;
  }

  #judgeResults(own: DigestReport, reports: readonly DigestReport[], { after, last }: DigestRequest): void {
    const { settings, divergence } = this.#options;
    // A voter that has stalled must not postpone the verdict forever.
    const waits = performance.now() - this.#resultsProgressMs < settings.timeoutMs;
    const [ownDigests, ...others] = [own, ...reports].map(({ results }) => Buffer.from(results, "base64"));
    for (let index = after + 1; index <= last; index++) {
      const offset = (index - after - 1) * DIGEST_BYTES;
      const digest = ownDigests!.readInt32LE(offset);
      let agreeing = 0;
      for (const digests of others) if (digests.readInt32LE(offset) === digest) agreeing++;
      if (digest !== 0 && agreeing * 2 < others.length + (this.#isVoter ? 0 : 1)) {
        const votes = reports.map((report, at) => resultVote(report, index, others[at]!.readInt32LE(offset), waits));
        const verdict = judge(voteOf(own, digest, this.#isVoter), votes);
        if (verdict === "pending") break;
        const lacksVotes = votes.filter((vote) => typeof vote.digest === "number").length < this.#otherVoters;
        if (verdict !== "unknown" && lacksVotes) this.#tiedIndex ??= index;
        if (verdict === "differs") return divergence.foundInResults(index);
      }
      this.#resultsIndex = index;
    }
    if (this.#resultsIndex > after) this.#resultsProgressMs = performance.now();
  }

  /** Judges a result again once all voters have it, because the leader may have won only for lack of their votes. */
  async #settleTie(): Promise<void> {
    const { ports, divergence, loop } = this.#options;
    const index = this.#tiedIndex;
    if (index === null) return;
    const request: DigestRequest = { kind: "digests", group: ports.storage.group.id, after: index - 1, last: index };
    const reports = await this.#ask(request);
    if (reports.length < this.#otherVoters || !loop().running) return;
    const [own, ...votes] = [this.respond(request), ...reports].map((report) =>
      resultVote(report, index, Buffer.from(report.results, "base64").readInt32LE(), true),
    );
    const verdict = own!.digest ? judge({ ...own!, isVoter: this.#isVoter }, votes) : "unknown";
    if (verdict === "pending") return;
    this.#tiedIndex = null;
    if (verdict === "differs") divergence.foundInResults(index);
    else if (verdict === "agrees") divergence.acquit(index);
  }

  async #judgeState(own: DigestReport, reports: readonly DigestReport[], candidate: StateDigest): Promise<void> {
    const { divergence, states, hold, onWarning } = this.#options;
    const { index, format } = candidate;
    const waits = performance.now() < this.#stateDueMs;
    const verdictOn = (sum: "values" | "bytes"): Verdict => {
      const votes = reports.map((report) => {
        const theirs = report.states.find((state) => state.index === index);
        if (theirs !== undefined) return voteOf(report, theirs.format === format ? theirs[sum] : null);
        return voteOf(report, waits && (report.isDigesting || report.commands <= index) ? undefined : null);
      });
      return judge(voteOf(own, candidate[sum], this.#isVoter), votes);
    };
    const [values, bytes] = [verdictOn("values"), verdictOn("bytes")];
    if (values === "pending" || (values === "agrees" && bytes === "pending")) return;
    // The results that a restarted node has computed again may still show the difference.
    if (divergence.isSuspected && this.#resultsIndex < index && this.#options.replica.results.floor < index) return;
    if (divergence.isSuspected && (values === "unknown" || (values === "agrees" && bytes === "differs"))) {
      divergence.decideWithoutState();
    }
    if (values === "differs") {
      const isRepeatable = divergence.problem !== null || (await hold(() => states.isRepeatable()));
      if (isRepeatable === null || candidate !== this.#candidate) return;
      if (isRepeatable) divergence.foundInState(index, this.#agreedIndex);
      else {
        this.#isStateComparable = false;
        const problem = "the nodes cannot compare their states, because two snapshots of the same state differ";
        onWarning(new RaftNodeError("notComparable", `${problem}, for example in a time. ${ADVICE}`));
      }
    } else if (bytes === "differs") {
      const problem = "the bytes in this node's snapshot differ from those of the others, so its state may differ";
      onWarning(new RaftNodeError("notComparable", `${problem}. ${ADVICE}`));
    } else if (values === "agrees") {
      this.#agreedIndex = index;
      divergence.clear();
    }
    if (values !== "unknown") this.#judgedIndex = index;
    this.#backoff = values === "unknown" ? Math.min(2 * this.#backoff, BACKOFF_MAX) : 1;
    this.#candidate = null;
  }

  get #otherVoters(): number {
    return this.#options.discovery.members.filter(({ isVoter }) => isVoter).length - Number(this.#isVoter);
  }

  get #isVoter(): boolean {
    return this.#options.discovery.self?.isVoter === true;
  }
}

/** @param waits Whether a node that has not reached the command counts as one that may still vote. */
function resultVote(report: DigestReport, index: number, digest: number, waits: boolean): Vote {
  return voteOf(report, digest !== 0 ? digest : waits && report.commands < index ? undefined : null);
}

/** A tie goes to a node that has not differed, and then to the leader, whose state new nodes receive. */
function voteOf({ storage, isLeader, hasDiverged }: DigestReport, digest: Vote["digest"], isVoter = true): Vote {
  return { digest, isVoter, rank: (hasDiverged ? 0 : 2 ** 33) + (isLeader ? 2 ** 32 : 0) + storage };
}
