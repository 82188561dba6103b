import {
  errorCodes,
  type ShareFetchRequest,
  type ShareFetchResponseInput,
  shareAcquireModes,
} from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import type { DiskFetches } from "../../partitions/index.ts";
import { FetchBudget, READ_COMMITTED } from "../../partitions/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { ElementOf } from "../../requests/index.ts";
import type { Selection } from "../delivery/select-records.ts";
import type { SharePartition } from "../delivery/share-partition.ts";
import type { SessionPartition, ShareSession } from "../delivery/share-session.ts";
import { OfferedRecords } from "./offered-records.ts";
import { findShared, type ShareNode } from "./share-request.ts";
import type { ShareResponse } from "./share-response.ts";

/** How long a share partition is left alone after a read that made no progress. */
const STALLED_READ_MS = 100;
/** How long a fetch that has records waits for the metadata barrier. It then responds without them. */
const BARRIER_TIMEOUT_MS = 1000;

export type FetchedFields = ElementOf<ElementOf<ShareFetchResponseInput["responses"]>["partitions"]>;

export interface ReceivedShareFetch {
  readonly request: ShareFetchRequest;
  readonly context: RequestContext;
  readonly session: ShareSession;
  readonly response: ShareResponse<FetchedFields>;
  /** Sends `response`. */
  send(): void;
}

/**
 * A ShareFetch that has not responded yet. It collects offers from its session's partitions, waits if there are too
 * few, passes the metadata barrier, and reads them. Records are acquired last, in the same step that sends the
 * response, so a fetch that is stopped by a quota, by memory or by a closed connection has acquired nothing.
 */
