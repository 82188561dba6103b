import { errorCodes, errorInfo, findCoordinator } from "@chronik/kafka-protocol";
import type { CoordinatorDirectory, CoordinatorEndpoint } from "../coordinator/index.ts";
import { type Handler, handler } from "../requests/index.ts";
import { coordinatorKey, parseCoordinatorKey } from "../share/index.ts";
import type { TransactionsOffered } from "../transactions/index.ts";

const GROUP_KEY_TYPE = 0;
const TRANSACTION_KEY_TYPE = 1;
const SHARE_KEY_TYPE = 2;
const SHARE_VERSION_MIN = 6;
/** KafkaJS and librdkafka, which hide the error message, use at most this version. The Java client uses later ones. */
const HIDDEN_MESSAGE_VERSION_MAX = 2;

export interface CoordinatorDirectories {
  readonly groups: CoordinatorDirectory;
  readonly transactions: CoordinatorDirectory;
  readonly shareState: CoordinatorDirectory;
  readonly offered: Pick<TransactionsOffered, "whyNot">;
  /** Returns this node's endpoint on a listener, or undefined if it has none. */
  readonly self: (listener: string) => CoordinatorEndpoint | undefined;
}

/**
 * FindCoordinator (key 10).
 *
 * Behavior: returns the leader of the key's partition of `__consumer_offsets` (groups), `__transaction_state`
 * (transactional ids) or `__share_group_state` (share partitions, as `group:topicId:partition`), with its endpoint on
 * the request's listener. If there is none, returns COORDINATOR_NOT_AVAILABLE and creates the topic if it is missing.
 * Other key types and malformed keys get INVALID_REQUEST, which the Java client reports immediately and librdkafka
 * retries until its timeout. A key gets the same error, with a reason, while the cluster does not support its type.
 *
 * Version notes: v0 supports only groups; v1 adds an error message. Clients below v3 do not show that message, so while
 * transactions are unavailable they are sent to this node and report its InitProducerId error instead. v4 batches keys
 * (KIP-699), and v6 adds share partitions (KIP-932).
 */
export function findCoordinatorHandler(directories: CoordinatorDirectories): Handler<typeof findCoordinator> {
  return handler(findCoordinator, (request, { apiVersion, listener }, respond) => {
    const { keyType } = request;
    const showsMessage = apiVersion > HIDDEN_MESSAGE_VERSION_MAX;
    const find = (key: string) =>
      keyType === SHARE_KEY_TYPE && apiVersion >= SHARE_VERSION_MIN
        ? findShareCoordinator(directories, key, listener)
        : findOne(directories, { keyType, key, listener, showsMessage });
    if (apiVersion < 4) respond(find(request.key));
    else respond({ coordinators: request.coordinatorKeys.map((key) => ({ key, ...find(key) })) });
  });
}

interface Search {
  readonly keyType: number;
  readonly key: string;
  readonly listener: string;
  /** Whether the client shows error messages. */
  readonly showsMessage: boolean;
}

function findOne(directories: CoordinatorDirectories, { keyType, key, listener, showsMessage }: Search) {
  const { groups, transactions, offered, self } = directories;
  if (keyType !== GROUP_KEY_TYPE && keyType !== TRANSACTION_KEY_TYPE) return errorResult(errorCodes.INVALID_REQUEST);
  const whyNot = keyType === TRANSACTION_KEY_TYPE ? offered.whyNot(key) : null;
  if (whyNot !== null) {
    const endpoint = showsMessage ? undefined : self(listener);
    return endpoint === undefined ? errorResult(errorCodes.INVALID_REQUEST, whyNot) : successResult(endpoint);
  }
  return findIn(keyType === GROUP_KEY_TYPE ? groups : transactions, key, listener);
}

function findShareCoordinator({ shareState }: CoordinatorDirectories, text: string, listener: string) {
  const key = parseCoordinatorKey(text);
  return key === null ? errorResult(errorCodes.INVALID_REQUEST) : findIn(shareState, coordinatorKey(key), listener);
}

function findIn(directory: CoordinatorDirectory, key: string, listener: string) {
  const found = directory.coordinator(key, listener);
  if (found === errorCodes.COORDINATOR_NOT_AVAILABLE) directory.ensureInternalTopic();
  return typeof found === "number" ? errorResult(found) : successResult(found);
}

function successResult(endpoint: CoordinatorEndpoint) {
  return { ...endpoint, errorCode: errorCodes.NONE, errorMessage: null };
}

function errorResult(errorCode: number, errorMessage = errorInfo(errorCode)?.message ?? null) {
  return { errorCode, errorMessage, nodeId: -1, host: "", port: -1 };
}
