import type { AnyApi, RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";

/** Passes a request through the rule and the handler of its API, as the client that sent the legacy request. */
export type Dispatch = <Api extends AnyApi>(
  api: Api,
  request: RequestOf<Api>,
  respond: (response: ResponseInputOf<Api>) => void,
) => void;
