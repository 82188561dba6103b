import {
  deletedTopicsByName,
  isRestoringGroups,
  type MetadataImage,
  type PartitionImage,
  type TopicId,
  type TopicImage,
  topicNamed,
} from "../metadata/index.ts";

/** The group coordinator's view of the topics in the metadata image. */
export interface TopicNames {
  /** Returns undefined for an unknown topic. */
  partitionCount(topic: string): number | undefined;
  nameOf(topicId: TopicId): string | undefined;
  idOf(topic: string): TopicId | undefined;
  all(): Iterable<[name: string, topicId: TopicId]>;
  /** Returns where a partition has lost committed records. Default: nowhere. */
  lossesOf?(topic: string, partition: number): Pick<PartitionImage, "losses" | "restoreGaps"> | undefined;
  /** Returns the deleted topics that wait for the backup by name, oldest first. Default: none. */
  deleted?(): ReadonlyMap<string, readonly TopicImage[]>;
  /** Whether the topic is being restored together with the progress of its groups. Default: false. */
  isRestoring?(topic: string): boolean;
  /** Whether the topic is a read-only mirror. Default: false. */
  isMirror?(topic: string): boolean;
  /** Changes when topics are created or deleted. */
  readonly version: unknown;
}

export class ImageTopicNames implements TopicNames {
  readonly #image: () => MetadataImage;

  constructor(image: () => MetadataImage) {
    this.#image = image;
  }

  partitionCount(topic: string): number | undefined {
    return topicNamed(this.#image(), topic)?.partitions.length;
  }

  nameOf(topicId: TopicId): string | undefined {
    return this.#image().topics.get(topicId)?.name;
  }

  idOf(topic: string): TopicId | undefined {
    return this.#image().topicIdByName.get(topic);
  }

  all(): Iterable<[name: string, topicId: TopicId]> {
    return this.#image().topicIdByName.entries();
  }

  lossesOf(topic: string, partition: number): Pick<PartitionImage, "losses" | "restoreGaps"> | undefined {
    return topicNamed(this.#image(), topic)?.partitions[partition];
  }

  deleted(): ReadonlyMap<string, readonly TopicImage[]> {
    return deletedTopicsByName(this.#image());
  }

  isRestoring(topic: string): boolean {
    return isRestoringGroups(topicNamed(this.#image(), topic));
  }

  isMirror(topic: string): boolean {
    return topicNamed(this.#image(), topic)?.mirror !== undefined;
  }

  get version(): unknown {
    return this.#image().topicIdByName;
  }
}
