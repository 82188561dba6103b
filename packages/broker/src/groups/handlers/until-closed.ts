import type { AnyApi } from "@chronik/kafka-protocol";
import type { RequestContext } from "../../ports.ts";
import type { Respond } from "../../requests/index.ts";

/**
 * Ends a request that waits for a rebalance as soon as its connection closes. Its contents then belong to the group,
 * which can wait for minutes. If they still counted toward the request pool, they could block all other clients.
 */
export function untilClosed<Api extends AnyApi>({ connection }: RequestContext, respond: Respond<Api>): Respond<Api> {
  if (connection === undefined) return respond;
  const onClosed = (): void => finish(null);
  const finish: Respond<Api> = (response) => {
    if (connection.atEnd.delete(onClosed)) respond(response);
  };
  connection.atEnd.add(onClosed);
  return finish;
}
