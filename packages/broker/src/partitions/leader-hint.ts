import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage, PartitionImage } from "../metadata/index.ts";
import { brokerOn } from "../metadata/index.ts";

/** Collects the current-leader hints of one response (KIP-951), so that each node's endpoint is listed once. */
export class LeaderHints {
  readonly #image: MetadataImage;
  readonly #listener: string;
  readonly #nodes = new Set<NodeId>();

  constructor(image: MetadataImage, listener: string) {
    this.#image = image;
    this.#listener = listener;
  }

  /** Returns the hint for a partition's response. */
  hint(partition: PartitionImage): { leaderId: number; leaderEpoch: number } {
    if (this.#image.nodes.has(partition.leader)) this.#nodes.add(partition.leader);
    return { leaderId: partition.leader, leaderEpoch: partition.leaderEpoch };
  }

  /** The endpoints of all hinted leaders. */
  endpoints(): { nodeId: number; host: string; port: number; rack: string | null }[] {
    return [...this.#nodes].flatMap((nodeId) => {
      const broker = brokerOn(this.#image, this.#listener, nodeId);
      return broker === undefined ? [] : [broker];
    });
  }
}
