/**
 * Reads and appends on the leader of `_schemas-0`.
 *
 * Invariants:
 * - A request is served only in the leader epoch that it names. The caller has confirmed that this epoch was current
 *   after its call began, so no later leader can have acknowledged anything before then.
 * - The end of the log is the last stable offset, once the high watermark has reached the start of the epoch. An append
 *   never follows an open transaction, so that end covers every acknowledged append.
 * - The end offset is compared and the batch is appended in one synchronous step.
 * - A conflict is reported only when it is committed, so the caller's next read makes progress.
 */
import { encodeBatch, errorCodes, errorInfo, ProtocolError } from "@chronik/kafka-protocol";
import type { LoadedPart } from "@chronik/wal";
import { SCHEMAS_TOPIC } from "../metadata/index.ts";
import type { Partition } from "../partitions/index.ts";
import { appendCopies, batchOf, checkProducedBatch } from "../partitions/index.ts";
import type { BrokerPorts } from "../ports.ts";
import { type LeaderRequest, type LeaderResponse, STATUS, statusResponse } from "./messages.ts";
import { PAGE_BYTES, readPage } from "./read-page.ts";
import { checkConfig } from "./schemas-topic.ts";

/** How long a request waits for a commit. Shorter than the timeout of a peer request. */
const COMMIT_TIMEOUT_MS = 3000;

type Respond = (response: LeaderResponse) => void;

export interface SchemaLogLeaderOptions extends Pick<BrokerPorts, "clock" | "timers" | "decompression"> {
  /** Returns the local replica of the topic's first partition. */
  readonly partition: (topicId: string) => Partition | undefined;
}

export class SchemaLogLeader {
  readonly #options: SchemaLogLeaderOptions;

  constructor(options: SchemaLogLeaderOptions) {
    this.#options = options;
  }

  /** Calls `respond` once, possibly synchronously. */
  handle(request: LeaderRequest, respond: Respond): void {
    const partition = this.#leading(request, respond);
    if (partition === null) return;
    if (request.records.length === 0) {
      return this.#read(partition, request, (page) =>
        respond({ ...page, startOffset: partition.replica.logStartOffset }),
      );
    }
    const problem = checkConfig(partition.config);
    if (problem !== null) respond(statusResponse(STATUS.invalidTopic, problem));
    else this.#append(partition, request, respond);
  }

  /** Returns the partition if this node leads it in the request's epoch. Otherwise responds, and returns null. */
  #leading({ topicId, leaderEpoch }: LeaderRequest, respond: Respond): Partition | null {
    const partition = this.#options.partition(topicId);
    if (partition?.topic === SCHEMAS_TOPIC && partition.leadingEpoch === leaderEpoch) return partition;
    respond(retryAfter(errorCodes.NOT_LEADER_OR_FOLLOWER));
    return null;
  }

  #read(partition: Partition, request: LeaderRequest, respond: Respond): void {
    if (partition.highWatermark < partition.epochStartOffset!) {
      return this.#afterCommit(partition, request, respond, () => this.#read(partition, request, respond));
    }
    const { replica, lastStableOffset: endOffset } = partition;
    const offset = Math.max(request.offset, replica.logStartOffset);
    if (offset >= endOffset) return respond({ ...statusResponse(STATUS.ok), nextOffset: endOffset, endOffset });
    const range = { offset, endOffset, bytesMax: PAGE_BYTES };
    const read = (loaded: LoadedPart | null) => {
      if (this.#leading(request, respond) === null) return;
      respond(this.#page(partition, { ...range, ...(loaded && { loaded }) }));
    };
    if (replica.isRecent(offset)) read(null);
    else replica.readAhead(range, read);
  }

  #page(partition: Partition, range: Parameters<typeof readPage>[1]): LeaderResponse {
    try {
      const { records, nextOffset } = readPage(partition, range, this.#options.decompression);
      if (nextOffset === range.offset) return statusResponse(STATUS.retry, "the records are not readable yet");
      return { ...statusResponse(STATUS.ok), records: [...records], nextOffset, endOffset: range.endOffset };
    } catch (error) {
      const message = `cannot read ${SCHEMAS_TOPIC} from offset ${range.offset}: ${(error as Error).message}`;
      if (error instanceof ProtocolError) return statusResponse(STATUS.invalidTopic, message);
      partition.fail(error as Error);
      return statusResponse(STATUS.retry, message);
    }
  }

  #append(partition: Partition, request: LeaderRequest, respond: Respond): void {
    const { logEndOffset } = partition.replica;
    if (logEndOffset !== request.offset) return this.#reportConflict(partition, request, respond);
    const timestamp = this.#options.clock.nowMs();
    const records = request.records.map((record) => ({ timestamp, ...record }));
    const bytes = encodeBatch({ baseOffset: request.isCopy ? logEndOffset : 0, records });
    const bytesMax = partition.config.maxMessageBytes;
    const checked = checkProducedBatch(bytes, { bytesMax });
    const reject = (error: number) => {
      if (error !== errorCodes.MESSAGE_TOO_LARGE) return respond(retryAfter(error));
      const message =
        `a batch of ${bytes.length} bytes is too large for topic ${SCHEMAS_TOPIC}, whose max.message.bytes is ` +
        `${bytesMax}; raise that setting or use a smaller schema`;
      respond(statusResponse(STATUS.tooLarge, message));
    };
    if (checked.kind === "refused") return reject(checked.error);
    const committed = (error: number) =>
      respond(error === errorCodes.NONE ? statusResponse(STATUS.ok) : { ...retryAfter(error), status: STATUS.inDoubt });
    if (request.isCopy) {
      const error = appendCopies(partition, [batchOf(bytes)]);
      if (error !== errorCodes.NONE) return reject(error);
      return partition.watch(partition.replica.logEndOffset, this.#deadlineMs(), { durable: () => {}, committed });
    }
    const outcome = partition.append(checked.batch, { acks: "all", deadlineMs: this.#deadlineMs() }, committed);
    if (outcome.kind === "refused") reject(outcome.error);
  }

  #reportConflict(partition: Partition, request: LeaderRequest, respond: Respond): void {
    const isCommitted = () => partition.lastStableOffset > request.offset;
    if (isCommitted() || partition.replica.logEndOffset < request.offset) {
      return respond(statusResponse(STATUS.conflict));
    }
    this.#afterCommit(partition, request, respond, () => {
      if (isCommitted()) respond(statusResponse(STATUS.conflict));
      else respond(statusResponse(STATUS.retry, "a producer has an open transaction in the topic"));
    });
  }

  /** Calls `next` when the current log is committed and this node still leads. Otherwise responds. */
  #afterCommit(partition: Partition, request: LeaderRequest, respond: Respond, next: () => void): void {
    const committed = (error: number) => {
      if (error !== errorCodes.NONE) respond(retryAfter(error));
      else if (this.#leading(request, respond) !== null) next();
    };
    partition.watch(partition.replica.logEndOffset, this.#deadlineMs(), {
      durable: () => {},
      committed: (error) => this.#options.timers.defer(() => committed(error)),
    });
  }

  #deadlineMs(): number {
    return this.#options.clock.monotonicMs() + COMMIT_TIMEOUT_MS;
  }
}

function retryAfter(error: number): LeaderResponse {
  return statusResponse(STATUS.retry, `the leader responded with ${errorInfo(error)?.name ?? error}`);
}
