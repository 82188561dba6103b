import type { InterceptedRequest } from "@chronik/broker";
import { errorCodes, findCoordinator } from "@chronik/kafka-protocol";
import { errorIn } from "./error-response.ts";
import { untilCoordinated } from "./local-groups.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { withRetries } from "./retry.ts";

const WAIT_MS_MAX = 10_000;

/**
 * Holds back a FindCoordinator response until a coordinator exists. The first request in a cluster triggers the
 * creation of `__consumer_offsets` and fails, and the client's retry backoff would add a third of a second to every
 * test that starts its own cluster.
 *
 * @returns Whether this function handles the request.
 */
export function awaitsCoordinator(
  request: InterceptedRequest,
  respond: (response: unknown) => void,
  testbed: { readonly nodes: LocalNodes; readonly signal: AbortSignal },
): boolean {
  if (request.api.key !== findCoordinator.key) return false;
  request.handle((response) => {
    if (response === null || firstError(response) !== errorCodes.COORDINATOR_NOT_AVAILABLE) return respond(response);
    untilFound(request, testbed).then(
      () => request.handle(respond),
      // Send the original error, for example if too few nodes are up.
      () => respond(response),
    );
  });
  return true;
}

/** If the offsets topic is missing, no group has a coordinator, so checking the first one is enough. */
function firstError(response: unknown): number {
  const { coordinators } = response as { readonly coordinators?: readonly unknown[] };
  return errorIn(findCoordinator, coordinators === undefined ? response : { coordinators: coordinators.slice(0, 1) });
}

async function untilFound(
  { body }: InterceptedRequest,
  { nodes, signal }: { readonly nodes: LocalNodes; readonly signal: AbortSignal },
): Promise<void> {
  const { key, coordinatorKeys = [] } = body as { readonly key?: string; readonly coordinatorKeys?: readonly string[] };
  const groups = coordinatorKeys.length > 0 ? coordinatorKeys : [key ?? ""];
  const inTime = AbortSignal.any([signal, AbortSignal.timeout(WAIT_MS_MAX)]);
  for (const group of new Set(groups)) await withRetries(inTime, () => untilCoordinated(nodes, group));
}
