import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { PartitionMap } from "@chronik/wal/internal";
import { type MetadataImage, NO_LEADER } from "../../metadata/index.ts";
import type { Address, PeerNetwork } from "../../ports.ts";
import { type LogOffsets, requestHighWatermarks } from "./high-watermark-requests.ts";

/** Maximum number of partitions that fit in one response. */
const PARTITIONS_PER_REQUEST = 50_000;
/** A partition is dropped after this many polls without being read. */
const IDLE_POLLS_MAX = 3;

/** What is needed to reach the other nodes. */
export interface OtherNodes {
  readonly image: MetadataImage;
  /** Returns undefined if the address is unknown. */
  readonly addressOf: (node: NodeId) => Address | undefined;
  readonly network: Pick<PeerNetwork, "ask">;
}

interface Wanted extends PartitionKey {
  /** Undefined if the leader did not return it in the last poll. */
  offsets: LogOffsets | undefined;
  asksLeft: number;
}

/**
 * Caches the offsets of partitions without a local replica. Each poll asks the leaders for the partitions that
 * were recently read.
 */
export class RemotePartitions {
  readonly #wanted = new PartitionMap<Wanted>();

  offsets(topicId: string, partition: number): LogOffsets | undefined {
    const key = { topicId, partition };
    const known = this.#wanted.get(key);
    if (known === undefined) this.#wanted.set(key, { ...key, offsets: undefined, asksLeft: IDLE_POLLS_MAX });
    else known.asksLeft = IDLE_POLLS_MAX;
    return known?.offsets;
  }

  /** Polls the leaders. Calls `done` when all requests have completed, unless the node has stopped. */
  ask({ image, addressOf, network }: OtherNodes, done: () => void): void {
    const requests = [...this.#byLeader(image)].flatMap(([leader, wanted]) => {
      const address = addressOf(leader);
      return address === undefined ? [] : [{ address, wanted }];
    });
    let open = requests.length;
    if (open === 0) return done();
    for (const { address, wanted } of requests) {
      requestHighWatermarks(network, address, wanted, (found) => {
        for (const one of wanted) one.offsets = undefined;
        for (const [key, offsets] of found) {
          const one = this.#wanted.get(key);
          if (one !== undefined) one.offsets = offsets;
        }
        if (--open === 0) done();
      });
    }
  }

  #byLeader({ topics }: MetadataImage): ReadonlyMap<NodeId, readonly Wanted[]> {
    const byLeader = new Map<NodeId, Wanted[]>();
    for (const wanted of this.#wanted.list()) {
      if (wanted.asksLeft-- === 0) {
        this.#wanted.delete(wanted);
        continue;
      }
      const leader = topics.get(wanted.topicId)?.partitions[wanted.partition]?.leader ?? NO_LEADER;
      const others = byLeader.get(leader);
      if (leader === NO_LEADER) wanted.offsets = undefined;
      else if (others === undefined) byLeader.set(leader, [wanted]);
      else if (others.length < PARTITIONS_PER_REQUEST) others.push(wanted);
    }
    return byLeader;
  }
}
