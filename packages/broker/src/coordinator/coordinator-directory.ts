import { errorCodes } from "@chronik/kafka-protocol";
import type { TopicCreator } from "../metadata/index.ts";
import { brokerOn, isInternalTopic, type MetadataImage, type TopicImage, topicNamed } from "../metadata/index.ts";
import type { Logger } from "../ports.ts";
import { partitionOfKey } from "./partition-of-key.ts";
import type { CoordinatorDirectory, CoordinatorEndpoint } from "./ports.ts";

const CREATE_TIMEOUT_MS = 5000;

/** Finds coordinators in the metadata image, so all nodes agree on the result. */
export class ImageCoordinatorDirectory implements CoordinatorDirectory {
  readonly #topicName: string;
  readonly #image: () => MetadataImage;
  readonly #topics: TopicCreator;
  readonly #logger: Logger;

  /** `topic` is the internal topic whose partition leaders are the coordinators. */
  constructor(options: { topic: string; image: () => MetadataImage; topics: TopicCreator; logger: Logger }) {
    this.#topicName = options.topic;
    this.#image = options.image;
    this.#topics = options.topics;
    this.#logger = options.logger;
  }

  coordinator(key: string, listener: string): CoordinatorEndpoint | number {
    const topic = this.#topic();
    if (topic === undefined) return errorCodes.COORDINATOR_NOT_AVAILABLE;
    const { leader } = topic.partitions[partitionOfKey(key, topic.partitions.length)]!;
    return brokerOn(this.#image(), listener, leader) ?? errorCodes.COORDINATOR_NOT_AVAILABLE;
  }

  ensureInternalTopic(): void {
    if (this.#topic() !== undefined) return;
    this.#topics.autoCreate(this.#topicName, CREATE_TIMEOUT_MS, ({ error, message }) => {
      if (error === errorCodes.NONE) return;
      this.#logger.warn(`${this.#topicName} could not be created; the next FindCoordinator request retries`, {
        error,
        reason: message,
      });
    });
  }

  partitionCount(): number {
    return this.#topic()?.partitions.length ?? 0;
  }

  /** A client-created topic with this name does not count. */
  #topic(): TopicImage | undefined {
    const topic = topicNamed(this.#image(), this.#topicName);
    return topic !== undefined && isInternalTopic(topic) ? topic : undefined;
  }
}
