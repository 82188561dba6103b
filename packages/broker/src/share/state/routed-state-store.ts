import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { PeerBatcher, type PeerRequestPorts, partitionOfKey } from "../../coordinator/index.ts";
import {
  canWrite,
  isInternalTopic,
  type MetadataImage,
  NO_LEADER,
  SHARE_STATE_TOPIC,
  topicNamed,
} from "../../metadata/index.ts";
import type { Clock } from "../../ports.ts";
import type { StalledSharePartition } from "../findings.ts";
import type { SharePartitionKey, ShareState, ShareStateStore, ShareStateSummary } from "../ports.ts";
import type { StallWatch } from "../stall-watch.ts";
import { coordinatorKey } from "./coordinator-key.ts";
import { type Attempt, NO_STATE, type Operation, type OperationResult, STATE_BATCHES_MAX } from "./operations.ts";
import { shareStateProtocol } from "./peer-state-requests.ts";
import type { ShareCoordinator } from "./share-coordinator.ts";

/** How long a call is retried. Covers a failover, and is below the clients' default request timeout of 30 s. */
const CALL_TIMEOUT_MS = 10_000;
/** The first retry is immediate, and the delay then doubles from the minimum to the maximum. */
const RETRY_MS_MIN = 5;
const RETRY_MS_MAX = 200;
const INT32_MAX = 2 ** 31 - 1;

const RETRIABLE: ReadonlySet<OperationResult> = new Set([
  errorCodes.COORDINATOR_NOT_AVAILABLE,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  errorCodes.NOT_COORDINATOR,
  errorCodes.REQUEST_TIMED_OUT,
  // Another request of this process overtook the attempt.
  errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
  // The coordinator's metadata does not have the topic yet.
  errorCodes.UNKNOWN_TOPIC_ID,
]);

/** The results that show no stall. A coordinator keeps loading only at a corrupt batch, which has its own finding. */
const NOT_STALLED: ReadonlySet<OperationResult> = new Set([
  errorCodes.NONE,
  errorCodes.FENCED_LEADER_EPOCH,
  errorCodes.FENCED_STATE_EPOCH,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
]);

export interface RoutedStateStoreOptions {
  readonly self: NodeId;
  /** Identifies this process. */
  readonly incarnation: string;
  readonly image: () => MetadataImage;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly peers: PeerRequestPorts;
  readonly local: Pick<ShareCoordinator, "execute">;
  readonly stalls: StallWatch<StalledSharePartition>;
  /** Creates `__share_group_state` if it is missing. */
  readonly ensureTopic: () => void;
}

interface Call extends Operation {
  readonly deadlineMs: number;
  readonly done: (result: OperationResult) => void;
}

/**
 * Routes each call to the coordinator of its share partition, local or remote, and retries it.
 *
 * Invariant: a call never takes effect after a later call for the same key. Calls for one key are sent one at a time.
 * An abandoned attempt that arrives late is rejected: by its sequence number in the coordinator epoch that it was sent
 * to, and by that epoch in any other.
 */
export class RoutedStateStore implements ShareStateStore {
  readonly #options: RoutedStateStoreOptions;
  readonly #batcher: PeerBatcher<Attempt, OperationResult>;
  /** Unfinished calls by coordinator key. Only the first of each list has started. */
  readonly #calls = new Map<string, Call[]>();
  #sequence = 0;
  #hasWarned = false;
  #isClosed = false;

  constructor(options: RoutedStateStoreOptions) {
    this.#options = options;
    this.#batcher = new PeerBatcher(options, shareStateProtocol(options.incarnation));
  }

  read(key: SharePartitionKey, leaderEpoch: number, done: (result: ShareState | number) => void): void {
    this.#call({ kind: "read", key, state: { ...NO_STATE, leaderEpoch } }, done);
  }

  write(key: SharePartitionKey, change: ShareState, done: (error: number) => void): void {
    if (change.batches.length > STATE_BATCHES_MAX) {
      this.#recordResult(coordinatorKey(key), { kind: "write", key }, errorCodes.MESSAGE_TOO_LARGE);
      return this.#options.peers.timers.defer(() => done(errorCodes.MESSAGE_TOO_LARGE));
    }
    // Gaps in a compacted log count as complete, and can exceed the stored field.
    const state = change.deliveryCompleteCount > INT32_MAX ? { ...change, deliveryCompleteCount: -1 } : change;
    this.#change({ kind: "write", key, state }, done);
  }

  initialize(
    key: SharePartitionKey,
    { stateEpoch, startOffset, batches = [] }: Parameters<ShareStateStore["initialize"]>[1],
    done: (error: number) => void,
  ): void {
    this.#change({ kind: "initialize", key, state: { ...NO_STATE, stateEpoch, startOffset, batches } }, done);
  }

