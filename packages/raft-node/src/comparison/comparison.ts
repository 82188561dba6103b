/**
 * Finds out whether this node differs from the others. Each node asks the voters for their digests, and judges only
 * itself.
 *
 * A node that differs serves no calls, but its log is intact, so it continues to vote. Otherwise a mistake that makes
 * all nodes differ would leave no majority with which to replace them.
 */
import { startHandOver } from "../hand-over.ts";
import { ResultComparison } from "./result-comparison.ts";
import { StateComparison, type StateComparisonOptions } from "./state-comparison.ts";
import { RESULTS_MAX, Voters, type VotersOptions } from "./voters.ts";

/** Interval between comparisons, unless a verdict is awaited. */
const INTERVAL_TICKS = 3;

export interface ComparisonOptions extends Omit<VotersOptions, "isProven">, Omit<StateComparisonOptions, "voters"> {
  /** Called after each comparison, which may have ended the wait of calls. */
  readonly onCompared: () => void;
  /** Called if the verdict cannot be stored. */
  readonly onFailure: (error: unknown) => void;
}

export class Comparison {
  readonly voters: Voters;
  readonly #options: ComparisonOptions;
  readonly #results: ResultComparison;
  readonly #state: StateComparison;
  #ticks = 0;
  #isRunning = false;

  constructor(options: ComparisonOptions) {
    const { replica, divergence, settings } = options;
    const voters = new Voters({ ...options, isProven: () => this.#state.isProven });
    this.voters = voters;
    this.#options = options;
    this.#results = new ResultComparison({
      voters,
      results: replica.results,
      divergence,
      timeoutMs: settings.timeoutMs,
    });
    this.#state = new StateComparison({ ...options, voters });
  }

  /** Whether the state was rebuilt, and has yet to be compared. */
  get isUnverified(): boolean {
    return this.#state.isRebuilt && this.#isPossible;
  }

  get delaysCalls(): boolean {
    return this.#options.divergence.isSuspected || (this.#state.delaysCalls && this.#isPossible);
  }

  /** @param isRebuilt False if a state machine on disk has kept its state. */
  onRestored(isRebuilt: boolean): void {
    this.#state.onRestored(isRebuilt);
    this.#hurry();
  }

  onLeader(): void {
    this.#state.onLeader();
    this.#hurry();
  }

  onDigestEntry(urgentFor: number | null): void {
    void this.#state.onDigestEntry(urgentFor).then(() => this.#hurry());
  }

  tick(): void {
    if (++this.#ticks % INTERVAL_TICKS === 0 || this.delaysCalls) this.#run();
  }

  /** A sole voter is right by definition. Read replicas propose the digests that they compare with it. */
  get #isPossible(): boolean {
    return this.#options.replica.state.level === 2 && !(this.voters.includeSelf && this.voters.otherCount === 0);
  }

  #hurry(): void {
    if (this.delaysCalls) setImmediate(() => this.#run());
  }

  #run(): void {
    const { replica, discovery, loop, onCompared, onFailure } = this.#options;
    if (this.#isRunning || !loop().running || !replica.isRestored || !discovery.isMember) return;
    this.#isRunning = true;
    const finish = (): void => {
      this.#isRunning = false;
      onCompared();
    };
    this.#check().then(finish, onFailure);
  }

  async #check(): Promise<void> {
    if (!this.#isPossible) {
      this.#state.isRebuilt = false;
      this.#state.isProven = true;
      if (this.voters.otherCount === 0) this.#options.divergence.clear();
      return;
    }
    while (await this.#compare());
    await this.#results.settleTie();
    this.#state.proposeIfDue();
  }

  /** Asks the voters once. Returns whether there are more results to compare at once. */
  async #compare(): Promise<boolean> {
    const { divergence, loop } = this.#options;
    const [after, last] = [this.#results.index, this.#results.nextEnd()];
    const { candidate } = this.#state;
    const mustHandOver = divergence.problem !== null && loop().basicStatus().role === "leader";
    if (last <= after && candidate === null && !mustHandOver) return false;
    const reports = await this.voters.ask(after, last);
    if (reports === null) return false;
    const isSound = (id: number): boolean => reports.others.some((each) => each.storage === id && !each.hasDiverged);
    if (mustHandOver) startHandOver(loop(), isSound);
    this.#results.judge(reports, after, last);
    if (candidate !== null && candidate === this.#state.candidate)
      await this.#state.judge(reports, this.#results.index);
    return this.#results.index === after + RESULTS_MAX;
  }
}
