import type { TopicImage } from "../../metadata/index.ts";

/** The sequence that follows a producer's last acknowledged batch. */
export interface NextSequence {
  readonly producerEpoch: number;
  readonly nextSequence: number;
}

/** A producer and a partition of a topic that reuses a deleted topic's name. */
export interface ProducerOfTopic {
  /** The id of the current topic. */
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly producerId: number;
}

/** Looks up, for other nodes, the producers that wrote to deleted topics. */
export interface FormerProducerLookup {
  /** Returns null for an unknown producer, and undefined if this node has not yet seen the topic being recreated. */
  lookUp(
    producer: ProducerOfTopic,
    topics: { get(topicId: string): TopicImage | undefined },
  ): NextSequence | null | undefined;
}
