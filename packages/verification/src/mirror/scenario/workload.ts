import { createAcls, createPartitions, deleteAcls, errorCodes, initProducerId } from "@chronik/kafka-protocol";
import { RUN_LENGTH_CODEC } from "@chronik/simulator/internal";
import type { SeededRandom } from "@chronik/testkit";
import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import { BROKER_TIMEOUT_MS, type TopicSpec } from "../../client/request-bodies.ts";
import { topicAcl, topicAclFilter } from "../acls.ts";
import { type BatchOptions, type TextRecord, textBatch } from "../records.ts";
import { retry, type TaskClient, type TopicPartition } from "../task-client.ts";
import { TransactionWriter } from "../transaction-writer.ts";
import { ABORTED, GROUP, TOPICS } from "./topics.ts";
import type { MirrorWorld } from "./world.ts";

const COMPRESSED: BatchOptions = { compression: { codec: "gzip", with: RUN_LENGTH_CODEC } };
const TRANSACTION_TIMEOUT_MS = 2000;
const KEY_COUNT = 6;

/** An end offset of a partition, or an offset of the group, and when its client learned that it was committed. */
export interface Acknowledgment extends TopicPartition {
  readonly offset: number;
  readonly atMs: number;
}

/** The clients of the source. */
export class Workload {
  readonly writes: Acknowledgment[] = [];
  readonly commits: Acknowledgment[] = [];
  /** Whether the source removes tombstones within the run, which is a reason to stop the topic. */
  readonly removesTombstones: boolean;
  /** Once set, the clients finish their current operations and exit. */
  isOver = false;
  readonly #world: MirrorWorld;
  readonly #random: SeededRandom;
  #recordCount = 0;

  constructor(world: MirrorWorld) {
    this.#world = world;
    this.#random = world.random("workload");
    this.removesTombstones = this.#random.percent(25);
  }

  *createTopics(): Task {
    const { source } = this.#world.rig;
    const table = {
      "cleanup.policy": "compact",
      "min.cleanable.dirty.ratio": "0.01",
      ...(this.removesTombstones && { "delete.retention.ms": "2500" }),
    };
    const rolling = { "retention.bytes": "1024", "message.timestamp.type": "LogAppendTime" };
    const lossy = {
      replicationFactor: Math.min(2, source.cluster.ids.length),
      configs: { "min.insync.replicas": "1" },
    };
    const topics = [
      { name: TOPICS.events, partitions: 2 },
      { name: TOPICS.table, configs: table },
      { name: TOPICS.rolling, configs: rolling },
      { name: TOPICS.lossy, ...lossy },
      ...[TOPICS.input, TOPICS.output, TOPICS.temporary].map((name) => ({ name })),
    ];
    for (const topic of topics) yield* createTopic(source, topic);
  }

  /** Runs all clients until {@link isOver}. */
  *run(): Task {
    const client = () => this.#world.rig.client("source");
    const [plain, admin] = [client(), client()];
    const tasks = [
      this.#repeat(160, () => this.#writePlain(plain)),
      this.#repeat(600, () => this.#administer(admin)),
      this.#writeIdempotent(client()),
      this.#writeTransactions(client(), "first"),
      this.#writeTransactions(client(), "second"),
      this.#process(client()),
    ];
    yield* mapTasks(tasks, tasks.length, (task) => task);
  }

  *#repeat(meanMs: number, step: () => Task): Task {
    while (!this.isOver) {
      yield* step();
      yield* sleep(this.#random.below(2 * meanMs));
    }
  }

  #records({ topic }: TopicPartition, prefix = "record"): TextRecord[] {
    const random = this.#random;
    return Array.from({ length: random.between(1, 4) }, () => {
      const id = `${prefix} ${++this.#recordCount}`;
      const value = topic === TOPICS.table && random.percent(30) ? null : id;
      const timestamp = Math.floor(this.#world.rig.nowMs) - random.below(1000);
      return { id, key: `key ${random.below(KEY_COUNT)}`, value, timestamp, bytesMin: random.pick([0, 200]) };
    });
  }

  #pickPartition(client: TaskClient, topics: readonly string[]): TopicPartition {
    const topic = this.#random.pick(topics);
    return { topic, partition: this.#random.below(client.topic(topic)?.partitions.length ?? 1) };
  }

