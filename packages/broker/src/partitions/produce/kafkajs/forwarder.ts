import {
  array,
  bytes,
  errorCodes,
  type Infer,
  int16,
  int32,
  int64,
  type produce,
  string,
} from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, wait } from "@chronik/wal/internal";
import { NO_LEADER, topicNamed } from "../../../metadata/index.ts";
import { type PeerHandler, peerHandler, peerMessage, peerRequest, sendPeerRequest } from "../../../peers/index.ts";
import type { Timers } from "../../../ports.ts";
import type { Handler } from "../../../requests/index.ts";
import type { ReplicaServices } from "../../services.ts";
import type { ForwardedResult } from "../ports.ts";
import { KAFKAJS_VERSION } from "./recognize.ts";

const writeFields = {
  topic: string(),
  partition: int32(),
  records: bytes(),
  acks: int16(),
  transactionalId: string({ nullable: true }),
  // A schedule topic stores the principal, and the schema registry authorizes it.
  principal: string(),
  clientHost: string(),
  listener: string(),
  clientId: string({ nullable: true }),
} as const;
const resultFields = {
  errorCode: int16(),
  baseOffset: int64(),
  logAppendTimeMs: int64(),
  logStartOffset: int64(),
} as const;
const FORWARDED_PRODUCE = peerRequest(
  "forwardedProduce",
  peerMessage("ForwardedProduceRequest", { writes: array({ of: writeFields }) }),
  peerMessage("ForwardedProduceResponse", { results: array({ of: resultFields }) }),
);

/** One batch of a client. The node that received it has authorized it, and charged it to the client's quota. */
export type ForwardedWrite = Infer<typeof writeFields>;

/** Shorter than the timeout of the peer request. */
const COMMIT_TIMEOUT_MS = 4000;
/** How long a write is retried, for example because the new leader has not applied its election yet. */
const RETRY_MS_MAX = 3000;
const RETRY_DELAY_MS = 20;
/** A request takes no further write once it has this size. */
const REQUEST_BYTES = 1024 * 1024;

export const NOT_FORWARDED: ForwardedResult = {
  errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER,
  baseOffset: -1,
  logAppendTimeMs: -1,
  logStartOffset: -1,
};

interface Entry {
  readonly write: ForwardedWrite;
  readonly key: string;
  readonly addedMs: number;
  /** Null until the first attempt. A write that waits behind a slow request must not fail without one. */
  deadlineMs: number | null;
  readonly done: (result: ForwardedResult | null) => void;
  isInFlight: boolean;
}

/**
 * Sends writes to the leaders of their partitions.
 *
 * Invariants:
 * - The writes of a partition reach its leader in their order here: none is sent while an earlier one is in flight.
 * - Each leader has at most one request in flight, which bounds the connections. The clients' sessions bound the
 *   memory, because their requests stay in flight.
 */
export class Forwarder {
  readonly #services: ReplicaServices;
  readonly #scope: Scope;
  /** The unfinished writes by partition, oldest first. No queue is empty. */
  readonly #queues = new Map<string, Entry[]>();
  readonly #busyLeaders = new Set<NodeId>();
  #isScheduled = false;

  constructor(services: ReplicaServices, scope: Scope) {
    this.#services = services;
    this.#scope = scope;
  }

  get isIdle(): boolean {
    return this.#queues.size === 0;
  }

  /** Whether a write to the partition is unfinished, which a later one must not overtake. */
  has(topic: string, partition: number): boolean {
    return !this.isIdle && this.#queues.has(queueKey(topic, partition));
  }

