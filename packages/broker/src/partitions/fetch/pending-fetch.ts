import { errorCodes, type fetch, type ResponseInputOf } from "@chronik/kafka-protocol";
import type { MetadataImage } from "../../metadata/index.ts";
import { LeaderHints } from "../leader-hint.ts";
import { DEBUGGING_REPLICA_ID, findReadable, findReplica, forConsumer, type ServingRole } from "../partition-lookup.ts";
import type { PartitionServices } from "../services.ts";
import { ClosestReplica } from "./closest-replica.ts";
import { type DiskFetches, readRecent } from "./disk-fetches.ts";
import { FetchBudget } from "./fetch-budget.ts";
import { FetchMemory } from "./fetch-memory.ts";
import type { FetchResults } from "./fetch-session.ts";
import type { FetchSessions } from "./fetch-sessions.ts";
import { type FetchedPartition, type FetchRules, READ_COMMITTED } from "./fetched-partition.ts";
import { type FetchedTopic, type ReceivedFetch, usesTopicIds } from "./received-fetch.ts";

type FetchResponse = ResponseInputOf<typeof fetch>;

/** The first version that followers serve, and that has the client's rack (KIP-392). */
const RACK_VERSION = 11;
/** The first versions that return the current leader and its endpoint (KIP-951). */
const LEADER_HINT_VERSION = 12;
const LEADER_ENDPOINT_VERSION = 16;

/** State shared by all fetches of a node. */
export interface FetchNode {
  readonly services: PartitionServices;
  readonly disk: DiskFetches;
  readonly sessions: FetchSessions;
}

/**
 * A fetch that has not responded yet. It tracks the data available in its partitions, and reads once there is enough
 * and the response memory pool has space.
 */
export abstract class PendingFetch implements FetchResults {
  protected readonly node: FetchNode;
  protected readonly received: ReceivedFetch;
  /** In the order in which they may use the response's byte budget. */
  readonly parts: FetchedPartition[] = [];
  /** Set once the fetch has records to read. */
  memory: FetchMemory | undefined;
  readonly #rules: FetchRules;
  readonly #budget: FetchBudget;
  readonly #role: ServingRole;
  /** Null if the client is never redirected to a follower. */
  readonly #closest: ClosestReplica | null;
  #availableBytes = 0;
  #isUrgent = false;
  /**
   * What the memory pool allowed when the read of recent records began. It still holds afterward, because later
   * responses on this connection may have filled the pool meanwhile, and those wait for this one.
   */
  #allowedBytes = 0;

  constructor(node: FetchNode, received: ReceivedFetch) {
    const { request, context } = received;
    this.node = node;
    this.received = received;
    this.#budget = new FetchBudget(request.maxBytes, context, node.services.options.fetchBytesMax);
    const minBytes = Math.min(request.minBytes, this.#budget.responseBytesMax);
    const consumer = context.connection ?? node;
    this.#rules = {
      fetchVersion: context.apiVersion,
      isolationLevel: request.isolationLevel,
      minBytes,
      consumer,
      bytesMax: this.#budget.responseBytesMax,
    };
    const hasRack = context.apiVersion >= RACK_VERSION && request.rackId !== "";
    const mayRedirect = hasRack && node.services.options.replicaSelector === "rackAware";
    this.#role = servingRole(received);
    this.#closest = mayRedirect ? new ClosestReplica(request.rackId, context.listener) : null;
  }

  /** Sends the records that were read. */
  protected abstract sendResponse(): void;

  /** Refreshes the state of the partitions. Returns true if the fetch should respond. */
  refresh(parts: Iterable<FetchedPartition>): boolean {
    const image = this.node.services.image();
    for (const part of parts) {
      this.#availableBytes -= part.availableBytes;
      this.update(part, image, this.findTopic(image, part.topic));
    }
    return this.suffices;
  }

  /** Called when the wait for data ends. */
  onWaitEnded(): void {
    this.received.context.woken?.();
  }

  /** Reads as much as fits and responds. */
  readAndRespond(): void {
    const parts = this.parts.filter(({ availableBytes }) => availableBytes > 0);
    const { memoryBytes, bytesMax } = this.#budget;
    if (memoryBytes === 0 && parts.length > 0) return this.#awaitMemory();
    const { buffers } = this.node.services.ports;
    if (buffers !== undefined && parts.length > 0) this.memory ??= new FetchMemory(buffers);
    const isRecent = parts.every((part) => part.isRecent);
    this.#allowedBytes = isRecent ? memoryBytes : 0;
    if (isRecent) readRecent(this, parts, bytesMax);
    else this.node.disk.read(this, parts, bytesMax);
  }

