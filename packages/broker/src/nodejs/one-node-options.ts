import { checkObject, checkSpelling, isRecord } from "../checks.ts";
import type { BrokerOptions, NodeConfigMap } from "../config/index.ts";
import {
  NODE_CONFIGS,
  type NodeConfigName,
  type NodeConfigValues,
  OPTION_NAMES,
  STANDARD_TOPIC_CONFIG,
} from "../config/index.ts";

/** The required options of a single node. All others have defaults. */
export type OneNodeOptions = Partial<BrokerOptions> &
  Pick<BrokerOptions, "clusterId" | "dataDir" | "directoryId" | "incarnation">;

/**
 * Returns options for a single-node cluster. Uses Kafka's defaults, plus two overrides from its single-node
 * `server.properties`: every topic has one replica, and groups rebalance without an initial delay. A group of
 * options, such as `topicDefaults`, may be partial. `BrokerNode` checks the result.
 */
export function oneNodeOptions(options: OneNodeOptions): BrokerOptions {
  checkObject(options, "options");
  const nodeId = options.nodeId ?? 1;
  const address = { host: "localhost", port: 0 };
  const standards = {
    nodeId,
    rack: null,
    voters: [nodeId],
    peering: { address, voters: new Map([[nodeId, address]]), bootstrapServers: [], autoJoin: false },
    topicDefaults: STANDARD_TOPIC_CONFIG,
    autoCreateTopics: standard("auto.create.topics.enable"),
    partitionCountDefault: standard("num.partitions"),
    replicationFactorDefault: 1,
    offsetsTopicPartitionCount: standard("offsets.topic.num.partitions"),
    offsetsTopicReplicationFactor: 1,
    offsetsTopicSegmentBytes: standard("offsets.topic.segment.bytes"),
    offsetsRetentionMinutes: null,
    offsetMetadataBytesMax: standard("offset.metadata.max.bytes"),
    groupInitialRebalanceDelayMs: 0,
    groupSessionTimeoutMsMin: standard("group.min.session.timeout.ms"),
    groupSessionTimeoutMsMax: standard("group.max.session.timeout.ms"),
    groupSizeMax: standard("group.max.size"),
    consumerGroups: {
      sessionTimeoutMs: standard("group.consumer.session.timeout.ms"),
      heartbeatIntervalMs: standard("group.consumer.heartbeat.interval.ms"),
      sizeMax: standard("group.consumer.max.size"),
    },
    transactions: {
      timeoutMsMax: standard("transaction.max.timeout.ms"),
      abortIntervalMs: standard("transaction.abort.timed.out.transaction.cleanup.interval.ms"),
      idExpirationMs: standard("transactional.id.expiration.ms"),
      idExpirationIntervalMs: standard("transaction.remove.expired.transaction.cleanup.interval.ms"),
      topicPartitionCount: standard("transaction.state.log.num.partitions"),
      topicReplicationFactor: 1,
      topicMinInsyncReplicas: 1,
      topicSegmentBytes: standard("transaction.state.log.segment.bytes"),
    },
    logCleaner: {
      keyBytesMax: standard("log.cleaner.dedupe.buffer.size"),
      backoffMs: standard("log.cleaner.backoff.ms"),
    },
    scrubber: {
      bytesPerSecond: standard("log.scrubber.io.max.bytes.per.second"),
      intervalMs: standard("log.scrubber.interval.ms"),
    },
    diskFreeWarningPercent: standard("disk.free.warning.percent"),
    journalCommitDelayMsMax: standard("journal.commit.max.delay.ms"),
    requestBytesMax: standard("socket.request.max.bytes"),
    retentionCheckIntervalMs: standard("log.retention.check.interval.ms"),
    producerExpiration: {
      idleMsMax: standard("producer.id.expiration.ms"),
      checkIntervalMs: standard("producer.id.expiration.check.interval.ms"),
    },
    replicaLagTimeMsMax: standard("replica.lag.time.max.ms"),
    brokerSessionTimeoutMs: standard("broker.session.timeout.ms"),
    leaderImbalanceCheckIntervalMs: null,
    nodeConfigs: defaults(),
  } satisfies Partial<BrokerOptions>;
  checkSpelling(options, "options", OPTION_NAMES);
  const merged = withDefaults(standards, options, "options") as BrokerOptions;
  // An explicit `undefined` turns these optional features off.
  const off = Object.entries(options).filter(([name, value]) => value === undefined && OPTIONAL.includes(name));
  return { ...merged, ...Object.fromEntries(off) };
}

const OPTIONAL: readonly string[] = ["scrubber", "diskFreeWarningPercent"];

function withDefaults(standards: object, given: object, path: string): object {
  const merged: Record<string, unknown> = { ...standards, ...given };
  for (const [name, standard] of Object.entries(standards)) {
    const value = merged[name];
    if (value === undefined) merged[name] = standard;
    else if (isRecord(standard) && isRecord(value)) {
      // Once the defaults are filled in, a misspelled name looks like an unrelated property.
      checkSpelling(value, `${path}.${name}`, Object.keys(standard));
      merged[name] = withDefaults(standard, value, `${path}.${name}`);
    }
  }
  return merged;
}

type WithDefault = {
  [Name in NodeConfigName]: (typeof NODE_CONFIGS)[Name]["default"] extends string ? Name : never;
}[NodeConfigName];

function standard<Name extends WithDefault>(name: Name): NodeConfigValues[Name] {
  const definition = NODE_CONFIGS[name];
  const parsed = definition.parse(definition.default);
  if (!parsed.ok) throw new Error(`the default of ${name} ${parsed.problem}`);
  return parsed.value as NodeConfigValues[Name];
}

/** The configuration that DescribeConfigs reports. */
function defaults(): NodeConfigMap {
  const known = Object.entries(NODE_CONFIGS).flatMap(([name, definition]) => {
    return definition.default === null ? [] : [[name, { value: definition.default, source: "default" }] as const];
  });
  return new Map(known);
}
