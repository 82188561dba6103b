/** The risks that follow from the topics' own settings. All topics with the same risk share one note. */
import { MIN_ISR, ownTopicConfig, UNCLEAN_ELECTIONS } from "../config/index.ts";
import { command, type Finding, topicArgument } from "../finding.ts";
import {
  isStrict,
  type MetadataImage,
  type PartitionImage,
  REPLICATION_FACTOR_STANDARD,
  type TopicImage,
  targetReplicas,
} from "../metadata/index.ts";
import { type ConfiguredDurability, checkStateMinIsr, checkUncleanElections } from "./durability-rules.ts";
import { EFFECTS, MIN_ISR_SAFE, type Risk } from "./setting-risks.ts";

/** Maximum number of topics that a note names. */
const NAMED_MAX = 3;

interface TopicRule {
  readonly kind: keyof typeof EFFECTS;
  /** What the topics have. */
  readonly setting: string;
  /** Leaves out the topics that `durability-rules.ts` reports for the same reason. */
  applies(topic: TopicImage, image: MetadataImage, configured: ConfiguredDurability): boolean;
  fix(topic: string): Finding["commands"][number];
}

const RULES: readonly TopicRule[] = [
  {
    kind: "unsafeReplication",
    setting: "only 2 replicas",
    applies: ({ partitions }) => partitions.some((partition) => finalReplicaCount(partition) === 2),
    fix: (topic) =>
      command("topics", "alter", "--replication-factor", REPLICATION_FACTOR_STANDARD, ...topicArgument(topic)),
  },
  {
    kind: "unsafeMinIsr",
    setting: `${MIN_ISR}=1`,
    applies: (topic, _image, configured) =>
      (ownTopicConfig(MIN_ISR, topic.configs) ?? MIN_ISR_SAFE) < MIN_ISR_SAFE &&
      topic.partitions.some((partition) => finalReplicaCount(partition) > 1) &&
      checkStateMinIsr(topic, configured) === null,
    fix: (topic) => command("configs", "set", "--topic", topic, `${MIN_ISR}=${MIN_ISR_SAFE}`),
  },
  {
    kind: "unsafeElections",
    setting: `${UNCLEAN_ELECTIONS}=true`,
    applies: (topic, image, configured) =>
      ownTopicConfig(UNCLEAN_ELECTIONS, topic.configs) === true &&
      checkUncleanElections(topic, image, configured) === null,
    fix: (topic) => command("configs", "set", "--topic", topic, `${UNCLEAN_ELECTIONS}=false`),
  },
  {
    kind: "unsafeFlush",
    setting: "flush.messages above 1",
    applies: ({ configs }) => !isStrict(ownTopicConfig("flush.messages", configs) ?? 1),
    fix: (topic) => command("configs", "delete", "--topic", topic, "flush.messages"),
  },
];

export class TopicRisks {
  readonly #image: MetadataImage;
  readonly #configured: ConfiguredDurability;
  readonly #mayDescribe: (topic: string) => boolean;
  readonly #found = RULES.map((rule) => ({ rule, count: 0, named: [] as string[] }));

  constructor(image: MetadataImage, configured: ConfiguredDurability, mayDescribe: (topic: string) => boolean) {
    this.#image = image;
    this.#configured = configured;
    this.#mayDescribe = mayDescribe;
  }

  add(topic: TopicImage): void {
    for (const found of this.#found) {
      if (!found.rule.applies(topic, this.#image, this.#configured)) continue;
      found.count++;
      if (found.named.length < NAMED_MAX && this.#mayDescribe(topic.name)) found.named.push(topic.name);
    }
  }

  *risks(): Iterable<Risk> {
    for (const { rule, count, named } of this.#found) {
      if (count === 0) continue;
      const { kind, setting, fix } = rule;
      const names = named.toSorted();
      const message = `${count === 1 ? "1 topic has" : `${count} topics have`} ${setting}, ${EFFECTS[kind]}`;
      if (names.length === 0) {
        yield { kind, message, advice: "repeat the check as a user with the Describe permission on all topics" };
        continue;
      }
      const hasMore = count > names.length;
      yield {
        kind,
        message: `${message}: ${names.join(", ")}${hasMore ? ", …" : ""}`,
        advice: hasMore ? "change these, and check again for the others" : "change it",
        commands: names.map(fix),
      };
    }
  }
}

/** The number of replicas once the partition has been moved, and has grown to its replication factor. */
function finalReplicaCount(partition: PartitionImage): number {
  return Math.max(targetReplicas(partition).length, partition.replicasWanted ?? 0);
}
