import type { NodeId } from "@chronik/raft-core";
import type { BrokerOptions } from "../../config/index.ts";
import { EMPTY_IMAGE } from "../../metadata/index.ts";
import type { Metric, MetricSource } from "../../metrics/index.ts";
import { RequestMeter } from "../../metrics/index.ts";
import type { MirrorSummary } from "../../mirror/index.ts";
import { volumeOf } from "../../partitions/index.ts";
import type { PeerHandler } from "../../peers/index.ts";
import type { BrokerPorts } from "../../ports.ts";
import type { NodeAssembly } from "../assembly.ts";
import type { BrokerStats } from "../broker-stats.ts";
import { backupMetrics } from "./backup-metrics.ts";
import { ClusterTally } from "./cluster-tally.ts";
import { compactionMetrics } from "./compaction-metrics.ts";
import { controllerMetrics } from "./controller-metrics.ts";
import { deadLetterMetric } from "./dead-letter-metric.ts";
import { deliveryCountsHandler, type GroupDeliveryCounts, requestDeliveryCounts } from "./delivery-count-requests.ts";
import { exporterMetrics } from "./exporter-metrics.ts";
import { type GroupSource, groupMetrics } from "./group-metrics.ts";
import { HealthMetrics } from "./health-metrics.ts";
import { highWatermarksHandler, type LogOffsets } from "./high-watermark-requests.ts";
import { mirrorMetrics } from "./mirror-metrics.ts";
import { raftMetrics } from "./raft-metrics.ts";
import { type OtherNodes, RemotePartitions } from "./remote-partitions.ts";
import { replicaMetrics } from "./replica-metrics.ts";
import { ReplicaTally } from "./replica-tally.ts";
import { requestMetrics } from "./request-metrics.ts";
import { scheduleMetrics } from "./schedule-metrics.ts";
import { scrubberMetrics } from "./scrubber-metrics.ts";
import { ShareDeliveryTally } from "./share-delivery-tally.ts";
import { shareMetrics } from "./share-metrics.ts";
import { storageMetrics } from "./storage-metrics.ts";
import { trafficMetrics } from "./traffic-metrics.ts";
import { type PeerTraffic, requestTraffic, trafficHandler } from "./traffic-requests.ts";
import { TransactionTally, transactionMetrics } from "./transaction-metrics.ts";

export interface NodeMetricsOptions {
  readonly ports: BrokerPorts;
  readonly options: BrokerOptions;
  readonly stats: BrokerStats;
  /** Null before the storage is open. */
  readonly opened: () => NodeAssembly | null;
}

/** A node's metrics, under the names that Kafka dashboards use. Everything except counters is computed on demand. */
export class NodeMetrics implements MetricSource {
  readonly requests: RequestMeter;
  readonly metrics: readonly Metric[];
  /** Serve the monitoring requests of other nodes. For Chronik's own use; they may change in any release. */
  readonly peerHandlers: readonly PeerHandler[];
  readonly #options: NodeMetricsOptions;
  readonly #remotePartitions = new RemotePartitions();
  readonly #shareDeliveries = new ShareDeliveryTally();
  readonly #health = new HealthMetrics(() => this.#options.opened()?.health.checks);
  #replicas: ReplicaTally | undefined;
  #transactions: TransactionTally | undefined;
  #mirror: MirrorSummary | undefined;
  /** Null if another node is the controller. */
  #cluster: ClusterTally | null | undefined;

