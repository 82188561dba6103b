/** Decodes the frames of a journal into what the processes did: fetches, commits, sends and group changes. */
import { nodeDecompression } from "@chronik/common/compression";
import * as kafka from "@chronik/kafka-protocol";
import type { JournalEntry } from "../journal.ts";
import { textOf } from "../operator.ts";

/** The result of a write request. */
export interface Outcome {
  /** The broker's error. It is known even if a fault dropped the response. */
  readonly error: string | null;
  readonly response: "received" | "lost" | "none";
}

export interface Offsets {
  /** Such as `orders-1`. */
  readonly partition: string;
  readonly first: number;
  readonly last: number;
}

export interface SentRecord {
  readonly key: string | null;
  readonly value: string | null;
  /** The values of its headers. */
  readonly headerValues?: readonly (string | null)[];
}

type KafkaEvent =
  /** The first fetch request for a partition after a start or an assignment. */
  | { readonly kind: "position"; readonly partition: string; readonly offset: number }
  | ({ readonly kind: "fetch" } & Offsets)
  | ({ readonly kind: "acknowledge"; readonly type: "accepts" | "releases" | "rejects" } & Offsets & Outcome)
  | ({
      readonly kind: "commit";
      readonly group: string;
      readonly partition: string;
      readonly offset: number;
      readonly isTransactional: boolean;
    } & Outcome)
  | ({
      readonly kind: "produce";
      readonly partition: string;
      readonly records: readonly SentRecord[];
      /** The offset of the first record, if the broker responded with one. */
      readonly offset: number | null;
      /** When the response arrived or was lost. Null if there was none. */
      readonly respondedAtMs: number | null;
      readonly node: number;
      readonly version: number;
      readonly acks: number;
      /** The producer id, epoch and sequence, by which the broker recognizes a retry. Null without idempotence. */
      readonly sequence: string | null;
      readonly isTransactional: boolean;
    } & Outcome)
  | ({ readonly kind: "endTransaction"; readonly commits: boolean } & Outcome)
  | { readonly kind: "assignment"; readonly group: string; readonly partitions: readonly string[] }
  | { readonly kind: "leave"; readonly group: string }
  /** A metadata response, with the leader of each partition. */
  | { readonly kind: "leaders"; readonly leaders: ReadonlyMap<string, number> }
  /** The coordinator no longer knows the member. */
  | {
      readonly kind: "expelled";
      readonly group: string;
      /** Set if the member sent no heartbeat for longer than its session timeout. */
      readonly silence: { readonly durationMs: number; readonly sessionTimeoutMs: number } | null;
    }
  | { readonly kind: "groupError"; readonly group: string; readonly api: string; readonly error: string }
  | { readonly kind: "undecodable"; readonly reason: string };

type Request = Extract<JournalEntry, { kind: "request" }>;
type Response = Extract<JournalEntry, { kind: "response" }>;

/** A write has the time of its request, and everything else the time of its response. */
export type Activity =
  | Exclude<JournalEntry, { kind: "request" | "response" | "cluster" }>
  | (KafkaEvent & { readonly atMs: number; readonly process: string });

const ACKNOWLEDGE_TYPES = [undefined, "accepts", "releases", "rejects"] as const;
const EXPELLED: ReadonlySet<unknown> = new Set(["UNKNOWN_MEMBER_ID", "FENCED_MEMBER_EPOCH"]);

/** Returns the activities in time order. A frame that cannot be decoded becomes an activity too. */
export function activitiesOf(journal: readonly JournalEntry[]): Activity[] {
  const responses = new Map(journal.flatMap((entry) => (entry.kind === "response" ? [[entry.request, entry]] : [])));
  const topicNames = new Map<string, string>();
  const decoders = new Map<string, ProcessDecoder>();
  const activities: Activity[] = [];
  for (const entry of journal) {
    if (entry.kind === "start") decoders.delete(entry.process);
    if (entry.kind === "cluster") continue;
    if (entry.kind !== "request" && entry.kind !== "response") {
      activities.push(entry);
      continue;
    }
    const { atMs, process } = entry;
    const decoder = decoders.getOrInsertComputed(process, () => new ProcessDecoder(topicNames));
    try {
      const events =
        entry.kind === "request" ? decoder.sent(entry, responses.get(entry.frame)) : decoder.received(entry);
      for (const event of events) activities.push({ ...event, atMs, process });
    } catch (error) {
      activities.push({ kind: "undecodable", reason: (error as Error).message, atMs, process });
    }
  }
  return activities;
}

