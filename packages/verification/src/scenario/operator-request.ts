import { assemblyOf } from "@chronik/broker/internal";
import type { AnyApi, RequestInputOf } from "@chronik/kafka-protocol";
import { LISTENER, type SimCluster } from "@chronik/simulator/internal";

/** Passes an operator's request directly to a handler of a ready node, and ignores the response. */
export function postRequest<Api extends AnyApi>(
  cluster: SimCluster,
  node: number,
  { api, apiVersion, body }: { readonly api: Api; readonly apiVersion: number; readonly body: RequestInputOf<Api> },
): void {
  const origin = { principal: "User:ANONYMOUS", clientHost: "operator", listener: LISTENER };
  const context = { ...origin, apiVersion, clientId: null, close: () => {} };
  cluster.simNode(node)!.post((broker) => {
    assemblyOf(broker)!
      .handlers.get(api.key)!
      .handle(body, context, () => {});
  });
}
