import { addRaftVoter, errorCodes } from "@chronik/kafka-protocol";
import { membersOf } from "@chronik/raft-core";
import { type Handler, handler, operationTimeoutMs } from "../../requests/index.ts";
import { changeRole, directoryUuidOf, voterOnSameHost } from "./quorum-members.ts";
import type { QuorumServices } from "./services.ts";

/**
 * AddRaftVoter (key 80): promotes a node that replicates the metadata log to a voter (KIP-853).
 *
 * Behavior: any node accepts the request. The new voter must have joined with the given directory id. It has registered
 * its own address, so the request's listeners are ignored. Unlike in Kafka, a host with several nodes has only one
 * voter. The response is sent when the node has caught up and become a voter.
 *
 * Version notes: v1 can request a response as soon as the desired role is committed.
 */
export function addRaftVoterHandler(services: QuorumServices): Handler<typeof addRaftVoter> {
  return handler(addRaftVoter, (request, _context, respond) => {
    const { voterId: nodeId, voterDirectoryId, ackWhenCommitted, clusterId } = request;
    const { quorum, options } = services;
    const reject = (errorCode: number, errorMessage: string) => respond({ errorCode, errorMessage });
    if (clusterId !== null && clusterId !== options.clusterId) {
      return reject(errorCodes.INCONSISTENT_CLUSTER_ID, `this is cluster ${options.clusterId}`);
    }
    if (!membersOf(quorum.configuration).includes(nodeId)) {
      return reject(errorCodes.INVALID_REQUEST, `node ${nodeId} has not joined the cluster; start it first`);
    }
    const colocatedVoter = voterOnSameHost(services, nodeId);
    if (colocatedVoter !== undefined) {
      const message = `node ${nodeId} is on the same host as voter ${colocatedVoter}; a failure would lose both votes`;
      return reject(errorCodes.INVALID_REQUEST, message);
    }
    if (directoryUuidOf(services, nodeId) !== voterDirectoryId) {
      return reject(errorCodes.INVALID_REQUEST, `node ${nodeId} has joined with a different data directory id`);
    }
    if (quorum.isVoter(nodeId)) return reject(errorCodes.DUPLICATE_VOTER, `node ${nodeId} is already a voter`);
    const change = { nodeId, role: "voter", timeoutMs: operationTimeoutMs(request), waits: ackWhenCommitted } as const;
    changeRole(services, change, ({ error, message }) => respond({ errorCode: error, errorMessage: message }));
  });
}
