import { errorCodes } from "@chronik/kafka-protocol";
import { discardDeletedTopics } from "@chronik/kafka-protocol/internal";
import { type Handler, handler, operationTimeoutMs, type Services } from "../requests/index.ts";

/**
 * DiscardDeletedTopics (a Chronik operation).
 *
 * Behavior: purges the requested deleted topics without waiting for the backup, and lists those that remain. Other ids
 * are ignored. It also works while the backup is off.
 */
export function discardDeletedTopicsHandler(services: Services): Handler<typeof discardDeletedTopics> {
  const list = () =>
    Array.from(services.image().deletedTopics?.values() ?? [], ({ topicId, name, deleted, partitions }) => {
      const nodeIds = [...new Set(partitions.flatMap(({ replicas }) => replicas))];
      return { topicId, topic: name, deletedMs: deleted!.timeMs, nodeIds };
    });
  return handler(discardDeletedTopics, (request, _context, respond) => {
    services.syncMetadata((isCurrent) => {
      if (!isCurrent) {
        return respond({
          errorCode: errorCodes.REQUEST_TIMED_OUT,
          errorMessage: "the metadata quorum does not respond",
        });
      }
      const requested = new Set(request.topicIds);
      const discarded = list().filter(({ topicId }) => requested.has(topicId));
      if (discarded.length === 0) return respond({ remaining: list() });
      const command = { kind: "purgeTopics", topicIds: discarded.map(({ topicId }) => topicId) } as const;
      services.propose(command, { timeoutMs: operationTimeoutMs(request) }, ({ error, message }) => {
        if (error === errorCodes.NONE) respond({ discarded, remaining: list() });
        else respond({ errorCode: error, errorMessage: message });
      });
    });
  });
}
