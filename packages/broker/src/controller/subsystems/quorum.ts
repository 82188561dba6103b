import { membersOf } from "@chronik/raft-core";
import type { Wal } from "@chronik/wal";
import { Scope } from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import { joinAsVoter } from "../quorum/auto-join.ts";
import { directoriesIn } from "../quorum/directory-of.ts";
import type { PeerConnections } from "../quorum/peer-connections.ts";
import { Quorum } from "../quorum/quorum.ts";
import type { NodeMemory } from "../raft/node-memory.ts";
import { formsMajority } from "../stop/stop-impact.ts";
import { ClockExchange } from "../time/clock-exchange.ts";
import type { ClusterClock } from "../time/cluster-clock.ts";
import type { MetadataLogSubsystem } from "./metadata-log.ts";

interface QuorumInputs {
  readonly log: MetadataLogSubsystem;
  readonly storage: { readonly memory: NodeMemory; readonly raftLog: DurableRaftLog; readonly wal: Wal };
  readonly connections: PeerConnections;
  readonly clock: ClusterClock;
  /** Called when the cluster knows a newer state of the data directory. */
  readonly onOutdated: () => void;
}

export interface QuorumSubsystem extends Subsystem {
  readonly quorum: Quorum;
  readonly clocks: ClockExchange;
  /** Begins to contact the other nodes. Called once Raft has started. */
  start(): void;
}

/** The members of the metadata quorum, their addresses, and the comparison of their clocks. */
export function quorumSubsystem(node: NodeContext, inputs: QuorumInputs): QuorumSubsystem {
  const { ports, options } = node;
  const { connections, clock, onOutdated } = inputs;
  const { metadata, loop, bootstrapsLater } = inputs.log;
  const { memory, raftLog, wal } = inputs.storage;
  const { starts: directoryStarts } = memory;
  ports.network.setDirectoryStarts?.(directoryStarts);
  const scope = new Scope(ports.timers);
  const quorum = new Quorum({
    options,
    ports,
    scope,
    connections,
    metadata,
    loop,
    bootstrapsLater,
    directoryStarts,
    onRemoved: () => reportRemoval(node),
    // An empty log cannot have lost anything.
    hasCrashed: wal.shutdownMarker === null && raftLog.lastIndex() > 0,
    logged: directoriesIn(raftLog),
    logEnd: () => {
      const lastIndex = raftLog.lastIndex();
      return { lastTerm: raftLog.term(lastIndex) ?? 0, lastIndex };
    },
    onOutdated,
  });
  loop.onConfiguration((configuration) => quorum.configured(configuration));
  const others = () => membersOf(quorum.configuration).filter((member) => member !== options.nodeId);
  const clocks = new ClockExchange({
    clock,
    others,
    isVoterMajority: (nodes) => formsMajority(quorum.configuration.voters, options.nodeId, (id) => nodes.includes(id)),
    addressOf: (id) => quorum.addressOf(id),
    network: ports.network,
  });
  return {
    quorum,
    clocks,
    peerHandlers: quorum.peerHandlers,
    start() {
      quorum.start();
      scope.run(clocks.run());
    },
    whileOpen: (lifetime) => lifetime.onEnd(() => scope.close()),
    whileRegistered(lifetime) {
      const { nodeId, directoryId, peering } = options;
      const isVoter = () => quorum.isVoter(nodeId);
      if (peering.autoJoin) lifetime.run(joinAsVoter({ nodeId, directoryId, metadata, isVoter }));
    },
  };
}

export function reportRemoval({ onFailure }: NodeContext): void {
  const message = "this node was removed from the cluster; to join again it needs an empty data directory";
  onFailure("removed", new Error(message));
}
