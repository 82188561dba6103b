import { errorCodes } from "@chronik/kafka-protocol";
import { type MetadataImage, topicNamed } from "../../metadata/index.ts";
import type { AddPartitions, AddPartitionsRequest, TopicPartition } from "../../partitions/index.ts";

/**
 * Filters out unknown partitions before calling the local coordinators. A coordinator adds all partitions or none, and
 * one call may merge several client requests.
 *
 * A topic that this node does not know yet would also be treated as deleted when the transaction ends: its marker would
 * never be written, and consumers would wait forever.
 */
export class KnownPartitions implements AddPartitions {
  readonly #image: () => MetadataImage;
  readonly #coordinators: AddPartitions;

  constructor(image: () => MetadataImage, coordinators: AddPartitions) {
    this.#image = image;
    this.#coordinators = coordinators;
  }

  addPartitions(request: AddPartitionsRequest, done: (errors: readonly number[]) => void): void {
    const isKnown = request.partitions.map((at) => this.#isKnown(at));
    if (!isKnown.includes(false)) return this.#coordinators.addPartitions(request, done);
    const partitions = request.partitions.filter((_, index) => isKnown[index]);
    const respond = (errors: readonly number[]) => {
      let next = 0;
      done(isKnown.map((known) => (known ? errors[next++]! : errorCodes.UNKNOWN_TOPIC_OR_PARTITION)));
    };
    if (partitions.length === 0) respond([]);
    else this.#coordinators.addPartitions({ ...request, partitions }, respond);
  }

  #isKnown({ topic, partition }: TopicPartition): boolean {
    return topicNamed(this.#image(), topic)?.partitions[partition] !== undefined;
  }
}
