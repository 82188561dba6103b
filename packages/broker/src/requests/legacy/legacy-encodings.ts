/**
 * Serves earlier clients, which send Chronik's operations in tagged fields of Kafka requests (ADR 54). An adapter only
 * translates: it can reach a handler only through that handler's authorization rule. New operations need no adapter.
 */
import {
  type AnyApi,
  alterPartitionReassignments,
  alterReplicaLogDirs,
  describeLogDirs,
  listOffsets,
  type RequestOf,
  type ResponseInputOf,
} from "@chronik/kafka-protocol";
import { checkReassignments, describeHealth, describeQueue } from "@chronik/kafka-protocol/internal";
import { type Handler, handler, type Respond } from "../dispatch/handler.ts";
import { adaptBackup } from "./backup-json.ts";
import type { Dispatch } from "./dispatch.ts";

type Adapter<Api extends AnyApi> = (request: RequestOf<Api>, dispatch: Dispatch, respond: Respond<Api>) => void;

/** Puts the adapters in front of handlers that are already wrapped in their authorization rules. */
export function withLegacyEncodings(guarded: ReadonlyMap<number, Handler>): ReadonlyMap<number, Handler> {
  const table = new Map(guarded);
  const add = <Carrier extends AnyApi>(carrier: Carrier, adapt: Adapter<Carrier>): void => {
    const adapted = handler(carrier, (request, context, respond) => {
      const dispatch: Dispatch = (api, body, onResponse) => {
        const own = api.key === carrier.key ? context : { ...context, apiVersion: api.versionMin };
        const target = guarded.get(api.key) as Handler<typeof api>;
        // Only Produce can have no response.
        target.handle(body, own, (response) => onResponse(response!));
      };
      adapt(request, dispatch, respond);
    });
    table.set(carrier.key, adapted as Handler);
  };
  add(alterReplicaLogDirs, adaptBackup);
  add(describeLogDirs, adaptHealth);
  add(alterPartitionReassignments, adaptDryRun);
  add(listOffsets, adaptQueueQuery);
  return table;
}

const adaptHealth: Adapter<typeof describeLogDirs> = (request, dispatch, respond) => {
  if (!request.includeHealth) return dispatch(describeLogDirs, request, respond);
  dispatch(describeHealth, {}, ({ errorCode, health }) => {
    if (errorCode) respond({ errorCode });
    else dispatch(describeLogDirs, request, (response) => respond({ ...response, health }));
  });
};

const adaptDryRun: Adapter<typeof alterPartitionReassignments> = (request, dispatch, respond) => {
  const { topics, dryRunTopics, timeoutMs, allowReplicationFactorChange } = request;
  if (topics.length > 0 || dryRunTopics.length === 0) return dispatch(alterPartitionReassignments, request, respond);
  const check = { topics: dryRunTopics, timeoutMs, allowReplicationFactorChange };
  dispatch(checkReassignments, check, ({ errorCode, errorMessage, responses }) => {
    respond({ allowReplicationFactorChange, errorCode, errorMessage, dryRunResponses: responses });
  });
};

const adaptQueueQuery: Adapter<typeof listOffsets> = (request, dispatch, respond) => {
  const { topics, queueQuery } = request;
  if (queueQuery === null) return dispatch(listOffsets, request, respond);
  dispatch(describeQueue, { topics, ...queueQuery }, (queue) => {
    dispatch(listOffsets, request, (offsets) => respond(withQueueStates(offsets, queue)));
  });
};

/** Adds its state to every partition that has no error. */
function withQueueStates(
  offsets: ResponseInputOf<typeof listOffsets>,
  queue: ResponseInputOf<typeof describeQueue>,
): ResponseInputOf<typeof listOffsets> {
  const states = new Map(
    queue.topics?.flatMap(({ name, partitions = [] }) =>
      partitions
        .filter(({ errorCode }) => !errorCode)
        .map(({ partitionIndex, state }) => [`${name}-${partitionIndex}`, state] as const),
    ),
  );
  const topics = offsets.topics?.map(({ name, partitions }) => ({
    name,
    partitions: partitions?.map((found) =>
      found.errorCode ? found : { ...found, queueState: states.get(`${name}-${found.partitionIndex}`) },
    ),
  }));
  return { ...offsets, topics };
}
