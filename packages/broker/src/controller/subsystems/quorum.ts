import { membersOf } from "@chronik/raft-core";
import type { Wal } from "@chronik/wal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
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
}

/** The members of the metadata quorum, their addresses, and the comparison of their clocks. */
export function quorumSubsystem(node: NodeContext, inputs: QuorumInputs): QuorumSubsystem {
  const { ports, options } = node;
  const { connections, clock, onOutdated } = inputs;
  const { metadata, loop, bootstrapsLater } = inputs.log;
  const { memory, raftLog, wal } = inputs.storage;
  const { starts: directoryStarts } = memory;
  ports.network.setDirectoryStarts?.(directoryStarts);
  const quorum = new Quorum({
    options,
    ports,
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
    timers: ports.timers,
  });
  return {
    quorum,
    clocks,
    peerHandlers: quorum.peerHandlers,
    whileOpen(lifetime) {
      lifetime.onEnd(() => quorum.stop());
      lifetime.onEnd(() => clocks.stop());
    },
    whileRegistered(lifetime) {
      if (options.peering.autoJoin) lifetime.keep(quorum.autoJoin);
    },
  };
}

export function reportRemoval({ onFailure }: NodeContext): void {
  const message = "this node was removed from the cluster; to join again it needs an empty data directory";
  onFailure("removed", new Error(message));
}
