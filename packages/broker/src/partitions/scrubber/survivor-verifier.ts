import type { TimerHandle } from "@chronik/wal";
import { assert, type LogVerdict, type Task } from "@chronik/wal/internal";
import type { Partition } from "../replica/partition.ts";
import { SCAN_RETRY_MS, ScanRunner, type ScanRunnerOptions } from "./scan-runner.ts";
import type { VerifyResponse } from "./verify-request.ts";

/**
 * A verification and its result are discarded if they are not polled for this long. The caller stops polling at its
 * deadline without notice. Otherwise the scan would continue for no one, and a later caller would get its old result.
 */
const ABANDON_MS = 1000;

interface Verification {
  readonly runner: ScanRunner;
  response: VerifyResponse;
  expiry?: TimerHandle;
}

/**
 * Verifies the logs that a change of replicas, such as the cancellation of a move, is about to leave as the only ones.
 *
 * A move copies a log to a new replica, the original then becomes corrupt unnoticed, and an operator cancels the move.
 * That deletes the new replica, which may have the only intact copy of those records. So the node that handles the
 * request first polls this class (`verify-survivors.ts`). The scan records any corruption, and `deletion-rule.ts` then
 * decides with that knowledge.
 *
 * Unlike `SourceVerifier`, it also scans a log that is known to be corrupt: the rule accepts corruption that starts
 * after the end of the deleted logs, so an earlier corrupt batch must not stay unknown. The caller waits for at most a
 * second and then decides without the result, so each log has its own runner and none queues behind another scan.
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
    // The node may still be starting, and have the replica in a moment. Any other response would end the caller's wait,
    // and the cancellation would be decided without a scan.
    if (partition === undefined) return "pending";
    if (partition.fault !== null) return "unusable";
    const verification = this.#verifications.get(partition) ?? this.#start(partition);
    const isPending = verification.response === "pending";
    assert(verification.runner.isRunning === isPending, "a log is being scanned exactly while its result is pending");
    verification.expiry?.cancel();
    if (!isPending) this.#end(partition);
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
        assert(this.#verifications.get(partition) === verification, "a discarded verification gets no verdict");
        // A part of the log changed before it was verified, or the scan failed, so corruption may have been missed. A
        // result would end the caller's wait as if the whole log had been read, so the scan is repeated instead.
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