  constructor(options: NodeMetricsOptions) {
    this.#options = options;
    const { stats, ports } = options;
    this.requests = new RequestMeter(ports.clock);
    const opened = () => options.opened() ?? undefined;
    const groups: GroupSource = {
      groups: () => opened()?.groups.coordinator,
      image: () => opened()?.log.metadata.image ?? EMPTY_IMAGE,
      offsets: (topicId, partition) => this.#offsets(topicId, partition),
    };
    const replicas = () => opened()?.services.replicas.all() ?? [];
    this.metrics = [
      ...trafficMetrics(stats.topics),
      ...replicaMetrics({
        stats,
        tally: () => this.#replicas,
        replicas,
        monotonicMs: () => ports.clock.monotonicMs(),
      }),
      ...controllerMetrics(
        () => this.#cluster,
        () => opened()?.log.changeLog.uncleanElections,
      ),
      ...requestMetrics(this.requests),
      ...[
        ...exporterMetrics({
          self: options.options.nodeId,
          image: groups.image,
          isController: () => opened()?.log.loop.basicStatus().role === "leader",
          replicas,
        }),
        ...transactionMetrics(() => (opened()?.services.mayBeOutdated() ? undefined : this.#transactions), replicas),
        ...groupMetrics(groups),
        ...shareMetrics({
          ...groups,
          shareGroups: () => opened()?.share,
          deliveries: () => this.#shareDeliveries.topics(),
        }),
        deadLetterMetric(groups),
        ...scheduleMetrics(() => opened()?.schedule.scheduler.summaries() ?? []),
        ...mirrorMetrics(() => this.#mirror),
      ].map((metric) => this.#omitWhileOutdated(metric)),
      ...raftMetrics(() => opened()?.log.loop.status()),
      ...storageMetrics({
        wal: () => opened()?.storage.wal,
        stall: () => opened()?.stalledDisks.reporter.stall ?? null,
        volume: () => volumeOf(ports, options.options.dataDir),
        isLow: () => opened()?.maintenance.dataSpace.isLow || opened()?.maintenance.journalSpace.isLow,
      }),
      ...compactionMetrics(() => opened()?.maintenance.cleaner?.stats),
      ...scrubberMetrics(() => opened()?.maintenance.scrubber),
      ...backupMetrics(() => opened()?.backup.service?.status()),
      ...this.#health.metrics,
    ];
    this.peerHandlers = [
      trafficHandler(stats),
      deliveryCountsHandler(() => opened()?.share.delivery),
      highWatermarksHandler((topicId, partition) => {
        const replica = opened()?.services.replicas.partition(topicId, partition);
        return replica?.leadingEpoch === undefined ? undefined : this.#offsets(topicId, partition);
      }),
    ];
  }

  ask(done: () => void): void {
    const others = this.#otherNodes();
    if (others === null) done();
    else this.#remotePartitions.ask(others, done);
  }

  /** Collects the client traffic counters of the other nodes. Does not call `done` if the node stops first. */
  requestPeerTraffic(done: (traffic: PeerTraffic) => void): void {
    const others = this.#otherNodes();
    if (others === null) done(new Map());
    else requestTraffic(this.#options.options.nodeId, others, done);
  }

  /** Collects a share group's delivery counts from all nodes. Does not call `done` if the node stops first. */
  requestDeliveryCounts(groupId: string, done: (counts: GroupDeliveryCounts) => void): void {
    const self = this.#options.options.nodeId;
    const others = this.#otherNodes();
    if (others === null) done({ partitions: [], missingNodes: [self] });
    else requestDeliveryCounts(groupId, { self, view: this.#options.opened()!.share.delivery, others }, done);
  }

  *prepare(): Iterable<void> {
    const opened = this.#options.opened();
    if (opened === null) return;
    const replicas = new ReplicaTally();
    yield* replicas.read(opened.services.replicas.all());
    this.#replicas = replicas;
    yield* this.#shareDeliveries.read(opened.share.delivery.partitions());
    const transactions = new TransactionTally();
    yield* transactions.read(opened.transactions.coordinator.storedTransactions(), this.#options.ports.clock.nowMs());
    this.#transactions = transactions;
    this.#mirror = opened.mirror?.summarize();
    const isController = opened.log.loop.basicStatus().role === "leader";
    yield* this.#health.read(opened.health.checks, isController);
    if (!isController) {
      this.#cluster = null;
      return;
    }
    const cluster = new ClusterTally();
    yield* cluster.read(opened.log.metadata.image);
    this.#cluster = cluster;
  }

  /**
   * Omits the gauges of partitions, groups, queues and mirrors while this node may have been replaced as their leader
   * without knowing it, because a sum over the nodes would count them twice. Counters and gauges without labels
   * describe only this node.
   */
  #omitWhileOutdated(metric: Metric): Metric {
    if (metric.type !== "gauge" || metric.labels === undefined) return metric;
    return { ...metric, samples: () => (this.#options.opened()?.services.mayBeOutdated() ? [] : metric.samples()) };
  }

  #otherNodes(): OtherNodes | null {
    const opened = this.#options.opened();
    if (opened === null) return null;
    const addressOf = (node: NodeId) => opened.voting.quorum.addressOf(node);
    return { image: opened.log.metadata.image, addressOf, network: this.#options.ports.network };
  }

  #offsets(topicId: string, partition: number): LogOffsets | undefined {
    const replica = this.#options.opened()?.services.replicas.partition(topicId, partition);
    if (replica === undefined) return this.#remotePartitions.offsets(topicId, partition);
    return { highWatermark: replica.highWatermark, logStartOffset: replica.startOffset };
  }
}
