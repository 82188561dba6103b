import { mapTasks, type Scope, sleep, type Task } from "@chronik/wal/internal";
import { SCHEMAS_TOPIC } from "../../metadata/index.ts";
import type { Partition, ReplicaServices } from "../../partitions/index.ts";
import { commit } from "../commit.ts";
import { attempt, MirrorError } from "../error.ts";
import type { MirrorSource } from "../ports.ts";
import { isFetched, type MirrorSettings, settingsOf } from "../settings.ts";
import { deleteRetentionOf, readConfigs } from "../source/configs.ts";
import { EARLIEST, LATEST, partitionsOf, readOffsets } from "../source/offsets.ts";
import { SourceClient } from "../source/source-client.ts";
import { type FetchContext, fetchFrom } from "./fetch-loop.ts";
import { readLastHeader } from "./last-batch.ts";
import { type CopyHost, PartitionCopy } from "./partition-copy.ts";

const CHECK_INTERVAL_MS = 100;
const READS_AT_ONCE = 8;
/** The leaders are also looked up this often, because a broker that has frozen reports no error. */
const LEADERS_INTERVAL_MS = 5000;

/** Offsets that the source deleted before they were copied. */
export interface SkippedRange {
  readonly topic: string;
  readonly partition: number;
  readonly from: number;
  /** Exclusive. */
  readonly to: number;
  readonly atMs: number;
}

/** Copies the records of the mirror partitions that this node leads. */
export class RecordCopier {
  /** By the name of a mirror topic, since the node started. */
  readonly copiedBytes: Map<string, number> = new Map();
  /** The last range of each topic. */
  readonly skipped: Map<string, SkippedRange> = new Map();
  readonly #services: ReplicaServices;
  readonly #source: MirrorSource | undefined;
  readonly #host: CopyHost;
  readonly #copies = new Set<PartitionCopy>();

