import type { MetadataImage } from "@chronik/broker/internal";
import { demand, type Invariants } from "../../invariants/index.ts";

type Replicas = Invariants["replicas"];

/**
 * What was committed just before and just after a cut. Every point is compared with it, because only a few are restored.
 */
export class CutBounds {
  readonly #replicas: Replicas;
  readonly #partitions: { readonly topicId: string; readonly partition: number; least: number; most: number }[];

  constructor(replicas: Replicas, { topics }: MetadataImage) {
    this.#replicas = replicas;
    this.#partitions = [...topics.values()].flatMap(({ topicId, partitions }) =>
      partitions.map(({ partition }) => {
        const least = replicas.committedEndOffset({ topicId, partition });
        return { topicId, partition, least, most: Number.POSITIVE_INFINITY };
      }),
    );
  }

  /** Call this once all nodes have paused. */
  close(): void {
    for (const each of this.#partitions) each.most = this.#replicas.everCommittedEndOffset(each);
  }

  /** @param text The point's object: a checksum, a header, and a line for each partition that has had records. */
  check(text: string, { topics }: MetadataImage): void {
    const [, header, ...lines] = text.split("\n");
    const isComplete = JSON.parse(header!).gaps.length === 0;
    for (const each of this.#partitions.filter(({ topicId }) => topics.has(topicId))) {
      const key = `${each.topicId}/${each.partition} `;
      const line = lines.find((other) => other.startsWith(key));
      const endOffset: number = line === undefined ? 0 : JSON.parse(line.slice(key.length)).endOffset;
      const detail = () => `${topics.get(each.topicId)!.name} ends at ${endOffset}: ${JSON.stringify(each)}`;
      demand(endOffset <= each.most, "a restore point has uncommitted records", detail);
      const isCovered = endOffset >= each.least || this.#replicas.isDiscarded(each, each.least - 1);
      demand(isCovered || !isComplete, "a complete restore point lacks committed records", detail);
    }
  }
}
