import { errorCodes } from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import type { PartitionServices } from "../partitions/index.ts";
import type { Authorizer } from "../ports.ts";
import { type Handler, handler } from "../requests/index.ts";
import type { NodeHealth } from "./node-health.ts";

export interface HealthServices extends PartitionServices {
  readonly health: Pick<NodeHealth, "report">;
}

/**
 * DescribeHealth (a Chronik operation).
 *
 * Behavior: returns this node's health report. Clients query each node separately. The authorizer affects which
 * findings a long report keeps, and which topics a note about many of them names. The operation's rule hides the other
 * findings about topics that the client may not describe.
 */
export function describeHealthHandler(
  services: HealthServices,
  authorizer: Authorizer,
): Handler<typeof describeHealth> {
  return handler(describeHealth, (_request, context, respond) => {
    const mayDescribe = (topic: string): boolean => authorizer.allows(context, "describe", "topic", topic);
    respond({ errorCode: errorCodes.NONE, health: services.health.report(mayDescribe) });
  });
}
