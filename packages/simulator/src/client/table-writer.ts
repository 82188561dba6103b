import { createTopics, encodeBatch, errorCodes, produce } from "@chronik/kafka-protocol";
import { ClusterClient } from "./cluster-client.ts";
import type { ClientOptions, ClientProcess } from "./ports.ts";

export interface TableWriterOptions extends ClientOptions {
  /** Created by this client, compacted, with one partition. */
  readonly topic: string;
  readonly replicationFactor: number;
  readonly intervalMs: number;
}

/** Few enough that each key is written and deleted repeatedly. */
const KEYS = 8;
const TIMEOUT_MS = 1000;

/**
 * Maintains a table in a compacted topic by writing and deleting a few keys. It ignores the outcomes and records no
 * history, because the invariants compare the latest values directly in the replicas' logs.
 */
export class TableWriter implements ClientProcess {
  readonly id: string;
  onIdle: () => void = () => {};
  readonly #options: TableWriterOptions;
  readonly #cluster: ClusterClient;
  #running = false;
  #waiting = false;
  #written = 0;

  constructor(options: TableWriterOptions) {
    this.id = options.id;
    this.#options = options;
    this.#cluster = new ClusterClient(options);
  }

  get idle(): boolean {
    return !this.#running && !this.#waiting;
  }

  start(): void {
    this.#running = true;
    this.#cluster.follow(this.#options.topic);
    this.#create();
  }

  stop(): void {
    this.#running = false;
    if (this.idle) this.onIdle();
  }

  kill(): void {
    this.#running = false;
    this.#waiting = false;
    this.#cluster.lifecycle.end();
  }

  pause(): void {
    this.#cluster.lifecycle.pause();
  }

  resume(): void {
    this.#cluster.lifecycle.resume();
  }

  #create(): void {
    const { topic: name, replicationFactor } = this.#options;
    const configs = [{ name: "cleanup.policy", value: "compact" }];
    this.#waiting = true;
    this.#cluster.sendAny({
      api: createTopics,
      body: () => ({
        topics: [{ name, numPartitions: 1, replicationFactor, assignments: [], configs }],
        timeoutMs: TIMEOUT_MS,
        validateOnly: false,
      }),
      done: (response) => {
        const error = response.kind === "responded" ? response.body.topics[0]?.errorCode : undefined;
        const exists = error === errorCodes.NONE || error === errorCodes.TOPIC_ALREADY_EXISTS;
        this.#next(() => (exists ? this.#write() : this.#create()));
      },
    });
  }

  #write(): void {
    const { topic: name } = this.#options;
    const leader = this.#cluster.metadata.leader(name, 0);
    if (leader === undefined) {
      this.#cluster.refresh();
      return this.#next(() => this.#write());
    }
    const records = this.#records();
    this.#waiting = true;
    this.#cluster.send(leader.nodeId, {
      api: produce,
      body: () => ({
        acks: -1,
        timeoutMs: TIMEOUT_MS,
        topicData: [
          {
            name,
            topicId: this.#cluster.metadata.topicId(name),
            partitionData: [{ index: 0, records: encodeBatch({ records }) }],
          },
        ],
      }),
      done: (response) => {
        const error =
          response.kind === "responded" ? response.body.responses[0]?.partitionResponses[0]?.errorCode : undefined;
        if (error !== errorCodes.NONE) this.#cluster.refresh();
        this.#next(() => this.#write());
      },
    });
  }

  #records() {
    const { random } = this.#options;
    return Array.from({ length: 1 + random.below(3) }, () => ({
      timestamp: Math.floor(this.#cluster.lifecycle.nowMs),
      key: Uint8Array.of(random.below(KEYS)),
      value: random.chance(0.4) ? null : Uint8Array.from(Buffer.from(`value ${this.#written++}`)),
    }));
  }

  #next(work: () => void): void {
    this.#waiting = false;
    if (!this.#running) return this.onIdle();
    this.#cluster.lifecycle.after(this.#options.intervalMs, () => {
      if (this.#running) work();
      else this.onIdle();
    });
  }
}
