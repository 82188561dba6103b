import type { MetadataImage } from "../../metadata/index.ts";
import type { InterceptRequest } from "../../ports.ts";
import type { Handler } from "./handler.ts";

/** Wraps each handler in the {@link InterceptRequest}, if there is one. */
export function intercepted(
  handlers: ReadonlyMap<number, Handler>,
  intercept: InterceptRequest | undefined,
  image: () => MetadataImage,
): ReadonlyMap<number, Handler> {
  if (intercept === undefined) return handlers;
  const topicName = (topicId: string) => image().topics.get(topicId)?.name;
  return new Map(Array.from(handlers, ([key, handler]) => [key, withInterceptor(handler, intercept, topicName)]));
}

/**
 * An interceptor need not respond, as when it closes the connection. So once the connection has closed and the handler
 * is not at work, this responds in its place, which releases the request.
 */
function withInterceptor(
  { api, handle }: Handler,
  intercept: InterceptRequest,
  topicName: (topicId: string) => string | undefined,
): Handler {
  return {
    api,
    handle(body, context, respond) {
      const { connection } = context;
      let state: "open" | "responded" | "released" = "open";
      let handlingCount = 0;
      const releaseIfClosed = (): void => {
        if (state !== "open" || handlingCount > 0 || connection === undefined) return;
        if (!connection.isOver) return void connection.atEnd.add(releaseIfClosed);
        state = "released";
        respond(null);
      };
      intercept({
        api,
        body,
        context,
        topicName,
        respond(response) {
          if (state === "released") return;
          state = "responded";
          connection?.atEnd.delete(releaseIfClosed);
          respond(response as never);
        },
        handle(onResponse) {
          handlingCount++;
          handle(body, context, (response) => {
            handlingCount--;
            onResponse(response);
            releaseIfClosed();
          });
        },
      });
      releaseIfClosed();
    },
  };
}
