import type { BackupOperations } from "@chronik/broker/internal";
import {
  createTopics,
  deleteTopics,
  encodeBatch,
  errorCodes,
  metadata,
  offsetCommit,
  offsetFetch,
  produce,
  type ResponseInputOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import type { describeTopicRestore, restoreTopic } from "@chronik/kafka-protocol/internal";
import { type Task, wait } from "@chronik/wal/internal";
import { ClusterClient } from "../../client/cluster-client.ts";
import { CoordinatorLink } from "../../client/coordinator-link.ts";
import type { ClientOptions } from "../../client/index.ts";
import { recordBytes } from "../../client/record-text.ts";
import { BROKER_TIMEOUT_MS, createTopicBody, produceBody } from "../../client/request-bodies.ts";
import { demand, type ObservedImage } from "../../invariants/index.ts";
import type { Plan } from "../plan.ts";
import type { SimWorld } from "../sim-world.ts";
import { cleanConfigs } from "../unclean-plan.ts";
import type { SimBackup } from "./sim-backup.ts";

const NAME = "mistake";
const DELETING_GROUP = "mistake readers";
const PARTITIONS = 2;
const INTERVAL_MS = 100;
const WRITES_MAX = 10;
const DELETIONS_MAX = 3;
/** A node that is killed never responds. */
const OPERATION_TIMEOUT_MS = 3000;

/** A topic that was deleted, and restored under another name. */
export interface RestoredTopic {
  readonly name: string;
  readonly partitions: number;
  /** The records that the deleted topic had acknowledged. */
  readonly records: readonly { readonly partition: number; readonly offset: number; readonly value: string }[];
}

export interface DeletingClientInit {
  readonly plan: Plan;
  readonly world: SimWorld;
  readonly backup: SimBackup;
  readonly client: ClientOptions;
}

/**
 * Writes to a topic, deletes it, perhaps creates it again at once, and restores the deleted one, all under faults. It
 * reads the ids and the time of the deletion from the cluster's state, as an operator would from the logs.
 */
export class DeletingClient {
  readonly restored: RestoredTopic[] = [];
  /** What it is waiting for; null once it has stopped. */
  state: string | null = "the start";
  readonly #init: DeletingClientInit;
  readonly #cluster: ClusterClient;
  readonly #coordinator: CoordinatorLink;
  #count = 0;
  #newestImage: ObservedImage | null = null;
  /** By partition, the group's offset in the current topic; null after a commit whose outcome is unknown. */
  readonly #offsets = new Map<number, number | null>();

  constructor(init: DeletingClientInit) {
    this.#init = init;
    this.#cluster = new ClusterClient(init.client);
    this.#coordinator = new CoordinatorLink(this.#cluster, DELETING_GROUP);
  }

  start(): void {
    this.#cluster.lifecycle.tasks.run(this.#run());
  }

  /** Never goes back, although nodes that have all restarted show an earlier image until they have a leader. */
  get #image(): ObservedImage {
    const image = this.#init.world.invariants.newestImage!;
    if (this.#newestImage === null || image.appliedIndex > this.#newestImage.appliedIndex) this.#newestImage = image;
    return this.#newestImage;
  }

  #named(name: string) {
    return [...this.#image.topics.values()].find((topic) => topic.name === name);
  }

  *#run(): Task {
    const { world, client } = this.#init;
    for (let count = 1; count <= DELETIONS_MAX && !world.isCalm; count++) {
      const topicId = yield* this.#create();
      const records = yield* this.#write(topicId);
      this.state = "the deletion";
      const topics = [{ name: null, topicId }];
      while (this.#image.topics.has(topicId)) {
        // By id, so that a delayed request cannot delete a later topic.
        yield* this.#cluster.call("any", deleteTopics, () => ({ topics, timeoutMs: BROKER_TIMEOUT_MS }));
        if (this.#image.topics.has(topicId)) yield* this.#cluster.sleep(INTERVAL_MS);
      }
      if (client.random.chance(0.5)) {
        yield* this.#create();
        if (this.#image.deletedTopics?.has(topicId)) {
          SIMULATION: globalThis.chronikSometimes?.("a topic has the name of a deleted one that waits for the backup");
        }
      }
      const name = `${NAME}-${count}`;
      if (yield* this.#restore(topicId, name)) this.restored.push({ name, partitions: PARTITIONS, records });
    }
    this.state = null;
  }

  /** Returns the topic's id. */
  *#create(): Task<string> {
    const { knobs } = this.#init.plan;
    this.state = "the creation";
    const configs = {
      "retention.ms": "-1",
      "retention.bytes": "-1",
      "cleanup.policy": "delete",
      ...cleanConfigs(knobs),
    };
    const request = createTopicBody({
      name: NAME,
      partitions: PARTITIONS,
      replicationFactor: knobs.replicationFactor,
      configs,
    });
    while (this.#named(NAME) === undefined) {
      yield* this.#cluster.call("any", createTopics, () => request);
      if (this.#named(NAME) === undefined) yield* this.#cluster.sleep(INTERVAL_MS);
    }
    return this.#named(NAME)!.topicId;
  }

  *#write(topicId: string): Task<RestoredTopic["records"]> {
    const { random } = this.#init.client;
    const cluster = this.#cluster;
    const records: RestoredTopic["records"][number][] = [];
    this.state = "the writes";
    this.#offsets.clear();
    for (let left = 1 + random.below(WRITES_MAX); left > 0; left--) {
      yield* cluster.sleep(random.below(2 * INTERVAL_MS));
      const { body: known } = yield* cluster.call("any", metadata, () => ({ topics: [] }));
      if (known !== undefined) cluster.metadata.update(known);
      const { partition, leader } = random.pick([...this.#image.topics.get(topicId)!.partitions]);
      const value = `${NAME} ${++this.#count}`;
      const timestamp = Math.floor(cluster.lifecycle.nowMs);
      const batch = encodeBatch({ records: [{ timestamp, key: null, value: recordBytes(value, 0) }] });
      const { body } = yield* cluster.call(leader, produce, () =>
        produceBody({ name: NAME, topicId }, partition, batch),
      );
      const result = body?.responses[0]?.partitionResponses[0];
      if (result?.errorCode !== errorCodes.NONE) continue;
      records.push({ partition, offset: result.baseOffset, value });
      const partitions = [{ partitionIndex: partition, committedOffset: result.baseOffset + 1 }];
      const commit = { groupId: DELETING_GROUP, topics: [{ name: NAME, topicId, partitions }] };
      const { body: committed } = yield* cluster.call<typeof offsetCommit>(
        this.#coordinator,
        offsetCommit,
        () => commit,
      );
      const isKnown =
        committed?.topics[0]?.partitions[0]?.errorCode === errorCodes.NONE && this.#offsets.get(partition) !== null;
      this.#offsets.set(partition, isKnown ? result.baseOffset + 1 : null);
    }
    return records;
  }

  /** Returns false if the final point has expired first. */
  *#restore(topicId: string, name: string): Task<boolean> {
    const { world, backup } = this.#init;
    const cluster = this.#cluster;
    world.invariants.deletions.restoring(name);
    for (; ; yield* cluster.sleep(INTERVAL_MS)) {
      const deletion = backup.deletionOf(topicId);
      const waiting = this.#image.deletedTopics?.get(topicId)?.deleted?.timeMs;
      const atMs = waiting ?? deletion?.timeMs;
      demand(atMs !== undefined, "a deleted topic is purged without a final point", () => topicId);
      if (this.#named(name) !== undefined) {
        const body = yield* this.#operate<ResponseInputOf<typeof describeTopicRestore>>((operations, respond) =>
          operations.describeTopicRestore({ name, topicId: ZERO_UUID }, respond),
        );
        this.state = `the end of the restore: ${JSON.stringify(body)}`;
        if (body?.isDone) break;
        continue;
      }
      if (waiting === undefined && deletion!.isExpired) return false;
      const request = {
        id: name,
        topic: NAME,
        name,
        atMs,
        allowPartial: false,
        recordsOnly: false,
        configs: [],
        dryRun: false,
        merges: false,
      };
      const body = yield* this.#operate<ResponseInputOf<typeof restoreTopic>>((operations, respond) =>
        operations.restoreTopic(request, respond),
      );
      this.state = `the start of the restore: ${JSON.stringify(body)}`;
      // Once the final point has expired, the time selects another one.
      if (body !== null && !body.failure && body.timeMs !== atMs) {
        demand(
          backup.deletionOf(topicId)?.isExpired === true,
          "a restore ignores a final point",
          () => `${this.state}`,
        );
        return false;
      }
    }
    SIMULATION: globalThis.chronikSometimes?.("a deleted topic is restored");
    if (this.#init.plan.knobs.expiry === undefined) yield* this.#checkOffsets(name);
    return true;
  }

  /** Calls the backup service of a node, because simulated clients speak only Kafka's APIs. Null if none responds. */
  #operate<Response>(
    send: (operations: BackupOperations, respond: (response: Response) => void) => void,
  ): Task<Response | null> {
    const { cluster, queue } = this.#init.world;
    return wait<Response | null>((done) => {
      let isOver = false;
      const finish = (response: Response | null) => {
        if (!isOver) queue.after(0, () => done(response));
        isOver = true;
      };
      if (cluster.readyNodes.length === 0) return finish(null);
      const node = cluster.readyNodes[0]!;
      queue.after(OPERATION_TIMEOUT_MS, () => finish(null));
      cluster.simNode(node)!.post(() => send(cluster.inspect(node)!.backup.service!.operations, finish));
    });
  }

  *#checkOffsets(name: string): Task {
    const partitionIndexes = Array.from({ length: PARTITIONS }, (_, partition) => partition);
    const group = {
      groupId: DELETING_GROUP,
      topics: [{ name, topicId: this.#named(name)!.topicId, partitionIndexes }],
    };
    const request = (version: number) =>
      version >= 8 ? { groups: [group] } : { groupId: DELETING_GROUP, topics: [{ name, partitionIndexes }] };
    for (; ; yield* this.#cluster.sleep(INTERVAL_MS)) {
      const { body } = yield* this.#cluster.call<typeof offsetFetch>(this.#coordinator, offsetFetch, request);
      this.state = `the restored offsets: ${JSON.stringify(body)}`;
      const response = body?.groups[0] ?? body;
      const found = response?.topics[0]?.partitions ?? [];
      for (const each of [response, ...found]) this.#coordinator.noteError(each?.errorCode ?? errorCodes.NONE);
      if (found.length === 0 || found.some(({ errorCode }) => errorCode !== errorCodes.NONE)) continue;
      for (const { partitionIndex, committedOffset } of found) {
        const known = this.#offsets.get(partitionIndex) ?? committedOffset;
        demand(
          committedOffset === known,
          "a deleted topic is restored without its offsets",
          () => `${known}; ${this.state}`,
        );
      }
      return;
    }
  }
}
