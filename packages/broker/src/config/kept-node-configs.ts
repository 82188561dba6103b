import {
  booleanConfig,
  type ConfigDefinition,
  doubleConfig,
  INT_MIN,
  intConfig,
  keptConfig,
  listConfig,
  longConfig,
  NO_LIMIT,
  stringConfig,
} from "./config-definition.ts";

/** Kafka's default and minimum. Some configurations have no minimum, and a few have no default. */
type Numbers = readonly [standard: number | null, min?: number];

type Kept<Name extends string> = Record<Name, ConfigDefinition<number, string | null>>;

/** Kafka node configurations that tune a mechanism that Chronik either lacks or manages automatically. */
export const KEPT_NODE_CONFIGS = {
  ...ints("Chronik has no such threads.", {
    "background.threads": [10, 1],
    "group.coordinator.background.threads": [2, 1],
    "group.coordinator.threads": [4, 1],
    "log.cleaner.threads": [1, 0],
    "num.io.threads": [8, 1],
    "num.recovery.threads.per.data.dir": [2, 1],
    "num.replica.alter.log.dirs.threads": [null],
  }),
  ...ints("replication is pushed over one stream per pair of nodes.", {
    "num.replica.fetchers": [1, 1],
    "replica.fetch.backoff.ms": [1000, 0],
    "replica.fetch.max.bytes": [1_048_576, 0],
    "replica.fetch.min.bytes": [1],
    "replica.fetch.response.max.bytes": [10_485_760, 0],
    "replica.fetch.wait.max.ms": [500],
    "replica.socket.receive.buffer.bytes": [65_536],
    "replica.socket.timeout.ms": [30_000],
  }),
  ...ints("the operating system sizes socket buffers and backlogs.", {
    "socket.listen.backlog.size": [50, 1],
    "socket.receive.buffer.bytes": [102_400],
    "socket.send.buffer.bytes": [102_400],
  }),
  ...ints("the node stops reading from a connection that has a large backlog.", { "queued.max.requests": [500, 1] }),
  ...ints("the metadata quorum uses its own timeouts.", {
    "broker.heartbeat.interval.ms": [2000],
    "controller.quorum.append.linger.ms": [25, 0],
    "controller.quorum.election.backoff.max.ms": [1000, 0],
    "controller.quorum.fetch.max.bytes": [1_048_576, 1],
    "controller.quorum.fetch.snapshot.max.bytes": [1_048_576, 1],
    "controller.quorum.fetch.timeout.ms": [2000, 0],
    "controller.quorum.request.timeout.ms": [2000, 0],
    "controller.quorum.retry.backoff.ms": [20, 0],
    "controller.socket.timeout.ms": [30_000],
    "initial.broker.registration.timeout.ms": [60_000],
    "metadata.max.idle.interval.ms": [500, 0],
  }),
  ...longs("the metadata log uses its own snapshot policy.", {
    "metadata.log.max.record.bytes.between.snapshots": [20_971_520, 1],
    "metadata.log.max.snapshot.interval.ms": [3_600_000, 0],
    "metadata.log.segment.ms": [604_800_000],
    "metadata.max.retention.bytes": [104_857_600],
    "metadata.max.retention.ms": [604_800_000],
  }),
  ...ints("the metadata log uses its own snapshot policy.", {
    "metadata.log.segment.bytes": [1_073_741_824, 8_388_608],
  }),
  ...ints("delayed requests are purged as soon as they complete.", {
    "delete.records.purgatory.purge.interval.requests": [1],
    "fetch.purgatory.purge.interval.requests": [1000],
    "producer.purgatory.purge.interval.requests": [1000],
    "share.fetch.purgatory.purge.interval.requests": [1000],
  }),
  ...ints("catch-up replication is throttled automatically.", {
    "alter.log.dirs.replication.quota.window.num": [11, 1],
    "alter.log.dirs.replication.quota.window.size.seconds": [1, 1],
    "replication.quota.window.num": [11, 1],
    "replication.quota.window.size.seconds": [1, 1],
  }),
  ...longs("records are on disk before they are acknowledged.", { "log.flush.scheduler.interval.ms": [NO_LIMIT] }),
  ...ints("the journal tracks flushed offsets and log start offsets.", {
    "log.flush.offset.checkpoint.interval.ms": [60_000, 0],
    "log.flush.start.offset.checkpoint.interval.ms": [60_000, 0],
  }),
  ...longs("the journal tracks flushed offsets and log start offsets.", {
    "replica.high.watermark.checkpoint.interval.ms": [5000],
  }),
  ...ints("the log cleaner's buffers have a fixed size.", { "log.cleaner.io.buffer.size": [524_288, 0] }),
  ...ints("rolling many segments at the same time has no extra cost.", { "log.roll.jitter.hours": [0, 0] }),
  ...longs("a node stops immediately if its only data directory fails.", { "log.dir.failure.timeout.ms": [30_000, 1] }),
  ...ints("coordinators write immediately and load partitions on demand.", {
    "group.coordinator.append.linger.ms": [-1, -1],
    "group.coordinator.cached.buffer.max.bytes": [1_048_588, 524_288],
    "offsets.commit.timeout.ms": [5000, 1],
    "offsets.load.buffer.size": [5_242_880, 1],
    "transaction.state.log.load.buffer.size": [5_242_880, 1],
  }),
  ...ints("committed offsets are stored uncompressed.", { "offsets.topic.compression.codec": [0] }),
  ...ints("a response contains as many partitions as the client requests.", {
    "max.request.partition.size.limit": [2000, 1],
  }),
  ...ints("clients specify the timeout of their requests.", { "request.timeout.ms": [30_000] }),
  ...longs("nodes retry connecting to each other until they succeed.", {
    "socket.connection.setup.timeout.max.ms": [30_000],
    "socket.connection.setup.timeout.ms": [10_000],
  }),
  ...ints("Chronik has no JMX metrics.", {
    "kafka.metrics.polling.interval.secs": [10, 1],
    "metrics.num.samples": [2, 1],
  }),
  ...longs("Chronik has no JMX metrics.", { "metrics.sample.window.ms": [30_000, 1] }),
  ...ints("client metrics are not collected.", { "telemetry.max.bytes": [1_048_576, 1] }),
  "controlled.shutdown.enable": keptConfig(
    booleanConfig({ default: true, doc: "a node always transfers its leaderships before it shuts down." }),
  ),
  "early.start.listeners": keptConfig(
    listConfig({ default: null, doc: "a listener opens as soon as the node can serve it." }),
  ),
  "group.coordinator.rebalance.protocols": keptConfig(
    listConfig({
      default: "classic,consumer,streams",
      doc: "clients discover the supported protocols through ApiVersions.",
    }),
  ),
  "inter.broker.listener.name": keptConfig(
    stringConfig({ default: null, doc: "nodes communicate over the controller listener." }),
  ),
  "security.inter.broker.protocol": keptConfig(
    stringConfig({ default: "PLAINTEXT", doc: "nodes communicate over the controller listener." }),
  ),
  "log.cleaner.io.buffer.load.factor": keptConfig(
    doubleConfig({ default: 0.9, doc: "the log cleaner's buffers have a fixed size." }),
  ),
  "log.cleaner.io.max.bytes.per.second": keptConfig(
    doubleConfig({
      default: Number.MAX_VALUE,
      doc: "the log cleaner processes one batch at a time.",
    }),
  ),
  "metrics.recording.level": keptConfig(stringConfig({ default: "INFO", doc: "Chronik has no JMX metrics." })),
};

function ints<const Name extends string>(doc: string, of: Readonly<Record<Name, Numbers>>): Kept<Name> {
  return define(of, ([standard, min = INT_MIN]) => intConfig({ default: standard, min, doc }));
}

function longs<const Name extends string>(doc: string, of: Readonly<Record<Name, Numbers>>): Kept<Name> {
  return define(of, ([standard, min = -NO_LIMIT]) => longConfig({ default: standard, min, doc }));
}

function define<Name extends string>(
  of: Readonly<Record<Name, Numbers>>,
  config: (numbers: Numbers) => ConfigDefinition<number, string | null>,
): Kept<Name> {
  const entries = Object.entries<Numbers>(of).map(([name, numbers]) => [name, keptConfig(config(numbers))]);
  return Object.fromEntries(entries) as Kept<Name>;
}
