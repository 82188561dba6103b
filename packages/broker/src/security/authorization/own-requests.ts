import type { Handler } from "../../requests/index.ts";

type Handlers = ReadonlyMap<number, Handler>;

/** Routes requests from the node's own process directly to the handlers, and all others through authorization. */
export function bypassForOwnRequests(handlers: Handlers, guarded: Handlers): Handlers {
  if (guarded === handlers) return handlers;
  return new Map(Array.from(guarded, ([key, guard]) => [key, withBypass(guard, handlers.get(key)!)]));
}

function withBypass({ api, handle }: Handler, own: Handler): Handler {
  return {
    api,
    handle: (request, context, respond) => (context.isOwn ? own.handle : handle)(request, context, respond),
  };
}
