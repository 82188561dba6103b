import { FEATURE_LEVEL, LEVELS } from "./feature-level.ts";

/**
 * A Kafka feature (KIP-584), as reported to clients and tools. Each is derived solely from the cluster's feature level
 * (`feature-level.ts`), so that level also serves as the finalized features epoch.
 */
export interface KafkaFeature {
  readonly name: string;
  /** The range of versions that this node supports. */
  readonly minVersion: number;
  readonly maxVersion: number;
  /** The finalized version at a feature level. */
  finalizedAt(featureLevel: number): number;
  /** Tells an operator why the feature cannot be downgraded. */
  readonly whyItStays: string;
}

/** From version 2 on, each transaction has its own producer epoch (KIP-890). */
const TRANSACTION_VERSION: KafkaFeature = {
  name: "transaction.version",
  minVersion: 0,
  maxVersion: 2,
  finalizedAt: () => 2,
  whyItStays: "clients that support only an older version are still served",
};

/** The feature level itself, in the role that `metadata.version` has in Kafka. */
export const LEVEL_FEATURE: KafkaFeature = {
  name: "chronik.feature.level",
  minVersion: LEVELS.oldest,
  maxVersion: FEATURE_LEVEL,
  finalizedAt: (featureLevel) => featureLevel,
  whyItStays: "the nodes may already have written data that older versions cannot read",
};

/**
 * The Kafka features that Chronik supports. Others are omitted because clients and tools would rely on them:
 * `metadata.version` and `kraft.version` describe Kafka's own records, and `streams.version` announces a protocol that
 * is not implemented.
 */
export const KAFKA_FEATURES: readonly KafkaFeature[] = [
  LEVEL_FEATURE,
  {
    name: "eligible.leader.replicas.version",
    minVersion: 0,
    maxVersion: 1,
    finalizedAt: () => 1,
    whyItStays: "without it, partitions would stay offline although a complete replica is available",
  },
  {
    name: "group.version",
    minVersion: 0,
    maxVersion: 1,
    finalizedAt: () => 1,
    whyItStays: "groups that use the classic protocol are still served",
  },
  {
    name: "share.version",
    minVersion: 0,
    maxVersion: 2,
    finalizedAt: () => 2,
    whyItStays: "share groups cost nothing until a client uses one, and ACLs can restrict them",
  },
  TRANSACTION_VERSION,
];
