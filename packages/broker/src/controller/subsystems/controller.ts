import { membersOf, type NodeId } from "@chronik/raft-core";
import { FINALIZE_DELAY_MS } from "../../config/index.ts";
import { logIgnoredConfigs } from "../../metadata/index.ts";
import { authorizerOf } from "../../security/index.ts";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import { AutoRebalance } from "../duties/auto-rebalance.ts";
import { BootstrapUsers } from "../duties/bootstrap-users.ts";
import { Controller } from "../duties/controller.ts";
import { ControllerPlacement } from "../duties/controller-placement.ts";
import { DefaultUncleanElections } from "../duties/default-unclean-elections.ts";
import { ExpiredTokens } from "../duties/expired-tokens.ts";
import { FeatureUpgrade } from "../duties/feature-upgrade.ts";
import { LeaderBalance } from "../duties/leader-balance.ts";
import { ReplicaGrowth } from "../duties/replica-growth.ts";
import { addControllerHandlers } from "../handlers/add-handlers.ts";
import type { ReplicaConditionSource } from "../handlers/reassignments/ports.ts";
import type { ClusterServices, CreationServices } from "../handlers/services.ts";
import type { PeerConnections } from "../quorum/peer-connections.ts";
import { TICK_MS } from "../raft/raft-ticker.ts";
import type { MetadataLogSubsystem } from "./metadata-log.ts";

interface ControllerInputs {
  readonly services: ClusterServices & CreationServices;
  readonly log: MetadataLogSubsystem;
  readonly connections: PeerConnections;
  /** This node's replication links to the others. */
  readonly links: { isUp(node: NodeId): boolean };
  readonly scrubber: { readonly conditions: ReplicaConditionSource };
}

/** In the order in which they start and stop. */
type Duties = {
  readonly leaderBalance: LeaderBalance;
  readonly replicaGrowth: ReplicaGrowth;
  readonly uncleanElections: DefaultUncleanElections;
  readonly autoRebalance: AutoRebalance;
  readonly featureUpgrade: FeatureUpgrade;
  readonly bootstrapUsers: BootstrapUsers;
  readonly expiredTokens: ExpiredTokens;
};

export interface ControllerSubsystem extends Subsystem {
  readonly controller: Controller;
  readonly placement: ControllerPlacement;
  readonly duties: Duties;
}

/** What the leader of the metadata log does for the cluster, the APIs that change it, and the log of changes. */
export function controllerSubsystem(node: NodeContext, inputs: ControllerInputs): ControllerSubsystem {
  const { services, log, connections, links } = inputs;
  const { conditions: replicaConditions } = inputs.scrubber;
  const self = node.options.nodeId;
  const placement = new ControllerPlacement({
    ...node.ports,
    self,
    loop: log.loop,
    connectedNodes: () => membersOf(services.quorum.configuration).filter((id) => id !== self && links.isUp(id)),
    hasDisconnected: (id) => connections.brokenAtMs(id) !== undefined,
    isFenced: (id) => log.metadata.image.nodes.get(id)?.fenced !== false,
    isStalled: (id) => log.metadata.image.nodes.get(id)?.diskStalled === true,
    addressOf: services.addressOf,
  });
  const controller = makeController(node, inputs, placement);
  const duties = makeDuties(node, inputs);
  return {
    controller,
    placement,
    duties,
    addHandlers: (add) => addControllerHandlers(add, { ...services, replicaConditions }, authorizerOf(services)),
    peerHandlers: [...placement.peerHandlers, ...duties.uncleanElections.peerHandlers],
    onMetadata({ before, after, delta }) {
      log.changeLog.imageChanged(before, after, delta);
      logIgnoredConfigs(node.ports.logger, { before, after }, delta);
    },
    whileOpen: (lifetime) => lifetime.onEnd(() => duties.bootstrapUsers.close()),
    whileController(lifetime) {
      lifetime.onEnd(() => controller.stop());
      controller.start(log.loop.basicStatus().term);
      lifetime.keep(...Object.values(duties), services.quorum.keeper);
    },
  };
}

function makeDuties({ ports, options, config }: NodeContext, { services, log }: ControllerInputs): Duties {
  const { metadata, loop } = log;
  const { clock, timers, random, logger } = ports;
  const { nodeId, incarnation, offsetsTopicReplicationFactor } = options;
  return {
    leaderBalance: new LeaderBalance({ metadata, timers, logger, intervalMs: options.leaderImbalanceCheckIntervalMs }),
    replicaGrowth: new ReplicaGrowth({ metadata, timers, random, logger, offsetsTopicReplicationFactor }),
    uncleanElections: new DefaultUncleanElections({
      ...ports,
      self: nodeId,
      isEnabled: options.uncleanElections === true,
      metadata,
      addressOf: services.addressOf,
    }),
    autoRebalance: new AutoRebalance({ ...ports, metadata, config: () => config.autoRebalance }),
    featureUpgrade: new FeatureUpgrade({
      nodeId,
      incarnation,
      metadata,
      loop,
      supportedLevels: () => services.quorum.supportedLevels(),
      delayMs: options.finalizeDelayMs ?? FINALIZE_DELAY_MS,
      clock,
      timers,
      logger,
    }),
    bootstrapUsers: new BootstrapUsers({
      ...ports,
      hashing: ports.hashing,
      users: options.bootstrapUsers ?? [],
      metadata,
    }),
    expiredTokens: new ExpiredTokens({
      ...ports,
      time: services.retentionTime,
      metadata,
      intervalMs: options.delegationTokens?.checkIntervalMs,
    }),
  };
}

function makeController(
  { ports, options }: NodeContext,
  { log: { metadata, loop }, connections }: ControllerInputs,
  placement: ControllerPlacement,
): Controller {
  // A firewall that rejects packets closes connections and ports too, but only on one link.
  const isPortClosed = (node: NodeId) =>
    ports.network.isPortClosed?.(node) === true && !placement.isConfirmedAlive(node);
  return new Controller({
    nodeId: options.nodeId,
    metadata,
    liveness: {
      silences: () => {
        const { peers } = loop.status();
        return (nodeId) => (peers.get(nodeId)?.ticksSinceContact ?? Number.POSITIVE_INFINITY) * TICK_MS;
      },
      disconnectedMs: (nodeId) => {
        if (placement.isConfirmedAlive(nodeId)) return null;
        const brokenAtMs = connections.brokenAtMs(nodeId, { isPortClosed: isPortClosed(nodeId) });
        return brokenAtMs === undefined ? null : ports.clock.monotonicMs() - brokenAtMs;
      },
      isPortClosed,
    },
    clock: ports.clock,
    logger: ports.logger,
    settings: { sessionTimeoutMs: options.brokerSessionTimeoutMs },
  });
}
