/**
 * Implements {@link SchemaLog} on any node by calling the leader of `_schemas-0`, and serves such calls from other
 * nodes. It does nothing until it is called.
 *
 * Every attempt begins with a Raft read index, so the topic and the leader epoch that it finds in the metadata were
 * current after the call began. That rules out a deposed leader, and a topic that only seems to be missing.
 */

import { errorCodes, ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { checkFunction, checkString } from "../checks.ts";
import {
  isMirrored,
  type MetadataCommand,
  NO_LEADER,
  SCHEMAS_TOPIC,
  schemaHistoryOf,
  schemasTopicRequest,
  type TopicImage,
  topicNamed,
} from "../metadata/index.ts";
import type { PartitionServices } from "../partitions/index.ts";
import { decodeMessage, type PeerHandler, peerHandler, sendPeerRequest } from "../peers/index.ts";
import type { Address } from "../ports.ts";
import { checkOffset, checkPosition, checkSchemaId, copyRecords } from "./check-arguments.ts";
import { type LeaderRequest, type LeaderResponse, SCHEMA_LOG, STATUS } from "./messages.ts";
import { SchemaLogLeader } from "./schema-log-leader.ts";
import { checkPartitionCount } from "./schemas-topic.ts";
import {
  type SchemaLog,
  SchemaLogError,
  type SchemaLogPage,
  type SchemaLogPosition,
  type SchemaRecord,
} from "./types.ts";

const CALL_TIMEOUT_MS = 15_000;
const PROPOSAL_TIMEOUT_MS = 5000;
/** The delay between attempts doubles from the first value to the second. */
const BACKOFF_MS_MIN = 5;
const BACKOFF_MS_MAX = 200;

/** The log id while the topic does not exist. */
const NO_LOG = "";
/** Ends the log id while the topic is a mirror. */
const OF_MIRROR = "/mirror";
const READ_ONLY =
  "this registry is a read-only mirror; make the change at the source, until chronik mirror promote --all";
const RESERVED = "this cluster mirrors schemas; register it at the source, or run chronik mirror start --skip schemas";

export interface SchemaLogServiceOptions
  extends Pick<PartitionServices, "options" | "config" | "ports" | "replicas" | "topics" | "image" | "propose"> {
  readonly addressOf: (node: NodeId) => Address | undefined;
  /** Calls back asynchronously: with true once `image` has every change that was committed before the call. */
  readonly syncMetadata: (done: (isCurrent: boolean) => void) => void;
}

/** A read or an append in progress. */
interface Call<Result> {
  /** Ends the call, unless it has already ended. */
  finish(result: Result | SchemaLogError): void;
  /**
   * Schedules another attempt. The last reason is reported if the call times out.
   *
   * @param isInDoubt Whether the failed request may have taken effect.
   */
  retry(reason: string, isInDoubt?: boolean): void;
}

export class SchemaLogService implements SchemaLog {
  readonly peerHandlers: readonly PeerHandler[];
  readonly #options: SchemaLogServiceOptions;
  readonly #leader: SchemaLogLeader;
  readonly #calls = new Set<Call<never>>();
  #isStopped = false;

  constructor(options: SchemaLogServiceOptions) {
    this.#options = options;
    const { clock, timers, decompression } = options.ports;
    const partition = (topicId: string) => options.replicas.partition(topicId, 0);
    this.#leader = new SchemaLogLeader({ clock, timers, decompression, partition });
    this.peerHandlers = [
      peerHandler(SCHEMA_LOG, { timers, handle: (request, respond) => this.#leader.handle(request, respond) }),
    ];
  }

  read(offset: number, done: (result: SchemaLogPage | SchemaLogError) => void): void {
    checkOffset(offset, "offset");
    checkFunction(done, "done");
    this.#call<SchemaLogPage>(done, (topic, call) => {
      const { highestSchemaId: highestId = 0 } = this.#options.image();
      if (topic === undefined)
        return call.finish({ logId: NO_LOG, records: [], nextOffset: 0, endOffset: 0, highestId });
      // Partitions that were added to a topic in use hold none of its records, unlike those of a copy.
      if (highestId === 0 && rejectPartitions(topic, call)) return;
      this.#send(topic, { offset, records: [] }, call, ({ records, nextOffset, endOffset, startOffset }) => {
        const page = { logId: logIdOf(topic, startOffset), records, nextOffset, endOffset, highestId };
        call.finish(topic.mirror === undefined ? page : { ...page, isReadOnly: true });
      });
    });
  }

  recordHighestId(id: number, logId: string, done: (result: boolean | SchemaLogError) => void): void {
    checkSchemaId(id, "id");
    checkString(logId, "logId");
    checkFunction(done, "done");
    this.#call<boolean>(done, (_topic, call) => {
      const command: MetadataCommand = {
        kind: "recordSchemaId",
        history: historyIn(logId),
        highestId: id,
      };
      this.#options.propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
        if (error === errorCodes.NONE || error === errorCodes.INCONSISTENT_TOPIC_ID)
          call.finish(error === errorCodes.NONE);
        else call.retry(`cannot record the highest schema id: ${message}`);
      });
    });
  }

  /** @param options `isCopy` appends to a mirror topic that has not stopped, and to no other. */
  append(
    given: readonly SchemaRecord[],
    expected: SchemaLogPosition,
    done: (result: boolean | SchemaLogError) => void,
    { isCopy = false }: { readonly isCopy?: boolean } = {},
  ): void {
    const records = copyRecords(given);
    checkPosition(expected, "expected");
    checkFunction(done, "done");
    const { logId, offset } = expected;
    /** The topic to which an earlier attempt may have written the records. */
    let sentTo: string | null = null;
    // The rejection of a retry says nothing about that attempt.
    const finish: typeof done = (result) => {
      const isInDoubt = sentTo !== null && result instanceof SchemaLogError && result.code !== "unavailable";
      done(isInDoubt ? unavailable(result.message) : result);
    };
    this.#call<boolean>(finish, (topic, call) => {
      const history = topic === undefined ? NO_LOG : schemaHistoryOf(topic);
      if (sentTo !== null && sentTo !== history) return call.finish(unknownOutcome("deleted or truncated"));
      const mirror = topic?.mirror;
      if (mirror !== undefined && !isCopy) return call.finish(new SchemaLogError("readOnly", READ_ONLY));
      // The source may register its first schema at any time, and both clusters would then have an id 1.
      if (topic === undefined && isMirrored(this.#options.image(), "schemas")) {
        return call.finish(new SchemaLogError("readOnly", RESERVED));
      }
      if (isCopy && (mirror === undefined || mirror.stopReason !== undefined)) {
        return call.finish(unavailable("it is no longer mirrored"));
      }
      // A promotion skips ids without writing a record, so a registry that has read the log before it must read again.
      if (logId.endsWith(OF_MIRROR) !== isCopy) return call.finish(false);
      // A reader that found no topic has seen all of an empty one.
      if (logId === NO_LOG ? offset !== 0 : historyIn(logId) !== history) return call.finish(false);
      if (topic === undefined) return this.#createTopic(call);
      if (rejectPartitions(topic, call)) return;
      const retry = (reason: string, isInDoubt = false) => {
        if (isInDoubt) sentTo = history;
        call.retry(reason);
      };
      this.#send(topic, { offset, records, isCopy }, { ...call, retry }, ({ status }) => {
        if (status === STATUS.ok || sentTo === null) return call.finish(status === STATUS.ok);
        // The conflict may be with an earlier attempt of this call.
        this.#send(topic, { offset, records: [] }, call, (page) => call.finish(startsWith(page, offset, records)));
      });
    });
  }

  /** Fails the calls in progress and all later ones. */
  stop(): void {
    this.#isStopped = true;
    for (const handler of this.peerHandlers) handler.stop();
    for (const call of [...this.#calls]) call.finish(unavailable("this node is shutting down"));
  }

  /** Runs `attempt` with the current topic until it finishes the call or the call times out. */
  #call<Result>(
    done: (result: Result | SchemaLogError) => void,
    attempt: (topic: TopicImage | undefined, call: Call<Result>) => void,
  ): void {
    const { ports, image, syncMetadata } = this.#options;
    const { timers } = ports;
    let lastReason = "the request timed out";
    let backoffMs = BACKOFF_MS_MIN;
    let backoff: TimerHandle | null = null;
    const deadline = timers.set(CALL_TIMEOUT_MS, () => call.finish(unavailable(lastReason)));
    const call: Call<Result> = {
      finish: (result) => {
        if (!this.#calls.delete(call)) return;
        deadline.cancel();
        backoff?.cancel();
        timers.defer(() => done(result));
      },
      retry: (reason) => {
        if (!this.#calls.has(call)) return;
        lastReason = reason;
        backoff = timers.set(backoffMs, start);
        backoffMs = Math.min(2 * backoffMs, BACKOFF_MS_MAX);
      },
    };
    const start = () =>
      syncMetadata((isCurrent) => {
        if (!this.#calls.has(call)) return;
        if (!isCurrent) return call.retry("this node cannot reach the controller");
        attempt(topicNamed(image(), SCHEMAS_TOPIC), call);
      });
    this.#calls.add(call);
    if (this.#isStopped) this.stop();
    else start();
  }

  #createTopic(call: Call<never>): void {
    const { config, topics, propose } = this.#options;
    const command = topics.command(schemasTopicRequest(config.options.offsetsTopicReplicationFactor));
    propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      const reason = `cannot create topic ${SCHEMAS_TOPIC}: ${message}`;
      if (error === errorCodes.INVALID_TOPIC_EXCEPTION) return call.finish(new SchemaLogError("invalidTopic", reason));
      const exists = error === errorCodes.NONE || error === errorCodes.TOPIC_ALREADY_EXISTS;
      call.retry(exists ? "the topic has just been created" : reason);
    });
  }

  /** Sends a request to the leader. Passes on a success or a conflict, and retries or fails the call otherwise. */
  #send(
    { topicId, partitions }: TopicImage,
    body: Pick<LeaderRequest, "offset" | "records"> & { readonly isCopy?: boolean },
    call: Call<never>,
    onResponse: (response: LeaderResponse) => void,
  ): void {
    const { options, ports, addressOf } = this.#options;
    if (this.#isStopped) return;
    const { leader, leaderEpoch } = partitions[0]!;
    if (leader === NO_LEADER) return call.retry("its partition has no leader");
    const request = { topicId, leaderEpoch, isCopy: false, ...body };
    const onResult = (response: LeaderResponse | Error) => {
      if (response instanceof ProtocolError) return call.retry(`node ${leader} sent a malformed response`, true);
      if (response instanceof Error) {
        return call.retry(`the request to node ${leader} failed: ${response.message}`, true);
      }
      const { status, message } = response;
      if (status === STATUS.ok || status === STATUS.conflict) onResponse(response);
      else if (status === STATUS.invalidTopic) call.finish(new SchemaLogError("invalidTopic", message));
      else if (status === STATUS.tooLarge) call.finish(new SchemaLogError("tooLarge", message));
      else call.retry(message, status === STATUS.inDoubt);
    };
    if (leader === options.nodeId) return this.#serveLocally(request, onResult);
    const address = addressOf(leader);
    if (address === undefined) call.retry(`the address of node ${leader} is not known`);
    else sendPeerRequest(SCHEMA_LOG, ports, address, request, onResult);
  }

  /** Local calls are encoded too, so that a page never shares memory with the log. */
  #serveLocally(request: LeaderRequest, done: (response: LeaderResponse | Error) => void): void {
    const { body, response } = SCHEMA_LOG;
    const copy = decodeMessage(body, body.encode(request));
    if (copy instanceof ProtocolError) return;
    this.#leader.handle(copy, (result) => done(decodeMessage(response, response.encode(result))));
  }
}

