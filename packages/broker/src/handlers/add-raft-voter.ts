import { addRaftVoter, errorCodes } from "@chronik/kafka-protocol";
import { membersOf } from "@chronik/raft-core";
import { type Handler, handler } from "./handler.ts";
import { operationTimeoutMs } from "./operation-timeout.ts";
import { directoryUuidOf, seat, voterBeside } from "./quorum-members.ts";
import type { Services } from "./services.ts";

/**
 * AddRaftVoter (key 80): a node that follows the metadata log gets a vote (KIP-853).
 *
 * Behavior: any node takes the request. The node to be added must have joined, with the data folder that is named; where it is reached it has
 * said itself, so the listeners here are not looked at. Other than in Kafka, a machine with several nodes gets one vote. The answer comes when it votes, which it does once it has the log.
 *
 * Version notes: v1 can ask for an answer as soon as the wish is written down.
 */
export function addRaftVoterHandler(services: Services): Handler<typeof addRaftVoter> {
  return handler(addRaftVoter, (request, _context, respond) => {
    const { voterId: nodeId, voterDirectoryId, ackWhenCommitted, clusterId } = request;
    const { quorum, options } = services;
    const refuse = (errorCode: number, errorMessage: string) => respond({ errorCode, errorMessage });
    if (clusterId !== null && clusterId !== options.clusterId) {
      return refuse(errorCodes.INCONSISTENT_CLUSTER_ID, `this is cluster ${options.clusterId}`);
    }
    if (!membersOf(quorum.configuration).includes(nodeId)) {
      return refuse(errorCodes.INVALID_REQUEST, `node ${nodeId} has not joined the cluster: it must be running first`);
    }
    const neighbour = voterBeside(services, nodeId);
    if (neighbour !== undefined) {
      const message = `node ${nodeId} is on one machine with node ${neighbour}, which is a voter: both votes would be lost together`;
      return refuse(errorCodes.INVALID_REQUEST, message);
    }
    if (directoryUuidOf(services, nodeId) !== voterDirectoryId) {
      return refuse(errorCodes.INVALID_REQUEST, `node ${nodeId} has joined with another data folder`);
    }
    if (quorum.isVoter(nodeId)) return refuse(errorCodes.DUPLICATE_VOTER, `node ${nodeId} is a voter already`);
    const wish = { nodeId, role: "voter", timeoutMs: operationTimeoutMs(request), waits: ackWhenCommitted } as const;
    seat(services, wish, ({ error, message }) => respond({ errorCode: error, errorMessage: message }));
  });
}
