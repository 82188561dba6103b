import { errorCodes, type RequestOf, type ResponseOf } from "@chronik/kafka-protocol";
import { acknowledgeLosses } from "@chronik/kafka-protocol/internal";
import { type MetadataImage, partitionId, unacknowledgedLoss } from "../../metadata/index.ts";
import { type ElementOf, type Handler, handler, operationTimeoutMs, type Services } from "../../requests/index.ts";

type Loss = ElementOf<ResponseOf<typeof acknowledgeLosses>["remaining"]>;

/**
 * AcknowledgeLosses (a Chronik operation).
 *
 * Behavior: acknowledges the requested losses with one metadata log command, and lists those that remain. A loss that
 * is no longer the last unacknowledged one of its partition is ignored. The node first catches up with the metadata
 * log, so the list has every loss that was recorded before the request.
 */
export function acknowledgeLossesHandler(services: Services): Handler<typeof acknowledgeLosses> {
  return handler(acknowledgeLosses, (request, _context, respond) => {
    const fail = (errorCode: number, errorMessage: string | null) => respond({ errorCode, errorMessage });
    const finish = (acknowledged: readonly Loss[]) =>
      respond({ acknowledged, remaining: listLosses(services.image()) });
    services.syncMetadata((isCurrent) => {
      if (!isCurrent) return fail(errorCodes.REQUEST_TIMED_OUT, "the metadata quorum does not respond");
      const losses = requestedLosses(services.image(), request);
      if (losses.length === 0) return finish([]);
      services.propose({ kind: "acknowledgeLosses", losses }, { timeoutMs: operationTimeoutMs(request) }, (result) => {
        if (result.error !== errorCodes.NONE) return fail(result.error, result.message);
        const rejected = new Set(result.refused?.map(partitionId));
        finish(losses.filter((loss) => !rejected.has(partitionId(loss))));
      });
    });
  });
}

/** Returns the unacknowledged losses that the request names, each once. */
function requestedLosses(image: MetadataImage, { losses }: RequestOf<typeof acknowledgeLosses>): Loss[] {
  const idOf = (loss: ElementOf<typeof losses>) => `${partitionId(loss)} ${loss.leaderEpoch}`;
  const requested = new Set(losses.map(idOf));
  return requested.size === 0 ? [] : listLosses(image).filter((loss) => requested.has(idOf(loss)));
}

function listLosses({ topics }: MetadataImage): Loss[] {
  return [...topics.values()].flatMap(({ topicId, name: topic, partitions }) =>
    partitions
      .flatMap((partition) => unacknowledgedLoss(partition) ?? [])
      .map(({ partition, leaderEpoch, firstOffset }) => ({ topicId, topic, partition, leaderEpoch, firstOffset })),
  );
}
