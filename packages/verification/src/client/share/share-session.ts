import {
  errorCodes,
  shareAcknowledge,
  shareAcquireModes,
  shareFetch,
  shareSessionEpochs,
} from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import type { History } from "../../history/history.ts";
import type { Operation, OperationOf } from "../../history/operation.ts";
import type {
  Acquisition,
  ShareAcknowledgeValue,
  ShareFetchValue,
  SharePartition,
} from "../../history/share-operation.ts";
import type { RequestOutcome } from "../broker-connection.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { errorName, isRetriable } from "../produce-errors.ts";
import { acquiredRecords, type FetchedPartition } from "./acquired-records.ts";
import {
  byTopic,
  type DueAcknowledgements,
  type HeldRecord,
  HeldRecords,
  partitionKey,
  requestTopics,
} from "./held-records.ts";

/** How a worker fetches. */
export interface ShareFetchOptions {
  readonly acquireMode: keyof typeof shareAcquireModes;
  /** The session fetches only while it holds fewer records. */
  readonly maxRecords: number;
  readonly maxBytes: number;
  readonly maxWaitMs: number;
  /** Probability that acknowledgements are sent with ShareAcknowledge rather than with the next fetch. */
  readonly separatePercent: number;
}

export interface ShareSessionOptions extends ShareFetchOptions {
  readonly cluster: ClusterClient;
  readonly history: History;
  readonly random: SeededRandom;
  readonly group: string;
  /** Unique in the run. */
  readonly session: string;
  readonly node: number;
  /** Returns the assigned partitions that the node leads. */
  readonly assigned: () => readonly SharePartition[];
  readonly isStopping: () => boolean;
  readonly handle: (acquisition: Acquisition) => readonly HeldRecord[];
  /** Returns the epoch since which the node really leads a partition, or null. Used only for the history. */
  readonly leaderEpochOf: (node: number, where: SharePartition) => number | null;
}

type PendingAcknowledgement = OperationOf<ShareAcknowledgeValue>;

/** Errors that guarantee that the request had no effect. */
const REJECTIONS: ReadonlySet<number> = new Set([
  errorCodes.SHARE_SESSION_NOT_FOUND,
  errorCodes.INVALID_SHARE_SESSION_EPOCH,
  errorCodes.INVALID_RECORD_STATE,
]);

/** One share session with one node. It has one request in flight at a time, and ends when a request fails. */
export class ShareSession {
  readonly #options: ShareSessionOptions;
  readonly #held = new HeldRecords();
  /** The partitions that the broker has in the session. */
  #partitions = new Map<string, SharePartition>();
  #epoch: number = shareSessionEpochs.open;
  #isLost = false;

  constructor(options: ShareSessionOptions) {
    this.#options = options;
  }