  summarize(key: SharePartitionKey, done: (result: ShareStateSummary | null | number) => void): void {
    this.#call({ kind: "summarize", key, state: NO_STATE }, (result) => {
      done(result === errorCodes.UNKNOWN_TOPIC_OR_PARTITION ? null : result);
    });
  }

  delete(key: SharePartitionKey, done: (error: number) => void, stateEpoch = -1): void {
    this.#change({ kind: "delete", key, state: { ...NO_STATE, stateEpoch } }, done);
  }

  /** Abandons all calls without calling back. */
  close(): void {
    this.#isClosed = true;
  }

  #change(operation: Operation, done: (error: number) => void): void {
    this.#call(operation, (result) => done(typeof result === "number" ? result : errorCodes.NONE));
  }

  #call({ kind, key: { groupId, topicId, partition }, state }: Operation, done: Call["done"]): void {
    const key = { groupId, topicId, partition };
    const call = { kind, key, state, done, deadlineMs: this.#options.clock.monotonicMs() + CALL_TIMEOUT_MS };
    const id = coordinatorKey(key);
    const calls = this.#calls.get(id);
    if (calls !== undefined) return void calls.push(call);
    this.#calls.set(id, [call]);
    this.#attempt(id, call, 0);
  }

  #attempt(id: string, call: Call, retryMs: number): void {
    if (this.#isClosed) return;
    const { peers, clock } = this.#options;
    let isSynchronous = true;
    const onResult = (result: OperationResult): void => {
      if (this.#isClosed) return;
      if (isSynchronous) return peers.timers.defer(() => onResult(result));
      if (!RETRIABLE.has(result)) return this.#finish(id, result);
      if (clock.monotonicMs() >= call.deadlineMs) return this.#finish(id, errorCodes.COORDINATOR_NOT_AVAILABLE);
      const nextRetryMs = Math.min(Math.max(2 * retryMs, RETRY_MS_MIN), RETRY_MS_MAX);
      peers.timers.set(retryMs, () => this.#attempt(id, call, nextRetryMs));
    };
    if (clock.monotonicMs() >= call.deadlineMs) onResult(errorCodes.COORDINATOR_NOT_AVAILABLE);
    else {
      this.#send(id, call, (result) => {
        this.#recordResult(id, call, result);
        onResult(result);
      });
    }
    isSynchronous = false;
  }

  #send(id: string, { kind, key, state }: Operation, done: (result: OperationResult) => void): void {
    const { self, incarnation, image, local, ensureTopic } = this.#options;
    if (kind === "initialize" && !image().topics.has(key.topicId)) return done(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
    const topic = topicNamed(image(), SHARE_STATE_TOPIC);
    if (topic === undefined || !isInternalTopic(topic)) {
      if (topic !== undefined) this.#warnAboutForeignTopic();
      else ensureTopic();
      return done(errorCodes.COORDINATOR_NOT_AVAILABLE);
    }
    const { leader, leaderEpoch } = topic.partitions[partitionOfKey(id, topic.partitions.length)]!;
    if (leader === NO_LEADER) return done(errorCodes.COORDINATOR_NOT_AVAILABLE);
    const attempt = { kind, key, state, coordinatorEpoch: leaderEpoch, sequence: ++this.#sequence };
    if (leader === self) return local.execute(incarnation, attempt, done);
    this.#batcher.ask(leader, attempt, (result) => {
      if (result !== null) return done(result);
      SIMULATION: globalThis.chronikSometimes?.("a share coordinator does not respond");
      done(errorCodes.REQUEST_TIMED_OUT);
    });
  }

  /** Tracks each kind of call separately, because reads can succeed while writes fail. */
  #recordResult(id: string, { kind, key }: Pick<Operation, "kind" | "key">, result: OperationResult): void {
    const { stalls, image } = this.#options;
    const stallId = `${kind} ${id}`;
    if (typeof result !== "number" || NOT_STALLED.has(result) || kind === "delete") return stalls.clear(stallId);
    const topic = topicNamed(image(), SHARE_STATE_TOPIC);
    if (topic === undefined) return stalls.recordFailure(stallId, { ...key, error: result });
    const { partition, leader, isr, replicas } = topic.partitions[partitionOfKey(id, topic.partitions.length)]!;
    const hasOtherFinding =
      leader === NO_LEADER || isr.length < replicas.length || !canWrite(image().nodes.get(leader));
    if (hasOtherFinding) stalls.clear(stallId);
    else stalls.recordFailure(stallId, { ...key, error: result, statePartition: partition });
  }

  #warnAboutForeignTopic(): void {
    if (this.#hasWarned) return;
    this.#hasWarned = true;
    this.#options.peers.logger.warn(
      `share groups require the internal topic ${SHARE_STATE_TOPIC}, but a client has created a topic with that ` +
        "name; copy any data that you need and delete it",
    );
  }

  #finish(id: string, result: OperationResult): void {
    const calls = this.#calls.get(id)!;
    const call = calls.shift()!;
    if (calls.length === 0) this.#calls.delete(id);
    else this.#attempt(id, calls[0]!, 0);
    call.done(result);
  }
}
