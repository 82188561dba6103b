import type { BrokerNode, BrokerNodeInit } from "@chronik/broker";

/** The part of {@link BrokerNode} that the process uses. Tests substitute simpler implementations. */
export type Broker = Pick<
  BrokerNode,
  | "recover"
  | "standing"
  | "startRaft"
  | "onRaftMessage"
  | "onReplicationMessage"
  | "onReplicationWritable"
  | "onPeerConnection"
  | "onPeerRequest"
  | "whenLeaderKnown"
  | "register"
  | "accept"
  | "shutdown"
  | "checkpoint"
  | "campaign"
  | "diskFull"
  | "status"
> &
  Partial<
    Pick<BrokerNode, "connectionRate" | "credentialVersion" | "fullNodes" | "hasHostAcls" | "metrics" | "stats">
  > &
  Partial<Pick<BrokerNode, "allowsSubject" | "credentials" | "schemaLog">>;

export type BrokerFactory = (init: BrokerNodeInit) => Broker;
