/** The peer request that carries operations to a share coordinator. The response has one result for each, in order. */

import {
  array,
  bool,
  errorCodes,
  type Infer,
  int8,
  int16,
  int32,
  int64,
  ProtocolError,
  string,
  uuid,
} from "@chronik/kafka-protocol";
import type { PeerBatchProtocol } from "../../coordinator/index.ts";
import {
  logMalformed,
  mapMessage,
  type PeerHandler,
  peerHandler,
  peerMessage,
  peerRequest,
} from "../../peers/index.ts";
import type { Logger, Timers } from "../../ports.ts";
import {
  type Attempt,
  BATCH_BYTES_MAX,
  encodedBytes,
  NO_STATE,
  OPERATION_KINDS,
  type OperationResult,
} from "./operations.ts";
import type { ShareCoordinator } from "./share-coordinator.ts";
import { checkedBatches } from "./state-records.ts";

/** After this time the finished operations are reported, so that one slow partition does not delay the others. */
const PARTIAL_RESPONSE_MS = 1000;

const stateFields = {
  stateEpoch: int32(),
  leaderEpoch: int32(),
  startOffset: int64(),
  deliveryCompleteCount: int32(),
  batches: array({ of: { firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() } }),
};

interface StateRequest {
  /** Identifies the sending process. */
  readonly sender: string;
  readonly attempts: readonly Attempt[];
}

const stateRequest = mapMessage(
  peerMessage("ShareStateRequest", {
    sender: string(),
    attempts: array({
      of: {
        kind: int8(),
        coordinatorEpoch: int32(),
        sequence: int64(),
        groupId: string(),
        topicId: uuid(),
        partition: int32(),
        ...stateFields,
      },
    }),
  }),
  ({ sender, attempts }: StateRequest) => ({
    sender,
    attempts: attempts.map(({ kind, key, state, coordinatorEpoch, sequence }) => {
      return { kind: OPERATION_KINDS.indexOf(kind), coordinatorEpoch, sequence, ...key, ...state };
    }),
  }),
  ({ sender, attempts }) => ({
    sender,
    attempts: attempts.map(({ kind: code, coordinatorEpoch, sequence, groupId, topicId, partition, ...fields }) => {
      const kind = OPERATION_KINDS[code];
      if (kind === undefined) throw new ProtocolError("OUT_OF_RANGE", `unknown share state operation ${code}`);
      const state = { ...fields, batches: checkedBatches(fields.batches) };
      return { kind, coordinatorEpoch, sequence, key: { groupId, topicId, partition }, state };
    }),
  }),
);

const responseFields = { results: array({ of: { error: int16(), hasState: bool(), ...stateFields } }) };
const SHARE_STATE = peerRequest("shareState", stateRequest, peerMessage("ShareStateResponse", responseFields));

/** The sending side. `sender` identifies this process. */
export function shareStateProtocol(
  sender: string,
): PeerBatchProtocol<Attempt, OperationResult, StateRequest, Infer<typeof responseFields>> {
  return {
    request: SHARE_STATE,
    name: "share state",
    sizeMax: BATCH_BYTES_MAX,
    sizeOf: ({ key, state }) => encodedBytes(key, state),
    join: (attempts) => ({ sender, attempts }),
    split: ({ results }, batch) => {
      if (results.length !== batch.length) {
        throw new ProtocolError("INVALID_LENGTH", `${results.length} results for ${batch.length} operations`);
      }
      return results.map(({ error, hasState, batches, ...summary }) => {
        return hasState ? { ...summary, batches: checkedBatches(batches) } : error;
      });
    },
  };
}

/** Handles share state requests from other nodes. */
export class PeerStateHandler {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #coordinator: Pick<ShareCoordinator, "execute">;
  readonly #timers: Timers;

  constructor(options: { coordinator: Pick<ShareCoordinator, "execute">; timers: Timers; logger: Logger }) {
    this.#coordinator = options.coordinator;
    this.#timers = options.timers;
    this.peerHandlers = [
      peerHandler(SHARE_STATE, {
        handle: (request, respond) => this.#execute(request, (results) => respond({ results: results.map(fieldsOf) })),
        onMalformed: logMalformed(options.logger),
      }),
    ];
  }

  #execute({ sender, attempts }: StateRequest, respond: (results: OperationResult[]) => void): void {
    const results: OperationResult[] = attempts.map(() => errorCodes.REQUEST_TIMED_OUT);
    let missing = attempts.length;
    let stateBytes = 0;
    const timer = this.#timers.set(PARTIAL_RESPONSE_MS, () => {
      missing = 0;
      respond(results);
    });
    for (const [index, attempt] of attempts.entries()) {
      this.#coordinator.execute(sender, attempt, (result) => {
        if (missing === 0) return;
        if (typeof result !== "number") stateBytes += encodedBytes(attempt.key, result);
        // The sender retries a read whose state does not fit into this response.
        if (typeof result === "number" || stateBytes <= BATCH_BYTES_MAX) results[index] = result;
        if (--missing > 0) return;
        timer.cancel();
        respond(results);
      });
    }
  }
}

function fieldsOf(result: OperationResult) {
  return typeof result === "number" ? { error: result, ...NO_STATE } : { hasState: true, ...result };
}