  constructor(services: ReplicaServices, source: MirrorSource | undefined) {
    const { clock, logger } = services.ports;
    this.#services = services;
    this.#source = source;
    this.#host = {
      nowMs: () => clock.nowMs(),
      mirrorOf: ({ key }) => {
        const mirror = services.image().topics.get(key.topicId)?.mirror;
        return mirror !== undefined && isFetched(mirror) ? mirror : undefined;
      },
      // A change of the settings applies at once, although it reaches the topics only in the controller's next round.
      keepsRecords: ({ config }) => config.keepsRecords === true || settingsOf(services.image())?.keepsRecords === true,
      onSkipped: ({ partition: { topic, key } }, from, to) => {
        const range = { topic, partition: key.partition, from, to };
        if (!this.skipped.has(topic)) logger.warn("the source has deleted records before they were mirrored", range);
        this.skipped.set(topic, { ...range, atMs: clock.nowMs() });
      },
    };
  }

  /** Returns the state of the mirror partitions that this node leads, including those that have stopped. */
  copies(): PartitionCopy[] {
    const known = new Set<Partition>();
    for (const copy of this.#copies) {
      const { partition, leaderEpoch } = copy;
      if (partition.leadingEpoch === leaderEpoch && this.#host.mirrorOf(partition)) known.add(partition);
      else this.#copies.delete(copy);
    }
    const settings = settingsOf(this.#services.image());
    for (const partition of settings === null ? [] : this.#services.replicas.all()) {
      if (known.has(partition) || partition.leadingEpoch === undefined || !this.#host.mirrorOf(partition)) continue;
      const startsLate =
        settings!.sinceMs >= 0 && partition.config.compaction === null && partition.topic !== SCHEMAS_TOPIC;
      this.#copies.add(new PartitionCopy(partition, this.#host, startsLate));
    }
    return [...this.#copies];
  }

  /** Discards the counts of a topic that was deleted or promoted. */
  forget(topic: string): void {
    this.copiedBytes.delete(topic);
    this.skipped.delete(topic);
  }

  /** Copies until the scope is closed. */
  run(scope: Scope, { sourceClusterId: clusterId }: MirrorSettings): void {
    const services = this.#services;
    const client = new SourceClient({ nodeId: services.options.nodeId, source: this.#source, clusterId });
    scope.onEnd(() => client.close());
    const context = { services, client, copies: this.#copies, copiedBytes: this.copiedBytes, nextFetchMs: 0 };
    for (const copy of this.#copies) copy.source = null;
    scope.run(this.#findLeaders(client));
    scope.run(this.#supervise(scope, context));
  }

  /** Starts a loop for each broker that leads a partition, and stops the topics that cannot continue. */
  *#supervise(scope: Scope, context: FetchContext): Task {
    const fetching = new Set<number>();
    for (; ; yield* sleep(CHECK_INTERVAL_MS)) {
      for (const copy of this.copies()) {
        const broker = copy.source?.leader;
        if (broker === undefined || fetching.has(broker) || !copy.isActive) continue;
        fetching.add(broker);
        scope.run(fetchFrom(context, broker), () => fetching.delete(broker));
      }
      for (const copy of [...this.#copies]) if (copy.stopReason !== null) yield* this.#stopTopic(copy);
    }
  }

  *#stopTopic({ partition, stopReason }: PartitionCopy): Task {
    const mirror = this.#host.mirrorOf(partition);
    if (mirror === undefined || mirror.stopReason !== undefined) return;
    const reason = `in partition ${partition.key.partition}, ${stopReason}`;
    const command = { kind: "stopMirrorTopics", topicIds: [partition.key.topicId], reason } as const;
    // If it fails, the next check proposes it again.
    if ((yield* attempt(commit(this.#services, command))) instanceof MirrorError) return;
    this.#services.ports.logger.error("a mirror topic has stopped", { topic: partition.topic, reason });
  }

  *#findLeaders(client: SourceClient): Task {
    const { clock } = this.#services.ports;
    for (let checkedMs = clock.monotonicMs(); ; yield* sleep(CHECK_INTERVAL_MS)) {
      const isPeriodic = clock.monotonicMs() - checkedMs >= LEADERS_INTERVAL_MS;
      if (isPeriodic) checkedMs = clock.monotonicMs();
      const needsLeader = (copy: PartitionCopy) => (copy.source === null ? copy.isRetryDue : isPeriodic);
      const due = [...this.#copies].filter((copy) => needsLeader(copy) && copy.isActive);
      if (due.length > 0) yield* this.#describe(client, due);
      for (const reason of ["rejected", "initial"] as const) {
        const lost = [...this.#copies].filter(
          (copy) => copy.lookup === reason && copy.source !== null && copy.isActive,
        );
        if (lost.length > 0) yield* this.#findStarts(client, lost, reason);
      }
    }
  }

  *#describe(client: SourceClient, copies: readonly PartitionCopy[]): Task {
    const response = yield* attempt(client.describe([...new Set(copies.map(({ partition }) => partition.topic))]));
    if (response instanceof MirrorError) {
      for (const copy of copies) copy.fail(response.message);
      return;
    }
    const topics = new Map(response.topics.map((topic) => [topic.topicId, partitionsOf(topic)]));
    const sources = copies.map(({ partition }) => {
      return topics.get(this.#host.mirrorOf(partition)?.sourceTopicId ?? "")?.[partition.key.partition];
    });
    const moved = new Set(
      copies.filter((copy, at) => sources[at] && sources[at].leaderEpoch !== copy.source?.leaderEpoch),
    );
    const failure = yield* attempt(this.#prepare(client, [...moved]));
    if (failure instanceof MirrorError) {
      for (const copy of moved) copy.fail(failure.message);
      return;
    }
    for (const [at, copy] of copies.entries()) {
      // A copy that has failed meanwhile was not prepared, and is looked up again.
      if (copy.source !== null || sources[at] === undefined || moved.has(copy)) copy.setSource(sources[at]);
    }
  }

  /** Reads what the first fetch from a new leader, or after a failure, is checked against. */
  *#prepare(client: SourceClient, copies: readonly PartitionCopy[]): Task {
    // No fetch may change the log meanwhile.
    for (const copy of copies) copy.source = null;
    const names = new Set(
      copies.filter(({ partition }) => partition.replica.logEndOffset > 0).map((each) => each.partition.topic),
    );
    const described = yield* readConfigs(client, [...names]);
    yield* mapTasks(copies, READS_AT_ONCE, function* (copy) {
      const configs = described.get(copy.partition.topic);
      if (configs !== undefined) copy.setSourceDeleteRetention(deleteRetentionOf(configs));
      copy.unconfirmedBatch = yield* readLastHeader(copy.partition);
    });
  }

  *#findStarts(client: SourceClient, copies: readonly PartitionCopy[], reason: PartitionCopy["lookup"]): Task {
    const partitions = copies.map(({ source }) => source!);
    const timestamp = reason === "initial" ? settingsOf(this.#services.image())!.sinceMs : EARLIEST;
    // The end is read first, so that a record that arrives in between is not skipped.
    const ends =
      reason === "initial" ? yield* readOffsets(client, partitions, { timestamp: LATEST, isCommitted: true }) : [];
    const offsets = yield* readOffsets(client, partitions, { timestamp, isCommitted: true });
    // The offsets were requested by name, so they count only if the topic still has the same id.
    yield* this.#describe(client, copies);
    for (const [at, copy] of copies.entries()) {
      if (copy.source !== partitions[at]) continue;
      const offset =
        offsets[at] === -1 ? (ends[at] ?? new MirrorError("the source has no first offset")) : offsets[at]!;
      if (offset instanceof MirrorError) copy.fail(offset.message);
      else copy.setStart(offset);
    }
  }
}