  /** Calls `done` once, asynchronously, unless the node stops: with null if this node leads the partition by then. */
  add(write: ForwardedWrite, done: Entry["done"]): void {
    const key = queueKey(write.topic, write.partition);
    const addedMs = this.#services.ports.clock.monotonicMs();
    if (!this.#queues.has(key)) this.#queues.set(key, []);
    this.#queues.get(key)!.push({ write, key, addedMs, deadlineMs: null, done, isInFlight: false });
    this.#schedule(0);
  }

  #schedule(delayMs: number): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#scope.run(sleep(delayMs), () => {
      this.#isScheduled = false;
      this.#dispatch();
    });
  }

  #dispatch(): void {
    const { image, options, ports, replicas } = this.#services;
    const nowMs = ports.clock.monotonicMs();
    const requests = new Map<NodeId, { entries: Entry[]; sizeBytes: number }>();
    // The partitions that have waited longest go first, so that a busy one cannot fill every request.
    for (const queue of [...this.#queues.values()].sort((one, other) => one[0]!.addedMs - other[0]!.addedMs)) {
      const { write, isInFlight, deadlineMs } = queue[0]!;
      if (isInFlight) continue;
      const topic = topicNamed(image(), write.topic);
      const leader = topic?.partitions[write.partition]?.leader ?? NO_LEADER;
      if (leader === NO_LEADER || nowMs >= (deadlineMs ?? Infinity)) this.#finishAll(queue, NOT_FORWARDED);
      else if (leader === options.nodeId) {
        if (replicas.partition(topic!.topicId, write.partition)?.leadingEpoch !== undefined)
          this.#finishAll(queue, null);
        else {
          queue[0]!.deadlineMs ??= nowMs + RETRY_MS_MAX;
          this.#schedule(RETRY_DELAY_MS);
        }
      } else if (!this.#busyLeaders.has(leader)) {
        const request = requests.get(leader) ?? { entries: [], sizeBytes: 0 };
        requests.set(leader, request);
        for (const entry of queue) {
          if (request.sizeBytes >= REQUEST_BYTES) break;
          entry.isInFlight = true;
          entry.deadlineMs ??= nowMs + RETRY_MS_MAX;
          request.entries.push(entry);
          request.sizeBytes += entry.write.records.length;
        }
      }
    }
    for (const [leader, { entries }] of requests) this.#scope.run(this.#send(leader, entries));
  }

  #finishAll(queue: readonly Entry[], result: ForwardedResult | null): void {
    this.#queues.delete(queue[0]!.key);
    for (const { done } of queue) done(result);
  }

  *#send(leader: NodeId, entries: readonly Entry[]): Task {
    const { ports, image, addressOf } = this.#services;
    const address = addressOf(leader);
    this.#busyLeaders.add(leader);
    const results = yield* wait<readonly ForwardedResult[]>((done) => {
      if (address === undefined) return done([]);
      const sender = { ...ports, featureLevel: image().featureLevel };
      const body = { writes: entries.map(({ write }) => write) };
      // Without a response, the writes are retried, as their clients would retry them.
      sendPeerRequest(FORWARDED_PRODUCE, sender, address, body, (got) => done(got instanceof Error ? [] : got.results));
    });
    const retried = entries.filter((entry, at) => {
      const result = results[at] ?? NOT_FORWARDED;
      if (result.errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER) return true;
      const queue = this.#queues.get(entry.key)!;
      queue.splice(queue.indexOf(entry), 1);
      if (queue.length === 0) this.#queues.delete(entry.key);
      entry.done(result);
      return false;
    });
    if (retried.length > 0) yield* sleep(RETRY_DELAY_MS);
    for (const entry of retried) entry.isInFlight = false;
    this.#busyLeaders.delete(leader);
    this.#dispatch();
  }
}

/** Appends the writes that other nodes forward. Their context has no connection, so they are not forwarded again. */
export function forwardedProduceHandler(handler: Handler<typeof produce>, timers: Timers): PeerHandler {
  return peerHandler(FORWARDED_PRODUCE, {
    timers,
    handle({ writes }, respond) {
      const results: ForwardedResult[] = [];
      let pendingCount = writes.length;
      for (const [at, { topic, partition, records, acks, transactionalId, ...origin }] of writes.entries()) {
        const topicData = [{ name: topic, topicId: "", partitionData: [{ index: partition, records }] }];
        const request = { transactionalId, acks, timeoutMs: COMMIT_TIMEOUT_MS, topicData };
        handler.handle(request, { ...origin, apiVersion: KAFKAJS_VERSION, close: () => {} }, (response) => {
          results[at] = { ...NOT_FORWARDED, ...response!.responses![0]!.partitionResponses![0] } as ForwardedResult;
          if (--pendingCount === 0) respond({ results });
        });
      }
    },
  });
}

function queueKey(topic: string, partition: number): string {
  return `${topic}/${partition}`;
}
