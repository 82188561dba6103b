import { Scope } from "@chronik/wal/internal";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import { nodeTicker } from "../duties/ticker.ts";
import type { PeerConnections } from "../quorum/peer-connections.ts";
import type { Quorum } from "../quorum/quorum.ts";
import { LeaderWatch } from "../raft/leader-watch.ts";
import type { RaftTicker } from "../raft/raft-ticker.ts";
import type { ControllerSubsystem } from "./controller.ts";
import type { MetadataLogSubsystem } from "./metadata-log.ts";

interface ElectionInputs {
  readonly log: MetadataLogSubsystem;
  readonly quorum: Quorum;
  readonly controller: ControllerSubsystem;
  readonly connections: PeerConnections;
}

export interface ElectionSubsystem extends Subsystem {
  readonly ticker: RaftTicker;
  readonly leaderWatch: LeaderWatch;
}

/**
 * Detects failed nodes: it ticks Raft and the controller, and starts an election when the leader's connection breaks.
 */
export function electionSubsystem({ ports, options }: NodeContext, inputs: ElectionInputs): ElectionSubsystem {
  const { quorum, connections } = inputs;
  const { metadata, loop } = inputs.log;
  const { controller, placement } = inputs.controller;
  const ticker = nodeTicker({ self: options.nodeId, ports, loop, controller, placement, metadata, quorum });
  loop.timed = (input) => ticker.input(input);
  loop.onConfiguration(() => ticker.wake());
  const scope = new Scope(ports.timers);
  const leaderWatch = new LeaderWatch({
    scope,
    random: ports.random,
    isConnected: (node) => connections.isConnected(node),
    leader: () => loop.basicStatus().leader,
    forgetLeader: () => loop.forgetLeader(),
    campaign: () => loop.campaign(),
  });
  return {
    ticker,
    leaderWatch,
    whileOpen(lifetime) {
      lifetime.onEnd(() => ticker.stop());
      lifetime.onEnd(() => scope.close());
    },
  };
}
