import type { Leadership, NodeId } from "@chronik/raft-core";
import { InvariantError } from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import { listenerSettings } from "../../config/index.ts";
import { ChangeLog, isSameConfigs, METADATA_RULES, MetadataLog } from "../../metadata/index.ts";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import { ProposalGatherer } from "../raft/proposal-gatherer.ts";
import { RaftGroup } from "../raft/raft-group.ts";
import { TICK_MS } from "../raft/raft-ticker.ts";
import type { DiskMonitor } from "../stall/disk-monitor.ts";

const ELECTION_TIMEOUT_MS = 1000;
/** By default, a follower can miss three heartbeats without starting an election. */
const HEARTBEAT_TICKS = 3;
/** Bounds what a receiver allocates for a snapshot's declared size. 20,000 partitions take a few megabytes. */
const SNAPSHOT_BYTES_MAX = 64 * 1024 * 1024;

interface MetadataLogInputs {
  readonly raftLog: DurableRaftLog;
  readonly diskMonitor: Pick<DiskMonitor, "blocksMetadata">;
  /** Number of entries between two snapshots. */
  readonly snapshotEntries: number;
  readonly onLeadership: (leadership: Leadership) => void;
}

export interface MetadataLogSubsystem extends Subsystem {
  readonly metadata: MetadataLog;
  readonly loop: RaftGroup;
  readonly proposals: ProposalGatherer;
  readonly changeLog: ChangeLog;
  /** Whether the log is empty, and the node must look for an existing cluster before it creates one. */
  readonly bootstrapsLater: boolean;
}

/** The Raft group, the metadata image that it produces, and the settings that follow from the image. */
export function metadataLogSubsystem(node: NodeContext, inputs: MetadataLogInputs): MetadataLogSubsystem {
  const { ports, options, config } = node;
  const { nodeId, incarnation } = options;
  const proposals = new ProposalGatherer(ports.timers);
  const metadata = new MetadataLog({
    nodeId,
    incarnation,
    sink: proposals,
    timers: ports.timers,
    rules: METADATA_RULES,
  });
  const { size: voterCount } = options.peering.voters;
  const { bootstrapPolicy, mayHaveUnlistedPeers, clusterEvidence } = options;
  const isAtOnce = bootstrapPolicy !== "never" && !mayHaveUnlistedPeers && clusterEvidence === undefined;
  const mustCheck = voterCount > 1 || (voterCount === 1 && !isAtOnce);
  const bootstrapsLater = inputs.raftLog.lastIndex() === 0 && mustCheck;
  const loop = makeLoop(node, inputs, bootstrapsLater ? [] : options.voters, metadata);
  proposals.connect(loop);
  const changeLog = new ChangeLog({ ...options, ...ports, isController: () => loop.basicStatus().role === "leader" });
  return {
    metadata,
    loop,
    proposals,
    changeLog,
    bootstrapsLater,
    onMetadata({ after }) {
      const before = config.dynamic.node;
      config.imageChanged(after);
      if (!isSameConfigs(before, config.dynamic.node))
        ports.listenerSettings?.use(listenerSettings(config.dynamic.node));
    },
    whileOpen(lifetime) {
      lifetime.keep(metadata, changeLog);
      lifetime.onEnd(() => loop.stop());
    },
  };
}

function makeLoop(
  { ports, options, onFailure }: NodeContext,
  { raftLog: log, diskMonitor, snapshotEntries: entries, onLeadership }: MetadataLogInputs,
  voters: readonly NodeId[],
  stateMachine: MetadataLog,
): RaftGroup {
  return new RaftGroup({
    snapshotIntervalEntries: entries,
    snapshotKeepEntries: Math.floor(entries / 10),
    node: {
      id: options.nodeId,
      voters,
      random: ports.random,
      // Raft waits for a random time between this and twice this.
      electionTimeoutTicks: Math.floor((options.electionTimeoutMs ?? ELECTION_TIMEOUT_MS) / 2 / TICK_MS),
      heartbeatTicks: HEARTBEAT_TICKS,
      snapshotBytesMax: SNAPSHOT_BYTES_MAX,
      // Directory ids and the stale-state check keep such a node from voting until it has rejoined or caught up.
      toleratesLostState: true,
    },
    log,
    network: {
      send(message) {
        // A node that cannot store its vote must not start an election. It would enter a term that it cannot announce,
        // and then ignore a leader that remains in the previous one.
        if (message.kind !== "preVoteRequest" || !diskMonitor.blocksMetadata) ports.network.raft.send(message);
      },
    },
    stateMachine,
    onLeadership,
    // The metadata image is always serializable, so this is a bug.
    onSnapshotError: (error) => onFailure("metadataFailed", error),
    onFailure: (error) => {
      // Raft depends on no other package, so it has assertions of its own.
      const isViolation = error.code === "RAFT_INVARIANT_BROKEN" && error.cause === undefined;
      if (isViolation) onFailure("invariantViolated", new InvariantError(error.message, { cause: error }));
      else onFailure("metadataFailed", error);
    },
  });
}
