import { createFinding, type Finding } from "../../finding.ts";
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
    findings: () => (stopLease.claim().state === "held" ? [describeLease(self)] : []),
    whileServing: (lifetime) => stopLease.serve(lifetime),
  };
}

/** Omits the remaining time, so that `chronik status --watch` does not report a change every second. */
function describeLease(holder: number): Finding {
  return createFinding("stopLease", {
    isLocal: true,
    message: `node ${holder} holds the lease to stop, so other nodes may have to wait before they stop`,
    advice: "the lease ends when the node exits, or a minute after its last /can-stop; monitors must pass lease=false",
  });
}
