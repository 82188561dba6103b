import type { TimerHandle } from "@chronik/wal";
import type { LogVerdict, Task } from "@chronik/wal/internal";
import type { Partition } from "../replica/partition.ts";
import { SCAN_RETRY_MS, ScanRunner, type ScanRunnerOptions } from "./scan-runner.ts";
import type { VerifyResponse } from "./verify-request.ts";

/** A verification and its result are discarded if they are not polled for this long. */
const ABANDON_MS = 1000;

interface Verification {
  readonly runner: ScanRunner;
  response: VerifyResponse;
  expiry?: TimerHandle;
}

/**
 * Verifies the logs that a cancellation is about to leave as the only ones, even if they are known to be corrupt. A
 * client waits for each, so none queues behind another scan.
 */
export class SurvivorVerifier {
  readonly #options: ScanRunnerOptions;
  readonly #scan: (partition: Partition) => Task<LogVerdict | Error>;
  readonly #verifications = new Map<Partition, Verification>();

  /** @param scan Verifies a whole log, and reports any corruption. */
  constructor(options: ScanRunnerOptions, scan: (partition: Partition) => Task<LogVerdict | Error>) {
    this.#options = options;
    this.#scan = scan;
  }

  /** Returns the result of a verification that has just ended, or starts one. Each result is returned once. */
  poll(partition: Partition | undefined): VerifyResponse {
    // The node may still be starting.
    if (partition === undefined) return "pending";
    if (partition.fault !== null) return "unusable";
    const verification = this.#verifications.get(partition) ?? this.#start(partition);
    verification.expiry?.cancel();
    if (verification.response !== "pending") this.#end(partition);
    else verification.expiry = this.#options.timers.set(ABANDON_MS, () => this.#end(partition));
    return verification.response;
  }

  stop(): void {
    for (const partition of this.#verifications.keys()) this.#end(partition);
  }

  #start(partition: Partition): Verification {
    const verification: Verification = { runner: new ScanRunner(this.#options), response: "pending" };
    const run = (delayMs: number): void =>
      verification.runner.run(this.#scan(partition), delayMs, (verdict) => {
        if (verdict === "changed" || verdict instanceof Error) run(SCAN_RETRY_MS);
        else verification.response = verdict === "intact" ? verdict : "unusable";
      });
    this.#verifications.set(partition, verification);
    run(0);
    return verification;
  }

  #end(partition: Partition): void {
    const { runner, expiry } = this.#verifications.get(partition)!;
    runner.stop();
    expiry?.cancel();
    this.#verifications.delete(partition);
  }
}
