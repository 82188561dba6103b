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

function withInterceptor(
  { api, handle }: Handler,
  intercept: InterceptRequest,
  topicName: (topicId: string) => string | undefined,
): Handler {
  return {
    api,
    handle(body, context, respond) {
      intercept({
        api,
        body,
        context,
        topicName,
        respond,
        handle: (onResponse) => handle(body, context, onResponse),
      });
    },
  };
}
