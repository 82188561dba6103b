import { describeCluster, errorCodes } from "@chronik/kafka-protocol";
import { brokersOn } from "../../metadata/index.ts";
import type { Services } from "../../requests/index.ts";
import { type Handler, handler } from "../../requests/index.ts";
import { CLUSTER_OPERATIONS, OPERATIONS_NOT_ASKED } from "../../security/index.ts";

const ENDPOINT_TYPE_BROKERS = 1;

/**
 * DescribeCluster (key 60).
 *
 * Behavior: returns the brokers' endpoints on the request's listener, and the leader of the metadata log.
 *
 * Version notes: v1 can request controllers instead (KIP-919), which have no separate client listener in Chronik. v2
 * can include fenced brokers.
 */
export function describeClusterHandler(services: Services): Handler<typeof describeCluster> {
  return handler(describeCluster, (request, context, respond) => {
    const { clusterId } = services.options;
    const { endpointType } = request;
    if (endpointType !== ENDPOINT_TYPE_BROKERS) {
      const errorMessage = "controllers have no separate endpoint; request the brokers instead";
      const errorCode = errorCodes.UNSUPPORTED_ENDPOINT_TYPE;
      return respond({ errorCode, errorMessage, clusterId, endpointType, brokers: [] });
    }
    const brokers = brokersOn(services.image(), context.listener, { fenced: request.includeFencedBrokers });
    respond({
      errorCode: errorCodes.NONE,
      clusterId,
      endpointType,
      controllerId: services.controllerId(),
      brokers: brokers.map(({ nodeId: brokerId, host, port, rack, fenced: isFenced }) => {
        return { brokerId, host, port, rack, isFenced: context.apiVersion >= 2 && isFenced };
      }),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? CLUSTER_OPERATIONS
        : OPERATIONS_NOT_ASKED,
    });
  });
}
