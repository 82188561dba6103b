/** The peer request with which a node collects a share group's delivery counts from the partition leaders. */
import { array, Codec, int32, int64, string } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { asPeerRequest, decoded, KINDS } from "../../controller/index.ts";
import { LEVELS } from "../../metadata/index.ts";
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

const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;

const requestCodec = new Codec({ name: "DeliveryCountsRequest", ...ONLY, fields: { groupId: string() } });

const responseCodec = new Codec({
  name: "DeliveryCountsResponse",
  ...ONLY,
  fields: {
    partitions: array({
      of: { topic: string(), partition: int32(), inFlight: int64(), redelivered: int64(), deadLettered: int64() },
    }),
  },
});

/** Adds the counts of the other nodes to this node's. Calls `done` unless the node has stopped. */
export function requestDeliveryCounts(
  groupId: string,
  { self, view, others }: { readonly self: NodeId; readonly view: ShareDeliveryView; readonly others: OtherNodes },
  done: (counts: GroupDeliveryCounts) => void,
): void {
  const bytes = asPeerRequest(KINDS.deliveryCounts, requestCodec.encode({ groupId }, VERSION));
  const decode = (response: Uint8Array) => responseCodec.decode(response, VERSION).partitions;
  askPeers(self, others, { bytes, level: LEVELS.shareGroups, decode }, (responses) =>
    done({
      partitions: [...countsIn(view, groupId), ...[...responses.values()].flatMap((each) => each ?? [])],
      missingNodes: [...responses.keys()].filter((node) => responses.get(node) === null).sort((a, b) => a - b),
    }),
  );
}

/** Handles the request, or returns false if it is of another kind. A malformed request gets no response. */
export function handleDeliveryCountsRequest(
  bytes: Uint8Array,
  respond: (bytes: Uint8Array) => void,
  view: ShareDeliveryView,
): boolean {
  if (bytes[0] !== KINDS.deliveryCounts) return false;
  const groupId = decoded(() => requestCodec.decode(bytes, VERSION, 1).groupId);
  if (groupId !== undefined) respond(responseCodec.encode({ partitions: countsIn(view, groupId) }, VERSION));
  return true;
}

function countsIn(view: ShareDeliveryView, groupId: string): DeliveryCounts[] {
  return [...view.partitions()]
    .filter(({ key }) => key.groupId === groupId)
    .map(({ key: { partition }, topic, inFlightCount, counters: { redelivered, deadLettered } }) => {
      return { topic, partition, inFlight: inFlightCount, redelivered, deadLettered };
    });
}
