import { alterPartitionReassignments } from "@chronik/kafka-protocol";
import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

export interface MoverOptions extends ClientOptions {
  /** Average interval between reassignments, in simulated milliseconds. */
  readonly intervalMs: number;
  /** The topics to reassign, with their partition counts. */
  readonly topics: readonly { readonly name: string; readonly partitions: number }[];
  /** Targets are drawn from nodes 1 to `nodeCount`, whether they are up or not. */
  readonly nodeCount: number;
  /** Minimum number of replicas in a reassignment. */
  readonly replicaCountMin: number;
}

/** One in this many requests cancels a reassignment, whether or not one is in progress. */
const CANCELS_ONE_IN = 5;

/**
 * Simulates an operator who keeps reassigning partitions, one at a time, to random nodes in random order and number.
 */
export class Mover implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: MoverOptions;
  readonly #cluster: ClusterClient;
  #running = false;
  #open = 0;

  constructor(options: MoverOptions) {
    this.id = options.id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
  }

  get idle(): boolean {
    return this.#cluster.lifecycle.ended || (!this.#running && this.#open === 0);
  }

  start(): void {
    this.#running = true;
    this.#cluster.refresh();
    this.#moveLater();
  }

  stop(): void {
    const wasIdle = this.idle;
    this.#running = false;
    if (!wasIdle && this.idle) this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  #moveLater(): void {
    const { random, intervalMs } = this.#options;
    this.#cluster.lifecycle.after((intervalMs * (50 + random.below(101))) / 100, () => {
      if (!this.#running) return;
      this.#move();
      this.#moveLater();
    });
  }

  #move(): void {
    const { random, topics } = this.#options;
    const { name, partitions } = random.pick(topics);
    const replicas = random.below(CANCELS_ONE_IN) === 0 ? null : this.#drawNodes();
    this.#open++;
    this.#cluster.sendAny({
      api: alterPartitionReassignments,
      body: () => ({
        timeoutMs: Math.floor(this.#cluster.requestTimeoutMs / 2),
        topics: [{ name, partitions: [{ partitionIndex: random.below(partitions), replicas }] }],
      }),
      done: () => {
        this.#open--;
        if (this.idle) this.onIdle();
      },
    });
  }

  #drawNodes(): number[] {
    const { random, nodeCount, replicaCountMin } = this.#options;
    const left = Array.from({ length: nodeCount }, (_, index) => index + 1);
    const count = replicaCountMin + random.below(nodeCount - replicaCountMin + 1);
    return Array.from({ length: count }, () => left.splice(random.below(left.length), 1)[0]!);
  }
}