export class PendingShareFetch {
  readonly #node: ShareNode;
  readonly #disk: DiskFetches;
  readonly #received: ReceivedShareFetch;
  readonly #budget: FetchBudget;
  readonly #deadlineMs: number;
  /** The share partitions that wake this fetch. */
  readonly #watched = new Set<SharePartition>();
  readonly #failed = new Set<SessionPartition>();
  #timer: TimerHandle | null = null;
  #barrierTimer: TimerHandle | null = null;
  #hasPassedBarrier = false;
  #isWaiting = false;
  #mayWait: boolean;
  readonly #onBarrierPassed = (): void => {
    this.#hasPassedBarrier = true;
    this.#barrierTimer?.cancel();
    this.wake();
  };

  constructor(node: ShareNode, disk: DiskFetches, received: ReceivedShareFetch) {
    const { request, context, session } = received;
    this.#node = node;
    this.#disk = disk;
    this.#received = received;
    this.#budget = new FetchBudget(request.maxBytes, context, node.services.options.fetchBytesMax);
    this.#deadlineMs = node.services.ports.clock.monotonicMs() + request.maxWaitMs;
    this.#mayWait = request.maxWaitMs > 0;
    session.pendingFetch = this;
  }

  /** Enters the metadata barrier before there are records to deliver, so that it overlaps with other work. */
  enterBarrier(): void {
    this.#node.delivery.barrier.wait(this.#onBarrierPassed);
  }

  /** Responds, or waits for records. */
  attempt(): void {
    const { request } = this.#received;
    if (this.#isAbandoned) return this.#send();
    const parts = this.#collectOffers();
    const availableBytes = parts.reduce((sum, part) => sum + part.availableBytes, 0);
    const suffices = parts.length > 0 && availableBytes >= Math.min(request.minBytes, this.#budget.responseBytesMax);
    if (!suffices && this.#mayWait && this.#watched.size > 0) return this.#wait();
    this.#endWait();
    if (parts.length === 0) return this.#send();
    if (!this.#hasPassedBarrier) return this.#awaitBarrier();
    const { bytesMax } = this.#budget;
    if (bytesMax === 0) return this.#awaitMemory();
    if (parts.some(({ isRecent }) => !isRecent)) return this.#readFromDisk(parts, bytesMax);
    let bytes = 0;
    for (const part of parts) bytes += part.read({ bytesLeft: bytesMax - bytes, isFirst: bytes === 0 });
    this.#deliver(parts);
  }

  wake(): void {
    if (this.#isWaiting) this.attempt();
  }

  /** Makes the fetch respond with what is available. */
  stopWaiting(): void {
    this.#mayWait = false;
    // The request that caused this may still release records or change the session.
    if (this.#isWaiting) this.#node.services.ports.timers.defer(() => this.wake());
  }

  get #isAbandoned(): boolean {
    const { session, context } = this.#received;
    return session.isClosed || context.connection?.isOver === true;
  }

  /** Returns reads for as many partitions as it takes to reach `maxRecords`. */
  #collectOffers(): OfferedRecords[] {
    const { services } = this.#node;
    const { request, context, session } = this.#received;
    const rules = {
      fetchVersion: null,
      minBytes: Math.min(request.minBytes, this.#budget.responseBytesMax),
      consumer: session,
      bytesMax: this.#budget.responseBytesMax,
    };
    const parts: OfferedRecords[] = [];
    let recordsLeft = request.maxRecords;
    for (const source of session.partitions()) {
      if (this.#failed.has(source)) continue;
      const partition = findShared(services, source.key, context);
      const share = typeof partition === "number" ? partition : source.attach(partition);
      if (typeof share === "number") {
        source.detach();
        this.#fail(source, share);
        continue;
      }
      this.#watched.add(share);
      if (!source.isAdmitted) continue;
      source.lastError = errorCodes.NONE;
      const offer = recordsLeft > 0 ? share.offer() : null;
      if (offer === null || (offer.isIsolated && parts.length > 0)) continue;
      const isolationLevel = share.isReadCommitted ? READ_COMMITTED : 0;
      const part = new OfferedRecords(source, share, offer, recordsLeft, { ...rules, isolationLevel });
      // A slow object store must not keep the other partitions from being served.
      if (part.awaitsTier) continue;
      parts.push(part);
      recordsLeft = offer.isIsolated ? 0 : recordsLeft - offer.count;
    }
    return parts;
  }

  /** A new error ends the wait. One that persists does not, or the client would poll its other partitions in a loop. */
  #fail(source: SessionPartition, errorCode: number): void {
    this.#failed.add(source);
    this.#received.response.set(source.key, { errorCode });
    if (errorCode !== source.lastError || this.#failed.size >= this.#received.session.size) this.#mayWait = false;
    source.lastError = errorCode;
  }

  #wait(): void {
    const { clock, timers } = this.#node.services.ports;
    this.#isWaiting = true;
    for (const { waiters } of this.#watched) waiters.add(this);
    this.#timer ??= timers.set(Math.max(0, this.#deadlineMs - clock.monotonicMs()), () => {
      this.#mayWait = false;
      this.wake();
    });
  }

  #awaitMemory(): void {
    this.#budget.awaitMemory(
      () => this.attempt(),
      () => this.#send(),
    );
  }

  #awaitBarrier(): void {
    this.#isWaiting = true;
    this.enterBarrier();
    this.#barrierTimer ??= this.#node.services.ports.timers.set(BARRIER_TIMEOUT_MS, () => this.#send());
  }

  #endWait(): void {
    if (this.#isWaiting) {
      for (const { waiters } of this.#watched) waiters.delete(this);
      this.#received.context.woken?.();
    }
    this.#isWaiting = false;
    this.#watched.clear();
  }

  #readFromDisk(parts: readonly OfferedRecords[], bytesMax: number): void {
    const reservations = parts.map(({ share }) => share.reserve());
    const refresh = (changed: Iterable<OfferedRecords>): void => {
      for (const part of changed) part.refresh();
    };
    const respond = (): void => {
      for (const release of reservations) release();
      this.#deliver(parts);
    };
    this.#disk.read({ refresh, respond }, parts, bytesMax);
  }

  #deliver(parts: readonly OfferedRecords[]): void {
    if (this.#isAbandoned) return this.#send();
    const selections = this.#select(parts);
    if (selections.size === 0) return this.#retry(parts[0]!);
    const { request, context, session, response } = this.#received;
    let bytes = 0;
    for (const selection of selections.values()) bytes += selection.bytes.length;
    if (!this.#budget.allows(bytes)) return this.#awaitMemory();
    if (context.quota?.takeFetched(bytes) === false) return this.#send();
    for (const [{ source, share }, selection] of selections) {
      share.acquire(session.owner, selection);
      session.moveToEnd(source);
      const wereReleased = request.shareAcquireMode === shareAcquireModes.recordLimit && share.wereReleased(selection);
      response.set(source.key, { records: selection.bytes, acquiredRecords: selection.ranges, wereReleased });
      share.partition.traffic.bytesOut += selection.bytes.length;
      share.partition.traffic.fetched++;
    }
    this.#node.services.stats.bytesOut += bytes;
    this.#send();
  }

  #select(parts: readonly OfferedRecords[]): Map<OfferedRecords, Selection> {
    const { maxRecords, batchSize, shareAcquireMode } = this.#received.request;
    const isStrict = shareAcquireMode === shareAcquireModes.recordLimit;
    const selections = new Map<OfferedRecords, Selection>();
    let recordsMax = maxRecords;
    for (const part of parts) {
      const { source, share, records: bytes } = part;
      if (part.errorCode === errorCodes.KAFKA_STORAGE_ERROR) {
        share.partition.traffic.fetchFailures++;
        this.#fail(source, part.errorCode);
        // The records stay available. Until they can be read, they must not keep other partitions from being served.
        this.#received.session.moveToEnd(source);
        this.#node.services.ports.timers.set(STALLED_READ_MS, share.reserve());
      }
      if (bytes.length === 0 || recordsMax <= 0 || share.isClosed || !source.isAdmitted) continue;
      const read = { offset: part.wanted.fetchOffset, bytes, aborted: part.abortedTransactions ?? [] };
      const selection = share.select(read, { recordsMax, isStrict, batchSize, isFirst: selections.size === 0 });
      if (selection.count > 0) selections.set(part, selection);
      recordsMax = selection.isIsolated ? 0 : recordsMax - selection.count;
    }
    return selections;
  }

  /** Continues after a read that had nothing to deliver, such as one of aborted batches. */
  #retry({ share, wanted }: OfferedRecords): void {
    const { clock, timers } = this.#node.services.ports;
    // The log may be unreadable for a moment, or have only a compacted range before an open transaction.
    if (share.offer()?.offset === wanted.fetchOffset) timers.set(STALLED_READ_MS, share.reserve());
    if (this.#mayWait && clock.monotonicMs() < this.#deadlineMs) timers.defer(() => this.attempt());
    else this.#send();
  }

  #send(): void {
    const { session, send } = this.#received;
    this.#endWait();
    this.#timer?.cancel();
    this.#barrierTimer?.cancel();
    this.#node.delivery.barrier.cancel(this.#onBarrierPassed);
    if (session.pendingFetch === this) session.pendingFetch = null;
    send();
  }
}