  /** Fetches and acknowledges until the session is lost or no longer needed. */
  *run(): Task {
    const { cluster, random, assigned, isStopping, maxRecords, maxWaitMs, separatePercent } = this.#options;
    const { lifecycle } = cluster;
    while (!this.#isLost) {
      const wanted = [...assigned(), ...this.#held.partitions];
      const due = this.#held.takeDue(lifecycle.nowMs);
      if (isStopping() || wanted.length === 0) {
        if (this.#epoch !== shareSessionEpochs.open) yield* this.#acknowledge(due, shareSessionEpochs.close);
        return;
      }
      const isFull = this.#held.count >= maxRecords;
      const waitMs = Math.min(maxWaitMs, Math.ceil(this.#held.nextDueMs - lifecycle.nowMs));
      if (due.length > 0 && (isFull || random.chance(separatePercent / 100)))
        yield* this.#acknowledge(due, this.#epoch);
      else if (isFull) yield* cluster.sleep(waitMs);
      else yield* this.#fetch(wanted, due, waitMs);
    }
    yield* cluster.sleep();
  }

  *#acknowledge(due: readonly DueAcknowledgements[], shareSessionEpoch: number): Task {
    const { cluster, group: groupId, node } = this.#options;
    const pending = this.#invoke(due);
    const ids = { groupId, memberId: cluster.id, shareSessionEpoch };
    const body = () => ({ ...ids, isRenewAck: renews(due), topics: requestTopics(due) });
    const outcome = yield* cluster.call(node, shareAcknowledge, body);
    if (!this.#continues(outcome, pending)) return;
    const results = resultsByPartition(outcome.body.responses);
    for (const operation of pending) this.#acknowledged(operation, results.get(partitionKey(operation))?.errorCode);
  }

  *#fetch(wanted: readonly SharePartition[], due: readonly DueAcknowledgements[], maxWaitMs: number): Task {
    const { cluster, history, group, session, node, leaderEpochOf } = this.#options;
    const request = this.#fetchRequest(wanted, due, maxWaitMs);
    const partitions = [...this.#partitions.values()];
    const epochs = partitions.map((where) => leaderEpochOf(node, where));
    // The broker applies the acknowledgements before it acquires records.
    const pending = this.#invoke(due);
    const fetch = history.invoke<ShareFetchValue>(cluster.id, { f: "share-fetch", group, session, node, partitions });
    const outcome = yield* cluster.call(node, shareFetch, () => request);
    if (!this.#continues(outcome, [...pending, fetch])) return;
    const results = resultsByPartition(outcome.body.responses);
    for (const each of pending) this.#acknowledged(each, results.get(partitionKey(each))?.acknowledgeErrorCode);
    const acquired = partitions.flatMap((where, at) => {
      const result = results.get(partitionKey(where));
      if (result === undefined || result.acquiredRecords.length === 0) return [];
      return [this.#acquisition(where, result, epochs[at] === leaderEpochOf(node, where) ? epochs[at]! : null)];
    });
    history.ok(fetch, { acquired });
    this.#hold(acquired, request.maxRecords);
    const errors = [...results.values()].flatMap(({ errorCode }) => (errorCode === errorCodes.NONE ? [] : [errorCode]));
    for (const error of errors) this.#noteError(error);
    if (errors.length > 0) yield* cluster.sleep();
  }

  /** Builds an incremental request that changes the session's partitions to `wanted`. */
  #fetchRequest(wanted: readonly SharePartition[], due: readonly DueAcknowledgements[], maxWaitMs: number) {
    const { cluster, group: groupId, acquireMode, maxBytes } = this.#options;
    const before = this.#partitions;
    this.#partitions = new Map(wanted.map((where) => [partitionKey(where), where]));
    const added = [...this.#partitions].flatMap(([key, where]) =>
      before.has(key) ? [] : [{ where, acknowledgements: [] }],
    );
    const forgotten = [...before].flatMap(([key, where]) => (this.#partitions.has(key) ? [] : [{ where }]));
    const maxRecords = this.#options.maxRecords - this.#held.count;
    const isRenewAck = renews(due);
    // A fetch that renews locks must not ask for records.
    const limits = isRenewAck
      ? { maxWaitMs: 0, minBytes: 0, maxBytes: 0, maxRecords: 0, batchSize: 0 }
      : { maxWaitMs, minBytes: 1, maxBytes, maxRecords, batchSize: maxRecords };
    return {
      groupId,
      memberId: cluster.id,
      shareSessionEpoch: this.#epoch,
      shareAcquireMode: shareAcquireModes[acquireMode],
      isRenewAck,
      ...limits,
      topics: requestTopics([...added, ...due]),
      forgottenTopicsData: byTopic(forgotten, ({ where }) => where.partition),
    };
  }

  #acquisition(where: SharePartition, result: FetchedPartition, leaderEpoch: number | null): Acquisition {
    const records = acquiredRecords(result, (name, detail) => this.#options.cluster.report(name, where.topic + detail));
    return { ...where, ranges: result.acquiredRecords, records, leaderEpoch };
  }

  #hold(acquired: readonly Acquisition[], maxRecords: number): void {
    const { cluster, acquireMode, handle } = this.#options;
    const count = acquired.reduce((sum, { records }) => sum + records.length, 0);
    if (acquireMode === "recordLimit" && count > maxRecords) {
      cluster.report("record-limit-exceeded", `${count} records were acquired, and ${maxRecords} were requested`);
    }
    for (const acquisition of acquired) {
      const where = this.#partitions.get(partitionKey(acquisition))!;
      this.#held.add(where, handle(acquisition), cluster.lifecycle.nowMs);
    }
  }

  #invoke(due: readonly DueAcknowledgements[]): PendingAcknowledgement[] {
    const { cluster, history, group, session, node } = this.#options;
    return due.map(({ where, acknowledgements }) =>
      history.invoke(cluster.id, { f: "share-acknowledge", group, session, node, ...where, acknowledgements }),
    );
  }

  /** Returns whether the session is still open. Otherwise completes the operations of the request. */
  #continues<Outcome extends RequestOutcome<typeof shareFetch> | RequestOutcome<typeof shareAcknowledge>>(
    outcome: Outcome,
    operations: readonly Operation[],
  ): outcome is Extract<Outcome, { kind: "responded" }> {
    const { history } = this.#options;
    if (outcome.kind === "responded" && outcome.body.errorCode === errorCodes.NONE) {
      this.#epoch++;
      return true;
    }
    this.#isLost = true;
    for (const operation of operations) {
      if (outcome.kind === "responded") this.#complete(operation, outcome.body.errorCode);
      else history.failOrInfo(operation, outcome.sent ? "no response" : outcome.reason, outcome.sent);
    }
    return false;
  }

  /** As in Kafka, INVALID_REQUEST can mean that a new leader epoch has not yet delivered the acknowledged offsets. */
  #acknowledged(operation: PendingAcknowledgement, error: number | undefined): void {
    if (error === undefined) this.#options.cluster.report("incomplete-response", "acknowledgements have no result");
    else if (error === errorCodes.INVALID_REQUEST) this.#options.history.fail(operation, errorName(error));
    else this.#complete(operation, error);
  }

  #complete(operation: Operation, error: number): void {
    const { history } = this.#options;
    if (error === errorCodes.NONE) return history.ok(operation);
    if (REJECTIONS.has(error)) return history.fail(operation, errorName(error));
    history.info(operation, errorName(error));
    this.#noteError(error);
  }

  #noteError(error: number): void {
    this.#options.cluster.refresh();
    if (!isRetriable(error)) this.#options.cluster.report("unexpected-error", `share session: ${errorName(error)}`);
  }
}

function renews(due: readonly DueAcknowledgements[]): boolean {
  return due.some(({ acknowledgements }) => acknowledgements.some(({ type }) => type === "renew"));
}

function resultsByPartition<Result extends { readonly partitionIndex: number }>(
  responses: readonly { readonly topicId: string; readonly partitions: readonly Result[] }[],
): Map<string, Result> {
  return new Map(
    responses.flatMap(({ topicId, partitions }) =>
      partitions.map((result) => [partitionKey({ topicId, partition: result.partitionIndex }), result] as const),
    ),
  );
}
