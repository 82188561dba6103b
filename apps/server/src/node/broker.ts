import type { BrokerNode, BrokerNodeInit } from "@chronik/broker";

/** What this process needs of the broker: {@link BrokerNode} is one; tests have simpler ones. */
export type Broker = Pick<
  BrokerNode,
  | "recover"
  | "standing"
  | "startRaft"
  | "onRaftMessage"
  | "onReplicationMessage"
  | "onReplicationWritable"
  | "onPeerConnection"
  | "onQuestion"
  | "whenLeaderKnown"
  | "register"
  | "accept"
  | "shutdown"
  | "checkpoint"
  | "campaign"
  | "diskFull"
  | "status"
> &
  Partial<Pick<BrokerNode, "connectionRate" | "credentialVersion" | "fullNodes" | "metrics" | "stats">>;

export type BrokerFactory = (init: BrokerNodeInit) => Broker;