  #compression(): BatchOptions {
    return this.#random.percent(30) ? COMPRESSED : {};
  }

  #acknowledge(list: Acknowledgment[], at: TopicPartition, offset: number): void {
    list.push({ ...at, offset, atMs: this.#world.rig.nowMs });
  }

  /** Returns the end offset of the records, or undefined after a failure. */
  *#write(
    client: TaskClient,
    at: TopicPartition,
    records: TextRecord[],
    options: BatchOptions = {},
  ): Task<number | undefined> {
    const batch = textBatch(records, this.#world.rig.nowMs, { ...this.#compression(), ...options });
    const { errorCode, baseOffset } = yield* client.produce(at, batch);
    if (errorCode !== errorCodes.NONE) return undefined;
    this.#acknowledge(this.writes, at, baseOffset + records.length);
    return baseOffset + records.length;
  }

  *#writePlain(client: TaskClient): Task {
    const { output: _, ...topics } = TOPICS;
    const at = this.#pickPartition(client, [...Object.values(topics), TOPICS.table, TOPICS.lossy]);
    yield* this.#write(client, at, this.#records(at));
  }

  /** Takes a new producer id after a failure, since the sequence is then unknown. */
  *#writeIdempotent(client: TaskClient): Task {
    while (!this.isOver) {
      const response = yield* client.control(initProducerId, { transactionalId: null, transactionTimeoutMs: -1 });
      const at = this.#pickPartition(client, [TOPICS.events, TOPICS.input, TOPICS.rolling]);
      yield* sleep(100);
      if (response?.errorCode !== errorCodes.NONE) continue;
      const { producerId, producerEpoch } = response;
      for (let baseSequence = 0; baseSequence < 15 && !this.isOver; yield* sleep(this.#random.below(1000))) {
        const records = this.#records(at);
        if ((yield* this.#write(client, at, records, { producerId, producerEpoch, baseSequence })) === undefined) break;
        baseSequence += records.length;
      }
    }
  }

  *#writeTransactions(client: TaskClient, transactionalId: string): Task {
    const writer = new TransactionWriter(client, transactionalId);
    while (!this.isOver) {
      yield* writer.init(TRANSACTION_TIMEOUT_MS);
      while (!this.isOver && (yield* this.#transact(client, writer))) yield* sleep(this.#random.below(2000));
    }
  }

  /** Returns whether the producer can continue without a new epoch. */
  *#transact(client: TaskClient, writer: TransactionWriter): Task<boolean> {
    const random = this.#random;
    const result = random.pick(["commit", "commit", "commit", "abort", "abort", "abandon"] as const);
    const ends: [TopicPartition, number][] = [];
    for (let count = random.between(1, 3); count > 0; count--) {
      const at = this.#pickPartition(client, [TOPICS.events, TOPICS.table]);
      const records = this.#records(at, result === "commit" ? "committed" : ABORTED);
      const endOffset = yield* writer.send(at, records, this.#world.rig.nowMs, this.#compression());
      if (endOffset === undefined) return false;
      ends.push([at, endOffset]);
      yield* sleep(random.below(300));
    }
    if (result === "abandon") yield* sleep(TRANSACTION_TIMEOUT_MS / 2);
    if (result === "abandon" || !(yield* writer.end(result))) return false;
    if (result === "commit") for (const [at, offset] of ends) this.#acknowledge(this.writes, at, offset);
    return true;
  }

  /** Writes output for new input, and then commits the input offset, with the output's end as its metadata. */
  *#process(client: TaskClient): Task {
    const [input, output] = [TOPICS.input, TOPICS.output].map((topic) => ({ topic, partition: 0 }));
    const writer = this.#random.percent(50) ? new TransactionWriter(client, GROUP) : null;
    const { rig } = this.#world;
    yield* writer?.init(TRANSACTION_TIMEOUT_MS) ?? sleep(0);
    for (let position = 0; !this.isOver; yield* sleep(this.#random.below(800))) {
      const offset = yield* client.offset(input!, "end");
      if (offset === undefined || offset <= position) continue;
      const records = this.#records(output!);
      const end = yield* writer?.send(output!, records, rig.nowMs) ?? this.#write(client, output!, records);
      const commit = { ...input!, offset, leaderEpoch: 0, metadata: `${end}` };
      let isCommitted = end !== undefined;
      if (writer === null) isCommitted &&= (yield* client.commit(GROUP, commit)) === errorCodes.NONE;
      else isCommitted &&= (yield* writer.sendOffset(GROUP, commit)) && (yield* writer.end("commit"));
      if (isCommitted) {
        this.#acknowledge(this.commits, input!, offset);
        position = offset;
      } else if (writer !== null) yield* writer.init(TRANSACTION_TIMEOUT_MS);
    }
  }

  /** Tries one change, whose outcome the checks read from the source. */
  *#administer(client: TaskClient): Task {
    const random = this.#random;
    const acl = topicAcl(`User:${random.below(3)}`, random.pick(["allow", "deny"] as const), TOPICS.events);
    const at = this.#pickPartition(client, [TOPICS.events]);
    const count = Math.min(3, (client.topic(TOPICS.events)?.partitions.length ?? 0) + 1);
    const topics = [{ name: TOPICS.events, count, assignments: null }];
    function* trim(): Task {
      const endOffset = yield* client.offset(at, "end");
      if (endOffset !== undefined) yield* client.deleteRecords(at, Math.max(0, endOffset - random.pick([0, 1, 2, 10])));
    }
    yield* random.pick<() => Task<unknown>>([
      trim,
      trim,
      trim,
      () => client.control(createAcls, { creations: [acl] }),
      () => client.control(deleteAcls, { filters: [topicAclFilter(acl.principal)] }),
      () => client.control(createPartitions, { topics, timeoutMs: BROKER_TIMEOUT_MS }),
      () => client.createTopic({ name: TOPICS.added, partitions: 1, replicationFactor: -1 }),
      () => client.configure(TOPICS.events, "max.message.bytes", `${random.between(100_000, 200_000)}`),
    ])();
  }
}

/** Retries until the topic exists. */
export function* createTopic(client: TaskClient, topic: Pick<TopicSpec, "name"> & Partial<TopicSpec>): Task {
  yield* retry(function* () {
    const error = yield* client.createTopic({ partitions: 1, replicationFactor: -1, ...topic });
    return error === errorCodes.NONE || error === errorCodes.TOPIC_ALREADY_EXISTS || undefined;
  });
}