  /**
   * Called when all reads are complete. If a batch exceeds the available memory, it is dropped and read again later.
   */
  respond(): void {
    const bytes = this.#recordsBytes();
    if (bytes <= this.#allowedBytes || this.#budget.allows(bytes)) return this.sendResponse();
    for (const part of this.parts) part.drop();
    this.memory?.release();
    this.#awaitMemory();
  }

  #awaitMemory(): void {
    this.#budget.awaitMemory(
      () => {
        this.refresh(this.parts);
        this.readAndRespond();
      },
      () => this.abandon(),
    );
  }

  /** Ends a waiting fetch whose connection has closed. */
  abandon(): void {
    this.received.respond(null);
  }

  #recordsBytes(): number {
    return this.parts.reduce((sum, { records }) => sum + records.byteLength, 0);
  }

  /** Whether there is enough data, or a condition that waiting would not resolve. */
  protected get suffices(): boolean {
    return this.#isUrgent || this.#availableBytes >= this.#rules.minBytes;
  }

  protected update(part: FetchedPartition, image: MetadataImage, topic: ReturnType<typeof findReadable>): void {
    const found = forConsumer(findReplica(this.node.services, topic, part.wanted, this.#role));
    part.update(found, this.#rules);
    // A follower may lack records that the leader has, so only the leader makes a consumer reset or rewind.
    if (part.isUrgent && this.#role === "inSync" && "partition" in found && found.partition.state === "follower") {
      part.update({ error: errorCodes.NOT_LEADER_OR_FOLLOWER, image: found.image }, this.#rules);
    }
    if (this.#closest !== null && "partition" in found) {
      part.redirect(part.isUrgent ? -1 : this.#closest.find(image, found.partition, part.wanted.fetchOffset));
    }
    this.#availableBytes += part.availableBytes;
    if (part.isUrgent || part.preferredReadReplica >= 0) this.#isUrgent = true;
  }

  protected findTopic(image: MetadataImage, { topic, topicId }: FetchedTopic): ReturnType<typeof findReadable> {
    const { context } = this.received;
    return findReadable(image, usesTopicIds(context) ? { topicId } : { name: topic }, context);
  }

  mayHaveMore(part: FetchedPartition): boolean {
    if (part.isUrgent || part.preferredReadReplica >= 0) return true;
    const { highWatermark, lastStableOffset, wanted } = part;
    const endOffset = this.#rules.isolationLevel === READ_COMMITTED ? lastStableOffset : highWatermark;
    if (wanted.fetchOffset < endOffset || wanted.fetchOffset > highWatermark) return true;
    // There is no notification when a follower loses its leader.
    if (part.partition!.leadingEpoch === undefined) return true;
    const { log } = part.partition!.replica;
    // Shortly after a truncation, not all of the log is readable, and there is no notification when that ends.
    if (log.readableEndOffset < log.logEndOffset) return true;
    // A closer follower may be about to catch up.
    return this.#closest?.hasCandidate(this.node.services.image(), part.partition!) === true;
  }

  /**
   * Charges the response to the client's quota. If that is exceeded, the client gets an empty response and retries
   * later (KIP-219).
   */
  protected isOverQuota(): boolean {
    const { quota } = this.received.context;
    return quota?.takeFetched(this.#recordsBytes()) === false;
  }

  protected send(sessionId: number, responses: FetchResponse["responses"]): void {
    const { context, respond } = this.received;
    for (const { records, partition, errorCode } of this.parts) {
      if (partition === null) continue;
      this.node.services.stats.bytesOut += records.byteLength;
      partition.traffic.bytesOut += records.byteLength;
      partition.traffic.fetched++;
      if (errorCode !== errorCodes.NONE) partition.traffic.fetchFailures++;
    }
    const { memory } = this;
    if (memory !== undefined) {
      context.afterResponse?.(
        () => memory.release(),
        (chunk) => memory.mayTransfer(chunk),
      );
    }
    // Otherwise a client could conclude from empty responses that compaction has removed the records.
    const throttleTimeMs = this.parts.some(({ awaitsTier }) => awaitsTier) && this.#recordsBytes() === 0 ? 1 : 0;
    const response = { throttleTimeMs, errorCode: errorCodes.NONE, sessionId, responses };
    if (!this.#isUrgent || context.apiVersion < LEADER_HINT_VERSION) return respond(response);
    const hints = new LeaderHints(this.node.services.image(), context.listener);
    for (const part of this.parts) {
      if (part.rejectedImage !== null) part.currentLeader = hints.hint(part.rejectedImage);
    }
    respond(
      context.apiVersion < LEADER_ENDPOINT_VERSION ? response : { ...response, nodeEndpoints: hints.endpoints() },
    );
  }
}

function servingRole({ request, context }: ReceivedFetch): ServingRole {
  if (context.apiVersion < RACK_VERSION) return "leader";
  const isDebugging =
    request.replicaId === DEBUGGING_REPLICA_ID || request.replicaState.replicaId === DEBUGGING_REPLICA_ID;
  return isDebugging ? "any" : "inSync";
}
