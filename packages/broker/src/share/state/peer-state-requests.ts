/** The peer request that carries operations to a share coordinator. The response has one result for each, in order. */
import {
  array,
  bool,
  Codec,
  errorCodes,
  int8,
  int16,
  int32,
  int64,
  ProtocolError,
  string,
  uuid,
} from "@chronik/kafka-protocol";
import { asPeerRequest, KINDS } from "../../controller/index.ts";
import type { PeerBatchProtocol } from "../../coordinator/index.ts";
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

const VERSION = 0;
const ONLY = { versions: "0", flexible: "0+" } as const;

const stateFields = {
  stateEpoch: int32(),
  leaderEpoch: int32(),
  startOffset: int64(),
  deliveryCompleteCount: int32(),
  batches: array({ of: { firstOffset: int64(), lastOffset: int64(), deliveryState: int8(), deliveryCount: int16() } }),
};

const requestCodec = new Codec({
  name: "ShareStateRequest",
  ...ONLY,
  fields: {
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
  },
});

const responseCodec = new Codec({
  name: "ShareStateResponse",
  ...ONLY,
  fields: { results: array({ of: { error: int16(), hasState: bool(), ...stateFields } }) },
});

/** The sending side. `sender` identifies this process. */
export function shareStateProtocol(sender: string): PeerBatchProtocol<Attempt, OperationResult> {
  return {
    name: "share state",
    sizeMax: BATCH_BYTES_MAX,
    sizeOf: ({ key, state }) => encodedBytes(key, state),
    encode: (batch) => {
      const attempts = batch.map(({ kind, key, state, coordinatorEpoch, sequence }) => {
        return { kind: OPERATION_KINDS.indexOf(kind), coordinatorEpoch, sequence, ...key, ...state };
      });
      return asPeerRequest(KINDS.shareState, requestCodec.encode({ sender, attempts }, VERSION));
    },
    decode: (bytes, batch) => {
      const { results } = responseCodec.decode(bytes, VERSION);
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
  readonly #coordinator: Pick<ShareCoordinator, "execute">;
  readonly #timers: Timers;
  readonly #logger: Logger;

  constructor(options: { coordinator: Pick<ShareCoordinator, "execute">; timers: Timers; logger: Logger }) {
    this.#coordinator = options.coordinator;
    this.#timers = options.timers;
    this.#logger = options.logger;
  }

  /** Returns false if the request is not about share state. A malformed request gets no response. */
  asked(bytes: Uint8Array, respond: (bytes: Uint8Array) => void): boolean {
    if (bytes[0] !== KINDS.shareState) return false;
    let request: ReturnType<typeof decodeRequest>;
    try {
      request = decodeRequest(bytes);
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#logger.warn("invalid message from another node", { reason: error.message });
      return true;
    }
    this.#execute(request.sender, request.attempts, (results) => respond(encodeResponse(results)));
    return true;
  }

  #execute(sender: string, attempts: readonly Attempt[], respond: (results: OperationResult[]) => void): void {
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

function decodeRequest(bytes: Uint8Array): { sender: string; attempts: Attempt[] } {
  const { sender, attempts } = requestCodec.decode(bytes, VERSION, 1);
  return {
    sender,
    attempts: attempts.map(({ kind: code, coordinatorEpoch, sequence, groupId, topicId, partition, ...fields }) => {
      const kind = OPERATION_KINDS[code];
      if (kind === undefined) throw new ProtocolError("OUT_OF_RANGE", `unknown share state operation ${code}`);
      const state = { ...fields, batches: checkedBatches(fields.batches) };
      return { kind, coordinatorEpoch, sequence, key: { groupId, topicId, partition }, state };
    }),
  };
}

function encodeResponse(results: readonly OperationResult[]): Uint8Array {
  const encoded = results.map((result) =>
    typeof result === "number" ? { error: result, ...NO_STATE } : { hasState: true, ...result },
  );
  return responseCodec.encode({ results: encoded }, VERSION);
}
