import { Marks } from "../marks/marks.ts";
import type { QueueStats, ShareStats, ViolationReport } from "../scenario/outcome.ts";
import type { SeedResult } from "./seeds.ts";

/** With at least this many seeds, an unreached coverage mark indicates a gap in the plan generator. */
export const SEEDS_FOR_MARKS = 10_000;

export interface SummaryOptions {
  readonly knownMarks: readonly string[];
  readonly jobs: number;
}

export function describeShareStats({ deliveries, acknowledged, deadLetters }: ShareStats): string {
  return `${deliveries} deliveries, ${acknowledged} records accepted or rejected, ${deadLetters} dead letters`;
}

export function describeQueueStats({ jobs, canceled, removed, deadLetters, denied }: QueueStats): string {
  return `${jobs} jobs acknowledged, ${canceled} canceled, ${removed} removed, ${deadLetters} dead letters; ${denied} denied`;
}

/** Aggregates the results of many seeds. */
export class Summary {
  readonly #options: SummaryOptions;
  readonly #marks = new Marks();
  readonly #violations: { readonly seed: number; readonly violation: ViolationReport }[] = [];
  readonly #share = { seeds: 0, deliveries: 0, acknowledged: 0, deadLetters: 0 };
  readonly #schedule = { seeds: 0, jobs: 0 };
  readonly #queue = { seeds: 0, jobs: 0, canceled: 0, removed: 0, denied: 0, deadLetters: 0 };
  readonly #backup = { seeds: 0, records: 0 };
  #seeds = 0;
  #simulatedMs = 0;
  #cpuMs = 0;
  #recordsAcked = 0;
  #recordsConsumed = 0;
  #faultsBegun = 0;

  constructor(options: SummaryOptions) {
    this.#options = options;
  }

  get seeds(): number {
    return this.#seeds;
  }

  get violations(): number {
    return this.#violations.length;
  }

  /** Adds a result and returns its violation, or null if there is none. */
  add({ outcome, hashes, cpuMs }: SeedResult): ViolationReport | null {
    this.#seeds++;
    this.#cpuMs += cpuMs;
    this.#simulatedMs += outcome.simulatedMs * hashes.length;
    this.#recordsAcked += outcome.stats.recordsAcked;
    this.#recordsConsumed += outcome.stats.recordsConsumed;
    this.#faultsBegun += outcome.stats.faultsBegun;
    const { share, queue, scheduledJobs, restoredRecords } = outcome.stats;
    if (restoredRecords !== undefined) {
      this.#backup.seeds++;
      this.#backup.records += restoredRecords;
    }
    if (scheduledJobs !== undefined) {
      this.#schedule.seeds++;
      this.#schedule.jobs += scheduledJobs;
    }
    if (share !== undefined) {
      this.#share.seeds++;
      for (const name of ["deliveries", "acknowledged", "deadLetters"] as const) this.#share[name] += share[name];
    }
    if (queue !== undefined) {
      this.#queue.seeds++;
      for (const name of ["jobs", "canceled", "removed", "denied", "deadLetters"] as const)
        this.#queue[name] += queue[name];
    }
    this.#marks.add(outcome.marks);
    const differs = hashes.find((hash) => hash !== hashes[0]);
    if (outcome.violation !== undefined) return this.#violated(outcome.seed, outcome.violation);
    if (differs === undefined) return null;
    const detail = `the trace hash was ${hashes[0]} in the first run and ${differs} in a later one`;
    return this.#violated(outcome.seed, { name: "the run is not deterministic", detail, atMs: 0 });
  }

  /** Records a seed whose worker crashed or timed out. */
  lost(seed: number, reason: string): ViolationReport {
    this.#seeds++;
    return this.#violated(seed, { name: "the run did not finish", detail: reason, atMs: 0 });
  }

  /** Known coverage marks that were not reached. */
  get unreached(): string[] {
    return this.#marks.unreached(this.#options.knownMarks);
  }

  /** Whether the command has succeeded. */
  get ok(): boolean {
    return this.violations === 0 && (this.#seeds < SEEDS_FOR_MARKS || this.unreached.length === 0);
  }

  lines(wallMs: number): string[] {
    const simulatedS = this.#simulatedMs / 1000;
    const wallS = wallMs / 1000;
    const rate = wallS > 0 ? simulatedS / wallS : 0;
    const { jobs } = this.#options;
    const lines = [
      "",
      `marks reached: ${this.#marks.counts.size}`,
      ...[...this.#marks.counts].sort().map(([mark, count]) => `${String(count).padStart(9)}  ${mark}`),
    ];
    const { unreached } = this;
    if (unreached.length > 0)
      lines.push(`not reached: ${unreached.length}`, ...unreached.map((mark) => `           ${mark}`));
    lines.push(
      "",
      `${this.#seeds} seeds, ${this.violations} violations; ${this.#faultsBegun} faults, ` +
        `${this.#recordsAcked} records acknowledged, ${this.#recordsConsumed} consumed`,
      `${this.#share.seeds} seeds with a share group: ${describeShareStats(this.#share)}`,
      `${this.#schedule.seeds} seeds with a schedule topic: ${this.#schedule.jobs} jobs delivered`,
      ...(this.#queue.seeds > 0
        ? [`${this.#queue.seeds} seeds with a job queue: ${describeQueueStats(this.#queue)}`]
        : []),
      `${this.#backup.seeds} seeds with a backup: ${this.#backup.records} records restored`,
      `${simulatedS.toFixed(0)} simulated seconds in ${wallS.toFixed(1)} s: ${rate.toFixed(0)} per second ` +
        `(${(rate / jobs).toFixed(0)} for each of ${jobs} threads), ` +
        `${(this.#simulatedMs / this.#cpuMs).toFixed(0)} per CPU second`,
    );
    for (const [name, failed] of Map.groupBy(this.#violations, ({ violation }) => violation.name)) {
      lines.push(`violated by seeds ${failed.map(({ seed }) => seed).join(", ")}: ${name}`);
    }
    if (this.#seeds >= SEEDS_FOR_MARKS && unreached.length > 0) lines.push("failed: known marks were not reached");
    return lines;
  }

  #violated(seed: number, violation: ViolationReport): ViolationReport {
    this.#violations.push({ seed, violation });
    return violation;
  }
}
