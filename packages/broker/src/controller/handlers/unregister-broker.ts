import { errorCodes, unregisterBroker } from "@chronik/kafka-protocol";
import { type Handler, handler } from "../../requests/index.ts";
import { whyNeeded } from "./quorum-members.ts";
import type { QuorumServices } from "./services.ts";

/** The request carries no timeout. */
const TIMEOUT_MS = 10_000;

/**
 * UnregisterBroker (key 64): removes a node from the cluster permanently.
 *
 * Behavior: the node is removed from the metadata and the quorum, and stops if it is still running. Its data directory
 * cannot rejoin. Unlike in Kafka, the request is rejected if the node still has replicas, which the error lists, or if
 * the quorum would lose its majority.
 */
export function unregisterBrokerHandler(services: QuorumServices): Handler<typeof unregisterBroker> {
  return handler(unregisterBroker, ({ brokerId: nodeId }, _context, respond) => {
    const node = services.image().nodes.get(nodeId);
    if (node === undefined) {
      const errorMessage = `node ${nodeId} is not registered`;
      return respond({ errorCode: errorCodes.BROKER_ID_NOT_REGISTERED, errorMessage });
    }
    const needed = whyNeeded(services, nodeId);
    if (needed !== null) return respond({ errorCode: errorCodes.INVALID_REQUEST, errorMessage: needed });
    const { nodeEpoch } = node;
    services.propose({ kind: "unregisterNode", nodeId, nodeEpoch }, { timeoutMs: TIMEOUT_MS }, ({ error, message }) => {
      respond({ errorCode: error, errorMessage: message });
    });
  });
}