/** A request and its response, if there is one. */
export class Exchange {
  readonly header: kafka.RequestHeader;
  readonly #request: Uint8Array;
  readonly #response: Response | undefined;

  constructor(request: Uint8Array, response: Response | undefined) {
    this.header = kafka.decodeRequest(request);
    this.#request = request;
    this.#response = response;
  }

  get respondedAtMs(): number | null {
    return this.#response?.atMs ?? null;
  }

  request<Api extends kafka.AnyApi>(api: Api): kafka.RequestOf<Api> {
    return kafka.decodeRequestBody(api, this.#request, this.header) as kafka.RequestOf<Api>;
  }

  response<Api extends kafka.AnyApi>(api: Api): kafka.ResponseOf<Api> | undefined {
    if (this.#response === undefined) return undefined;
    const { frame } = this.#response;
    return kafka.decodeResponse({ api, version: this.header.apiVersion, frame }).body as kafka.ResponseOf<Api>;
  }

  outcome(errorCode = 0): Outcome {
    const response = this.#response === undefined ? "none" : this.#response.isLost ? "lost" : "received";
    return { error: errorName(errorCode), response };
  }
}

interface Membership {
  readonly sessionTimeoutMs: number;
  /** When the coordinator last accepted a request of the member. */
  aliveAtMs: number;
  isExpelled?: boolean;
}

/** Decodes the traffic of one incarnation of a process. */
export class ProcessDecoder {
  /** By topic id. */
  readonly #topicNames: Map<string, string>;
  /** The latest fetch offset by partition. Incremental fetch requests omit the partitions that have not changed. */
  readonly #positions = new Map<string, number>();
  readonly #memberships = new Map<string, Membership>();

  constructor(topicNames: Map<string, string>) {
    this.#topicNames = topicNames;
  }

  *sent({ frame, node }: Request, response: Response | undefined): Generator<KafkaEvent> {
    const exchange = new Exchange(frame, response);
    switch (exchange.header.api) {
      case kafka.fetch:
        for (const { partition, offset } of this.fetchOffsets(exchange)) {
          if (!this.#positions.has(partition)) yield { kind: "position", partition, offset };
          this.#positions.set(partition, offset);
        }
        return;
      case kafka.produce:
        return yield* this.#produce(exchange, node);
      case kafka.leaveGroup:
        return yield { kind: "leave", group: exchange.request(kafka.leaveGroup).groupId };
      case kafka.consumerGroupHeartbeat: {
        const { groupId, memberEpoch } = exchange.request(kafka.consumerGroupHeartbeat);
        if (memberEpoch < 0) yield { kind: "leave", group: groupId };
        return;
      }
      case kafka.offsetCommit:
        return yield* this.#commit(exchange, kafka.offsetCommit);
      case kafka.txnOffsetCommit:
        return yield* this.#commit(exchange, kafka.txnOffsetCommit);
      case kafka.shareFetch:
        return yield* this.#acknowledge(exchange, kafka.shareFetch);
      case kafka.shareAcknowledge:
        return yield* this.#acknowledge(exchange, kafka.shareAcknowledge);
      case kafka.endTxn: {
        const outcome = exchange.outcome(exchange.response(kafka.endTxn)?.errorCode);
        yield { kind: "endTransaction", commits: exchange.request(kafka.endTxn).committed, ...outcome };
      }
    }
  }

  *received(response: Response): Generator<KafkaEvent> {
    const { atMs } = response;
    const exchange = new Exchange(response.request, response);
    if (response.isLost) return;
    switch (exchange.header.api) {
      case kafka.metadata: {
        const leaders = new Map<string, number>();
        for (const { topicId, name, partitions } of exchange.response(kafka.metadata)!.topics) {
          if (name !== null) this.#topicNames.set(topicId, name);
          for (const { partitionIndex, leaderId } of partitions) leaders.set(`${name}-${partitionIndex}`, leaderId);
        }
        return yield { kind: "leaders", leaders };
      }
      case kafka.fetch:
        return yield* this.#fetch(exchange);
      case kafka.shareFetch:
        for (const topic of exchange.response(kafka.shareFetch)!.responses) {
          for (const { partitionIndex, acquiredRecords } of topic.partitions) {
            const partition = this.#partition(topic, partitionIndex);
            for (const { firstOffset: first, lastOffset: last } of acquiredRecords) {
              yield { kind: "fetch", partition, first, last };
            }
          }
        }
        return;
      case kafka.joinGroup: {
        const { groupId, sessionTimeoutMs } = exchange.request(kafka.joinGroup);
        const { errorCode } = exchange.response(kafka.joinGroup)!;
        if (errorCode === 0) this.#memberships.set(groupId, { sessionTimeoutMs, aliveAtMs: atMs });
        return yield* this.#groupResponse(groupId, "JoinGroup", errorCode, atMs);
      }
      case kafka.syncGroup: {
        const { groupId } = exchange.request(kafka.syncGroup);
        const { errorCode, assignment } = exchange.response(kafka.syncGroup)!;
        yield* this.#groupResponse(groupId, "SyncGroup", errorCode, atMs);
        if (errorCode !== 0 || assignment.length === 0) return;
        const { assignedPartitions } = kafka.consumerProtocolAssignment.decode(assignment).value;
        const topics = assignedPartitions.map(({ topic: name, partitions }) => ({ name, partitions }));
        return yield this.#assignment(groupId, topics);
      }
      case kafka.heartbeat: {
        const { errorCode } = exchange.response(kafka.heartbeat)!;
        return yield* this.#groupResponse(exchange.request(kafka.heartbeat).groupId, "Heartbeat", errorCode, atMs);
      }
      case kafka.offsetCommit: {
        const errorCode = exchange.response(kafka.offsetCommit)!.topics[0]?.partitions[0]?.errorCode ?? 0;
        // Other errors are part of the commit's own activity.
        if (errorCode !== 0 && !EXPELLED.has(errorName(errorCode))) return;
        return yield* this.#groupResponse(
          exchange.request(kafka.offsetCommit).groupId,
          "OffsetCommit",
          errorCode,
          atMs,
        );
      }
      case kafka.consumerGroupHeartbeat: {
        const { groupId } = exchange.request(kafka.consumerGroupHeartbeat);
        const { errorCode, assignment } = exchange.response(kafka.consumerGroupHeartbeat)!;
        yield* this.#groupResponse(groupId, "ConsumerGroupHeartbeat", errorCode, atMs);
        if (assignment !== null) yield this.#assignment(groupId, assignment.topicPartitions);
      }
    }
  }

  /** Returns the offsets that a fetch request asks for. */
  *fetchOffsets(exchange: Exchange): Generator<{ partition: string; offset: number }> {
    for (const { topic, topicId, partitions } of exchange.request(kafka.fetch).topics) {
      for (const { partition, fetchOffset: offset } of partitions) {
        yield { partition: this.#partition({ name: topic, topicId }, partition), offset };
      }
    }
  }

  *#fetch(exchange: Exchange): Generator<KafkaEvent> {
    for (const { topic, topicId, partitions } of exchange.response(kafka.fetch)!.responses) {
      for (const { partitionIndex, records } of partitions) {
        const headers = [...kafka.readBatches(records ?? new Uint8Array())].map(({ header }) => header);
        const data = headers.filter(({ attributes }) => !kafka.isControlBatch(attributes));
        if (data.length === 0) continue;
        const partition = this.#partition({ name: topic, topicId }, partitionIndex);
        // The broker returns whole batches, and the client skips the records before its position.
        const first = Math.max(data[0]!.baseOffset, this.#positions.get(partition) ?? 0);
        const last = data.at(-1)!.baseOffset + data.at(-1)!.lastOffsetDelta;
        if (first <= last) yield { kind: "fetch", partition, first, last };
      }
    }
  }

  *#produce(exchange: Exchange, node: number): Generator<KafkaEvent> {
    const { acks, transactionalId, topicData } = exchange.request(kafka.produce);
    const responses = exchange.response(kafka.produce)?.responses;
    for (const topic of topicData) {
      const results = responses?.find((each) => isSameTopic(each, topic))?.partitionResponses;
      for (const { index, records: bytes } of topic.partitionData) {
        const [batch] = kafka.readBatches(bytes ?? new Uint8Array());
        if (batch === undefined) continue;
        const { producerId, producerEpoch, baseSequence } = batch.header;
        const records = kafka.decodeRecords(bytes!, 0, { compression: nodeDecompression });
        const result = results?.find((each) => each.index === index);
        yield {
          kind: "produce",
          partition: this.#partition(topic, index),
          records: records.map(({ key, value, headers }) => ({
            key: textOf(key),
            value: textOf(value),
            headerValues: headers.map((header) => textOf(header.value)),
          })),
          offset: result?.errorCode === 0 ? result.baseOffset : null,
          respondedAtMs: exchange.respondedAtMs,
          node,
          version: exchange.header.apiVersion,
          acks,
          sequence: producerId === kafka.NO_PRODUCER_ID ? null : `${producerId}/${producerEpoch}/${baseSequence}`,
          isTransactional: transactionalId !== null,
          ...exchange.outcome(result?.errorCode),
        };
      }
    }
  }

  *#commit(exchange: Exchange, api: typeof kafka.offsetCommit | typeof kafka.txnOffsetCommit): Generator<KafkaEvent> {
    const { groupId: group, topics } = exchange.request(api);
    const responses = exchange.response(api)?.topics;
    const isTransactional = api === kafka.txnOffsetCommit;
    for (const topic of topics) {
      const results = responses?.find((each) => isSameTopic(each, topic))?.partitions;
      for (const { partitionIndex, committedOffset: offset } of topic.partitions) {
        const outcome = exchange.outcome(results?.find((each) => each.partitionIndex === partitionIndex)?.errorCode);
        const partition = this.#partition(topic, partitionIndex);
        yield { kind: "commit", group, partition, offset, isTransactional, ...outcome };
      }
    }
  }

  *#acknowledge(
    exchange: Exchange,
    api: typeof kafka.shareFetch | typeof kafka.shareAcknowledge,
  ): Generator<KafkaEvent> {
    const response = exchange.response(api);
    for (const topic of exchange.request(api).topics) {
      const results = response?.responses.find((each) => each.topicId === topic.topicId)?.partitions;
      for (const { partitionIndex, acknowledgementBatches } of topic.partitions) {
        const result = results?.find((each) => each.partitionIndex === partitionIndex);
        const errorCode = result && "acknowledgeErrorCode" in result ? result.acknowledgeErrorCode : result?.errorCode;
        const outcome = exchange.outcome(response?.errorCode || (errorCode as number | undefined));
        const partition = this.#partition(topic, partitionIndex);
        for (const { firstOffset, lastOffset, acknowledgeTypes } of acknowledgementBatches) {
          // There is either one type for the whole range, or one per offset.
          for (const [index, code] of acknowledgeTypes.entries()) {
            const type = ACKNOWLEDGE_TYPES[code];
            const first = firstOffset + index;
            const last = acknowledgeTypes.length === 1 ? lastOffset : first;
            if (type !== undefined) yield { kind: "acknowledge", type, partition, first, last, ...outcome };
          }
        }
      }
    }
  }

