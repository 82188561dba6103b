/** Keeps what made the Kafka cluster survive a failure: its size, and the minimum ISR of its topics. */
import { AWAIT_REPLICAS, EXPECTED_SIZE, SAFE_VOTER_COUNT } from "@chronik/broker/internal";
import type { AdoptedMetadata } from "@chronik/broker/recovery";
import { counted } from "@chronik/common";
import { SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from "../source/coordinator-logs.ts";
import type { KafkaSource, SourceTopic } from "../source/kafka-source.ts";
import { listed } from "../text.ts";
import { dynamicDefault, type SuppliedConfigs } from "./topic-configs.ts";

export const MIN_ISR = "min.insync.replicas";
/** Kafka's default of `transaction.state.log.min.isr` and `share.coordinator.state.topic.min.isr`. */
const COORDINATOR_MIN_ISR = "2";

/**
 * Returns the `min.insync.replicas` that a topic had in Kafka, or undefined if it is unknown. `isImported` means that
 * it is the cluster-wide dynamic default, which applies without a setting on the topic.
 */
export function findMinIsr(
  { name, replicationFactor }: Pick<SourceTopic, "name" | "replicationFactor">,
  { metadata }: Pick<KafkaSource, "metadata">,
  supplied: SuppliedConfigs,
): { readonly value: string; readonly isImported: boolean } | undefined {
  const described = supplied.described.get(name);
  const own = (metadata?.configsOf("topic", name) ?? described?.overrides)?.get(MIN_ISR);
  if (own !== undefined) return { value: own, isImported: false };
  const dynamic = dynamicDefault(MIN_ISR, metadata);
  if (dynamic?.value !== undefined) return { value: dynamic.value, isImported: true };
  // Kafka creates these topics with a setting of their own, which ZooKeeper keeps out of reach. With one replica, it
  // cannot have been the default, because Kafka would have rejected every write.
  const isCoordinators =
    metadata === null && replicationFactor > 1 && [TRANSACTIONS_TOPIC, SHARE_STATE_TOPIC].includes(name);
  const value =
    described?.inherited.get(MIN_ISR) ??
    // A dynamic value on one broker has overridden the file.
    (dynamic === null ? supplied.brokerDefaults.get(MIN_ISR) : undefined) ??
    (isCoordinators ? COORDINATOR_MIN_ISR : undefined);
  return value === undefined ? undefined : { value, isImported: false };
}

/** Records how many nodes the cluster needs to be as safe as Kafka was. Returns notes for the operator. */
export function adoptSize(source: KafkaSource, metadata: AdoptedMetadata, supplied: SuppliedConfigs): string[] {
  const { topics, brokerCount } = source;
  const notes: string[] = [];
  if (source.metadata === null && topics.some(({ name }) => !supplied.described.get(name)?.replicationFactor)) {
    notes.push(
      `replication factors are the number of copies in the directories of ${counted(brokerCount, "broker")}; ` +
        "if the cluster had more brokers, pass their directories too",
    );
  }
  const size = topics.reduce(
    (most, each) => Math.max(most, each.replicationFactor),
    Math.min(brokerCount, SAFE_VOTER_COUNT),
  );
  if (size <= 1) return notes;
  for (const [name, value] of Object.entries({ [EXPECTED_SIZE]: String(size), [AWAIT_REPLICAS]: "true" })) {
    const rejection = metadata.setNodeConfig("all", name, value);
    if (rejection !== null) throw new Error(`cannot set ${name}: ${rejection}`);
  }
  const voters = size >= SAFE_VOTER_COUNT ? " and the metadata quorum gets three voters" : "";
  notes.push(
    `the cluster starts with one node, one voter and one replica of each partition. Add ${counted(size - 1, "node")}: ` +
      `topics then regain their replication factor${voters}. Until then, chronik status reports it as unhealthy`,
    `a partition rejects writes with acks=all until it has ${MIN_ISR} replicas again; to stay with one node, run ` +
      `chronik configs set --cluster ${EXPECTED_SIZE}=1`,
  );
  const unknown = topics.filter((each) => each.replicationFactor > 1 && !findMinIsr(each, source, supplied));
  if (unknown.length > 0) {
    notes.push(
      `${MIN_ISR} is unknown for ${listed(unknown.map(({ name }) => name))}, so the nodes' default applies; import ` +
        "with --topic-configs to keep Kafka's value",
    );
  }
  return notes;
}
