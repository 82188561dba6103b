import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import type { ClusterServices } from "../handlers/services.ts";
import { StopArbiter } from "../stop/stop-arbiter.ts";
import { StopLease, type StopVerdict } from "../stop/stop-lease.ts";
import type { MetadataLogSubsystem } from "./metadata-log.ts";

interface StopLeaseInputs {
  readonly services: ClusterServices;
  readonly log: MetadataLogSubsystem;
  /** Returns whether the node may stop, or null if only the controller can decide that. */
  readonly localVerdict: () => StopVerdict | null;
}

export interface StopLeaseSubsystem extends Subsystem {
  readonly stopArbiter: StopArbiter;
  readonly stopLease: StopLease;
}

/** Decides whether a node can safely be stopped, both for this node and as the controller. */
export function stopLeaseSubsystem({ ports, options }: NodeContext, inputs: StopLeaseInputs): StopLeaseSubsystem {
  const { services, log, localVerdict } = inputs;
  const { nodeId: self, incarnation } = options;
  const stopArbiter = new StopArbiter({
    self,
    quorum: services.quorum,
    network: ports.network,
    leader: () => log.loop.basicStatus().leader,
    image: services.image,
    syncMetadata: services.syncMetadata,
    ownClaim: () => stopLease.claim(),
  });
  const stopLease: StopLease = new StopLease({ ...ports, self, incarnation, arbiter: stopArbiter, localVerdict });
  return {
    stopArbiter,
    stopLease,
    peerHandlers: stopArbiter.peerHandlers,
    whileServing: (lifetime) => lifetime.keep(stopLease),
  };
}