  *#groupResponse(group: string, api: string, errorCode: number, atMs: number): Generator<KafkaEvent> {
    const error = errorName(errorCode);
    const membership = this.#memberships.get(group);
    if (EXPELLED.has(error)) {
      if (membership?.isExpelled) return;
      if (membership !== undefined) membership.isExpelled = true;
      const durationMs = atMs - (membership?.aliveAtMs ?? atMs);
      const { sessionTimeoutMs = Number.POSITIVE_INFINITY } = membership ?? {};
      yield {
        kind: "expelled",
        group,
        silence: durationMs > sessionTimeoutMs ? { durationMs, sessionTimeoutMs } : null,
      };
      return;
    }
    if (membership !== undefined && (error === null || error === "REBALANCE_IN_PROGRESS")) membership.aliveAtMs = atMs;
    // Every first join gets MEMBER_ID_REQUIRED.
    if (error !== null && error !== "MEMBER_ID_REQUIRED") yield { kind: "groupError", group, api, error };
  }

  #assignment(group: string, topics: readonly (Topic & { readonly partitions: readonly number[] })[]): KafkaEvent {
    const partitions = topics.flatMap((topic) => topic.partitions.map((index) => this.#partition(topic, index))).sort();
    for (const partition of partitions) this.#positions.delete(partition);
    return { kind: "assignment", group, partitions };
  }

  #partition({ name, topicId = "" }: Topic, index: number): string {
    return `${name || (this.#topicNames.get(topicId) ?? topicId)}-${index}`;
  }
}

/** Depending on the API version, a topic has a name or an id. */
interface Topic {
  readonly name?: string;
  readonly topicId?: string;
}

function isSameTopic(one: Topic, other: Topic): boolean {
  return one.name === other.name && one.topicId === other.topicId;
}

function errorName(code: number): string | null {
  return code === 0 ? null : (kafka.errorInfo(code)?.name ?? `error ${code}`);
}
