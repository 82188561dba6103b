import { errorCodes } from "@chronik/kafka-protocol";
import type { SeededRandom } from "@chronik/testkit";
import type { LogModel } from "./log-model.ts";

/** A coordinator, as far as it is notified of leader changes. */
interface Coordinator {
  becameLeader(partition: number, leaderEpoch: number): void;
  resigned(partition: number): void;
}

/** Injects failovers and failed appends into a coordinator log. A deposed leader learns of a failover with a delay. */
export class SimLeadership {
  readonly #log: LogModel;
  readonly #random: SeededRandom;
  readonly #coordinatorOf: (node: number) => Coordinator;
  /** Lost leaderships that have not been reported to their node yet. */
  #undelivered: { node: number; partition: number; leaderEpoch: number }[] = [];
  /** The last epoch in which a node led a partition, by `node partition`. */
  readonly #led = new Map<string, number>();

  constructor(log: LogModel, random: SeededRandom, coordinatorOf: (node: number) => Coordinator) {
    this.#log = log;
    this.#random = random;
    this.#coordinatorOf = coordinatorOf;
  }

  /** Elects the node, which has a random number of the uncommitted batches. */
  failover(partition: number, node: number): void {
    const before = this.#log.leaderOf(partition);
    if (before !== -1) {
      const leaderEpoch = this.#led.get(`${before} ${partition}`) ?? 0;
      this.#undelivered.push({ node: before, partition, leaderEpoch });
      if (this.#random.percent(30)) this.deliverAllChanges();
    }
    const keep = this.#random.below(this.#log.uncommittedCount(partition) + 1);
    const leaderEpoch = this.#log.elect(partition, node, keep);
    this.#led.set(`${node} ${partition}`, leaderEpoch);
    this.#coordinatorOf(node).becameLeader(partition, leaderEpoch);
  }

  deliverOneChange(): void {
    const change = this.#undelivered.shift();
    // The node may have been re-elected since, which already ended the old leadership.
    if (change === undefined || this.#led.get(`${change.node} ${change.partition}`) !== change.leaderEpoch) return;
    this.#coordinatorOf(change.node).resigned(change.partition);
  }

  deliverAllChanges(): void {
    while (this.#undelivered.length > 0) this.deliverOneChange();
  }

  /** Forgets the leaderships of a node that has restarted, because its new process never had them. */
  forget(node: number): void {
    this.#undelivered = this.#undelivered.filter((change) => change.node !== node);
    for (const key of this.#led.keys()) if (key.startsWith(`${node} `)) this.#led.delete(key);
  }

  /** Makes the next append fail. Returns true if it will be written anyway, without enough replicas. */
  failAppend(): boolean {
    const after = this.#random.percent(50);
    this.#log.failures.push(after ? errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND : errorCodes.NOT_ENOUGH_REPLICAS);
    return after;
  }

  /** Cancels the injected failures of appends, and reports every lost leadership. */
  heal(): void {
    this.#log.failures.length = 0;
    this.deliverAllChanges();
  }
}
