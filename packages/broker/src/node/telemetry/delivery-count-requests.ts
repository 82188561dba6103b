/** The peer request with which a node collects a share group's delivery counts from the partition leaders. */

import { array, int32, int64, string } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type PeerHandler, peerHandler, peerMessage, peerRequest } from "../../peers/index.ts";
import type { ShareDeliveryView } from "../../share/index.ts";
import { askPeers } from "./ask-peers.ts";
import type { OtherNodes } from "./remote-partitions.ts";

/** Numbers of records of one share partition, as counted by its current leader. */
export interface DeliveryCounts {
  readonly topic: string;
  readonly partition: number;
  readonly inFlight: number;
  readonly redelivered: number;
  readonly deadLettered: number;
}

export interface GroupDeliveryCounts {
  /** Omits the partitions that the group has not used recently. */
  readonly partitions: readonly DeliveryCounts[];
  /** The unfenced nodes that did not respond. */
  readonly missingNodes: readonly NodeId[];
}

const DELIVERY_COUNTS = peerRequest(
  "deliveryCounts",
  peerMessage("DeliveryCountsRequest", { groupId: string() }),
  peerMessage("DeliveryCountsResponse", {
    partitions: array({
      of: { topic: string(), partition: int32(), inFlight: int64(), redelivered: int64(), deadLettered: int64() },
    }),
  }),
);

/** Adds the counts of the other nodes to this node's. Calls `done` unless the node has stopped. */
export function requestDeliveryCounts(
  groupId: string,
  { self, view, others }: { readonly self: NodeId; readonly view: ShareDeliveryView; readonly others: OtherNodes },
  done: (counts: GroupDeliveryCounts) => void,
): void {
  askPeers(self, others, DELIVERY_COUNTS, { groupId }, (responses) =>
    done({
      partitions: [...countsIn(view, groupId), ...[...responses.values()].flatMap((each) => each?.partitions ?? [])],
      missingNodes: [...responses.keys()].filter((node) => responses.get(node) === null).sort((a, b) => a - b),
    }),
  );
}

/** @param viewOf Returns undefined before the storage is open. A request then gets no response. */
export function deliveryCountsHandler(viewOf: () => ShareDeliveryView | undefined): PeerHandler {
  return peerHandler(DELIVERY_COUNTS, {
    handle: ({ groupId }, respond) => {
      const view = viewOf();
      if (view !== undefined) respond({ partitions: countsIn(view, groupId) });
    },
  });
}

function countsIn(view: ShareDeliveryView, groupId: string): DeliveryCounts[] {
  return [...view.partitions()]
    .filter(({ key }) => key.groupId === groupId)
    .map(({ key: { partition }, topic, inFlightCount, counters: { redelivered, deadLettered } }) => {
      return { topic, partition, inFlight: inFlightCount, redelivered, deadLettered };
    });
}