/** Changes when the log loses records, so that readers rebuild their state even if the log has grown back. */
function logIdOf(topic: TopicImage, startOffset: number): string {
  const start = startOffset > 0 ? `/${startOffset}` : "";
  return schemaHistoryOf(topic) + start + (topic.mirror === undefined ? "" : OF_MIRROR);
}

function historyIn(logId: string): string {
  return logId.split("/", 1)[0]!;
}

/** Fails the call and returns true if the topic has more than one partition. */
function rejectPartitions(topic: TopicImage, call: Call<never>): boolean {
  const problem = checkPartitionCount(topic);
  if (problem !== null) call.finish(new SchemaLogError("invalidTopic", problem));
  return problem !== null;
}

/** Returns whether a page that was read from `offset` starts with the records, or an error if that cannot be known. */
function startsWith(page: LeaderResponse, offset: number, records: readonly SchemaRecord[]): boolean | SchemaLogError {
  const endOffset = offset + records.length;
  // A page holds whole batches.
  if (page.nextOffset < endOffset) return false;
  const found = page.records.filter((record) => record.offset < endOffset);
  const isSame = found.every(({ offset: at, key, value }) => {
    const record = records[at - offset]!;
    return isEqual(key, record.key) && isEqual(value, record.value);
  });
  return isSame && found.length < records.length ? unknownOutcome("compacted") : isSame;
}

function isEqual(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === null || b === null) return a === b;
  if (a.length !== b.length) return false;
  for (let index = 0; index < a.length; index++) if (a[index] !== b[index]) return false;
  return true;
}

function unknownOutcome(cause: "deleted or truncated" | "compacted"): SchemaLogError {
  return new SchemaLogError("unavailable", `the outcome of the append is unknown: topic ${SCHEMAS_TOPIC} was ${cause}`);
}

function unavailable(reason: string): SchemaLogError {
  return new SchemaLogError("unavailable", `topic ${SCHEMAS_TOPIC} is unavailable: ${reason}`);
}
