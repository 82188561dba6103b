import { errorCodes, removeRaftVoter } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { changeRole, directoryUuidOf, whyNeeded } from "./quorum-members.ts";
import type { QuorumServices } from "./services.ts";

/** The request carries no timeout. */
const TIMEOUT_MS = 10_000;

/**
 * RemoveRaftVoter (key 81): demotes a voter (KIP-853).
 *
 * Behavior: any node accepts the request. The node remains a broker and keeps replicating the metadata log;
 * UnregisterBroker removes it from the cluster. The request is rejected if the remaining live voters would not be a
 * majority. A leader transfers its leadership first.
 */
export function removeRaftVoterHandler(services: QuorumServices): Handler<typeof removeRaftVoter> {
  return handler(removeRaftVoter, (request, _context, respond) => {
    const { voterId: nodeId, voterDirectoryId, clusterId } = request;
    const { quorum, options } = services;
    const reject = (errorCode: number, errorMessage: string) => respond({ errorCode, errorMessage });
    if (clusterId !== null && clusterId !== options.clusterId) {
      return reject(errorCodes.INCONSISTENT_CLUSTER_ID, `this is cluster ${options.clusterId}`);
    }
    if (!quorum.isVoter(nodeId) || directoryUuidOf(services, nodeId) !== voterDirectoryId) {
      return reject(errorCodes.VOTER_NOT_FOUND, `node ${nodeId} is not a voter with this directory id`);
    }
    const needed = whyNeeded(services, nodeId);
    if (needed !== null) return reject(errorCodes.INVALID_REQUEST, needed);
    changeRole(services, { nodeId, role: "learner", timeoutMs: TIMEOUT_MS, waits: true }, ({ error, message }) => {
      respond({ errorCode: error, errorMessage: message });
    });
  });
}
