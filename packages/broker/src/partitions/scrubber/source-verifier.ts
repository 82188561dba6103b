import type { LogVerdict, Task } from "@chronik/wal/internal";
import type { Clock } from "../../ports.ts";
import type { Partition } from "../replica/partition.ts";
import type { ScanRunner } from "./scan-runner.ts";
import type { VerifyResponse } from "./verify-request.ts";

/** How long the result of a verification waits for the request that collects it. */
const RESULT_LIFETIME_MS = 30_000;

export interface SourceVerifierOptions {
  readonly clock: Clock;
  readonly runner: ScanRunner;
  /** Verifies a whole log, and reports any corruption. */
  readonly scan: (partition: Partition) => Task<LogVerdict | Error>;
  readonly isCorrupt: (partition: Partition) => boolean;
}

/** Verifies the logs from which other nodes want to repair theirs, one at a time. */
export class SourceVerifier {
  readonly #options: SourceVerifierOptions;
  /** A replica that is refilled becomes a new {@link Partition}, so its result does not carry over. */
  readonly #results = new WeakMap<Partition, { readonly response: VerifyResponse; readonly atMs: number }>();

  constructor(options: SourceVerifierOptions) {
    this.#options = options;
  }

  /** Returns the result of a verification that has just ended, or starts one. Each result is returned once. */
  poll(partition: Partition | undefined): VerifyResponse {
    const { clock, runner, scan, isCorrupt } = this.#options;
    if (partition === undefined || partition.fault !== null || isCorrupt(partition)) return "unusable";
    const result = this.#results.get(partition);
    this.#results.delete(partition);
    if (result !== undefined && clock.monotonicMs() - result.atMs <= RESULT_LIFETIME_MS) return result.response;
    if (runner.isRunning) return "pending";
    runner.run(scan(partition), 0, (verdict) => {
      // The next request starts again.
      if (verdict === "changed") return;
      this.#results.set(partition, {
        response: verdict === "intact" ? "intact" : "unusable",
        atMs: clock.monotonicMs(),
      });
    });
    return "pending";
  }
}
