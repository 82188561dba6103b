import { membersOf, type NodeId } from "@chronik/raft-core";
import type { Scope } from "@chronik/wal/internal";
import { FINALIZE_DELAY_MS } from "../../config/index.ts";
import { logIgnoredConfigs } from "../../metadata/index.ts";
import { authorizerOf } from "../../security/index.ts";
import type { Lifetime, NodeContext, Subsystem } from "../../subsystem/index.ts";
import { rebalanceAfterJoins } from "../duties/auto-rebalance.ts";
import { createBootstrapUsers, waitForBootstrapUsers } from "../duties/bootstrap-users.ts";
import { Controller } from "../duties/controller.ts";
import { ControllerPlacement } from "../duties/controller-placement.ts";
import { DefaultUncleanElections } from "../duties/default-unclean-elections.ts";
import { removeExpiredTokens } from "../duties/expired-tokens.ts";
import { type FeatureUpgradeOptions, finalizeUpgrades } from "../duties/feature-upgrade.ts";
import { setFirstLevel } from "../duties/first-level.ts";
import { balanceLeaders } from "../duties/leader-balance.ts";
import { growReplicas } from "../duties/replica-growth.ts";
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

export interface ControllerSubsystem extends Subsystem {
  readonly controller: Controller;
  readonly placement: ControllerPlacement;
  /**
   * Called when this node has become the Raft leader. Calls back, possibly synchronously, once it can act as the
   * controller, unless the returned scope is closed first.
   */
  takeOver(done: () => void): Scope;
  /** Calls back, possibly synchronously, once the cluster's first users exist or the wait for them has timed out. */
  whenUsersCreated(done: () => void): void;
}

/** What the leader of the metadata log does for the cluster, the APIs that change it, and the log of changes. */
export function controllerSubsystem(node: NodeContext, inputs: ControllerInputs): ControllerSubsystem {
  const { services, log, connections, links } = inputs;
  const { conditions: replicaConditions } = inputs.scrubber;
  const { ports, options, config } = node;
  const { metadata } = log;
  const self = options.nodeId;
  const placement = new ControllerPlacement({
    ...ports,
    self,
    loop: log.loop,
    connectedNodes: () => membersOf(services.quorum.configuration).filter((id) => id !== self && links.isUp(id)),
    hasDisconnected: (id) => connections.brokenAtMs(id) !== undefined,
    isFenced: (id) => metadata.image.nodes.get(id)?.fenced !== false,
    isStalled: (id) => metadata.image.nodes.get(id)?.diskStalled === true,
    addressOf: services.addressOf,
  });
  const controller = makeController(node, inputs, placement);
  const shared = { ...ports, metadata };
  const uncleanElections = new DefaultUncleanElections({
    ...shared,
    self,
    isEnabled: options.uncleanElections === true,
    addressOf: services.addressOf,
  });
  const bootstrapUsers = { ...shared, hashing: ports.hashing, users: options.bootstrapUsers ?? [] };
  let open: Lifetime;
  return {
    controller,
    placement,
    takeOver(done) {
      const scope = open.child();
      scope.run(setFirstLevel(metadata, ports.logger), done);
      return scope;
    },
    whenUsersCreated: (done) => open.run(waitForBootstrapUsers(bootstrapUsers), done),
    addHandlers: (add) => addControllerHandlers(add, { ...services, replicaConditions }, authorizerOf(services)),
    peerHandlers: [...placement.peerHandlers, ...uncleanElections.peerHandlers],
    onMetadata({ before, after, delta }) {
      log.changeLog.imageChanged(before, after, delta);
      logIgnoredConfigs(ports.logger, { before, after }, delta);
    },
    whileOpen(lifetime) {
      open = lifetime;
    },
    whileController(lifetime) {
      lifetime.onEnd(() => controller.stop());
      controller.start(log.loop.basicStatus().term);
      lifetime.run(balanceLeaders({ ...shared, intervalMs: options.leaderImbalanceCheckIntervalMs }));
      lifetime.run(growReplicas({ ...shared, offsetsTopicReplicationFactor: options.offsetsTopicReplicationFactor }));
      lifetime.run(uncleanElections.run());
      lifetime.run(rebalanceAfterJoins({ ...shared, config: () => config.autoRebalance }));
      lifetime.run(finalizeUpgrades(upgradeOptions(node, inputs)));
      lifetime.run(createBootstrapUsers(bootstrapUsers));
      const tokenCheckMs = options.delegationTokens?.checkIntervalMs;
      lifetime.run(removeExpiredTokens({ ...shared, time: services.retentionTime, intervalMs: tokenCheckMs }));
      lifetime.run(services.quorum.keeper.run());
    },
  };
}

function upgradeOptions({ ports, options }: NodeContext, { services, log }: ControllerInputs): FeatureUpgradeOptions {
  return {
    ...ports,
    nodeId: options.nodeId,
    incarnation: options.incarnation,
    metadata: log.metadata,
    loop: log.loop,
    supportedLevels: () => services.quorum.supportedLevels(),
    delayMs: options.finalizeDelayMs ?? FINALIZE_DELAY_MS,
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
