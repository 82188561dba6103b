import { errorCodes } from "@chronik/kafka-protocol";
import { Scope } from "@chronik/wal/internal";
import type { TransactionOptions } from "../../config/index.ts";
import type { CoordinatorShard, ShardSetup } from "../../coordinator/index.ts";
import { type ShardWriter, StampClock, storingError } from "../../coordinator/index.ts";
import type { OutcomeQuery, OutcomeResponse } from "../delivery/ports.ts";
import { AwaitedEnds } from "./awaited-ends.ts";
import { EndingTransactions } from "./ending-transactions.ts";
import { expireIds } from "./expired-ids.ts";
import { OpenTransactions } from "./open-transactions.ts";
import type { TransactionPorts } from "./ports.ts";
import type { StoredTransaction } from "./stored-transaction.ts";
import {
  isEnding,
  NO_PRODUCER_EPOCH,
  NO_PRODUCER_ID,
  type ProducerIdentity,
  type TransactionMetadata,
} from "./transaction-metadata.ts";
import type { TransactionState } from "./transaction-state.ts";
import {
  type AddRequest,
  assertTransition,
  completed,
  type Decision,
  decideAdd,
  decideEnd,
  decideFence,
  decideInit,
  type EndRequest,
  type InitRequest,
  leadershipCheck,
  type Situation,
  verifyPartitions,
} from "./transitions.ts";

export interface ProducerResult extends ProducerIdentity {
  readonly errorCode: number;
}

type Decide = (situation: Situation) => Decision;
/** `metadata` is the resulting state, or null after an error. */
type Done = (error: number, metadata: TransactionMetadata | null) => void;

/**
 * The transactions of one `__transaction_state` partition, for one leader epoch.
 *
 * Invariants:
 * - While a record of an id is in flight or in doubt, requests for it get CONCURRENT_TRANSACTIONS. The exception is
 *   adding partitions after an in-flight record that completes the previous transaction or adds other partitions, which
 *   is safe because the log commits in order.
 * - A request gets its response after its change is committed, so the change survives a failover.
 * - Every transaction in PrepareCommit or PrepareAbort is completed, by this leader or the next.
 * - After {@link close}, nothing is written and no request is pending.
 */
export class TransactionShard implements CoordinatorShard {
  readonly #ports: TransactionPorts;
  readonly #state: TransactionState;
  readonly #writer: ShardWriter<StoredTransaction>;
  readonly #stamps: StampClock;
  readonly #open: OpenTransactions;
  readonly #ending: EndingTransactions;
  readonly #awaited: AwaitedEnds;
  /**
   * Ids with an in-flight record, and the state in the last such record. Null for a tombstone, or while a producer id
   * is being allocated.
   */
  readonly #busy = new Map<string, TransactionMetadata | null>();
  /** Ids with a failed write, which may still be in the log. */
  readonly #failed = new Set<string>();
  readonly #leaderEpoch: number;
  /** Whether this partition has had an unclean election, and so may have lost records. */
  readonly #mayHaveLostRecords: boolean;
  /** Producer ids of which partitions may have seen later epochs than the stored ones. */
  readonly #staleProducerIds = new Set<number>();
  /** Runs the background work, and closes when the leadership ends. */
  readonly #scope: Scope;

  constructor(
    { at, state, writer }: ShardSetup<StoredTransaction, TransactionState>,
    ports: TransactionPorts,
    options: TransactionOptions,
  ) {
    const scope = new Scope(ports.timers);
    this.#scope = scope;
    this.#ports = ports;
    this.#state = state;
    this.#writer = writer;
    this.#leaderEpoch = at.leaderEpoch;
    this.#mayHaveLostRecords = ports.uncleanElectionEpoch(at.partition) !== undefined;
    if (this.#mayHaveLostRecords) {
      for (const { producerId } of state.transactions.values()) this.#staleProducerIds.add(producerId);
    }
    const updatedMs = Array.from(state.transactions.values(), (metadata) => metadata.updatedMs);
    this.#stamps = new StampClock(
      ports.clock,
      updatedMs.reduce((newest, one) => Math.max(newest, one), Number.NEGATIVE_INFINITY),
    );
    const write = (id: string, value: TransactionMetadata, done: (error: number) => void) =>
      this.#write(id, value, done);
    const complete = (id: string, ending: TransactionMetadata, done: (error: number) => void) => {
      if (this.#isBusy(id)) return done(errorCodes.CONCURRENT_TRANSACTIONS);
      write(id, completed(ending, this.#stamps.stampMs()), done);
      // A request that waits to start the next transaction joins the same write.
      this.#awaited.release(id);
    };
    const epochIsStale = (id: string) => this.#staleProducerIds.add(state.transactions.get(id)!.producerId);
    this.#ending = new EndingTransactions({ scope, at, ports, outcomes: state.outcomes, epochIsStale, complete });
    this.#open = new OpenTransactions({
      scope,
      ports,
      intervalMs: options.abortIntervalMs,
      abort: (id) => this.#abort(id),
    });
    scope.run(expireIds({ ports, options, state, remove: (ids, done) => this.#remove(ids, done) }));
    this.#awaited = new AwaitedEnds(ports.timers);
    state.onChange = (id) => this.#changed(id);
    for (const id of state.transactions.keys()) this.#changed(id);
  }

  get transactions(): ReadonlyMap<string, TransactionMetadata> {
    return this.#state.transactions;
  }

  close(): void {
    this.#scope.close();
    this.#awaited.close();
  }

  initProducerId(id: string, request: InitRequest, respond: (response: ProducerResult) => void): void {
    this.#decide(
      id,
      (situation) => {
        const mayBeStale = this.#staleProducerIds.has(situation.current?.producerId ?? NO_PRODUCER_ID);
        return decideInit({ ...request, mayBeStale }, situation);
      },
      (error, metadata) => {
        if (metadata === null) respond(failed(error));
        // The previous producer was just fenced. The fencing epoch is never given out; a retry gets a new one.
        else if (metadata.status === "PrepareAbort") respond(failed(errorCodes.CONCURRENT_TRANSACTIONS));
        else respond(identityOf(metadata));
      },
    );
  }

  addPartitions(id: string, request: AddRequest, respond: (error: number) => void): void {
    const decide: Decide = (situation) => decideAdd(request, this.#afterLastRecord(id, situation));
    this.#decide(id, decide, (error) => {
      const current = this.#state.transactions.get(id);
      const isEarly = error === errorCodes.CONCURRENT_TRANSACTIONS && current !== undefined && isEnding(current);
      if (!isEarly) return respond(error);
      this.#awaited.wait(id, () => {
        if (this.#scope.isClosed) respond(errorCodes.NOT_COORDINATOR);
        else this.#decide(id, decide, respond);
      });
    });
  }

  /** Responds with one error code per partition. */
  verifyPartitions(
    id: string,
    request: Omit<AddRequest, "transactionVersion">,
    respond: (errors: readonly number[]) => void,
  ): void {
    const errors = verifyPartitions(request, this.#state.transactions.get(id));
    const rejection = errors.find((error) => error !== errorCodes.NONE);
    if (rejection === undefined) return respond(errors);
    this.#reject(id, rejection, (error) => respond(error === rejection ? errors : errors.map(() => error)));
  }

  /** Responds with the producer's next id and epoch. */
  end(id: string, request: EndRequest, respond: (response: ProducerResult) => void): void {
    this.#decide(
      id,
      (situation) => decideEnd(request, situation),
      (error, metadata) => {
        if (metadata === null) respond(failed(error));
        else if (metadata.status.startsWith("Prepare")) respond(identityOf(completed(metadata, metadata.updatedMs)));
        else respond(identityOf(metadata));
      },
    );
  }

  /** Reports how a transaction ended. The epoch check keeps a deposed coordinator from responding with old state. */
  outcomeOf(leaderEpoch: number, query: OutcomeQuery): OutcomeResponse {
    if (leaderEpoch > this.#leaderEpoch) return "unavailable";
    return this.#state.outcomes.outcomeOf(query, { trustsEpochs: !this.#mayHaveLostRecords }) ?? "notFound";
  }

  /** Treats the in-flight record as committed, if partitions may be added after it. */
  #afterLastRecord(id: string, situation: Situation): Situation {
    const last = this.#busy.get(id);
    const isOpen = last?.status === "Ongoing" || last?.status === "CompleteCommit" || last?.status === "CompleteAbort";
    return isOpen && !this.#failed.has(id)
      ? { ...situation, current: last, busy: false, isCommitted: false }
      : situation;
  }

  #decide(id: string, decide: Decide, done: Done, newProducerId: number | null = null): void {
    const decision = decide({
      current: this.#state.transactions.get(id),
      busy: this.#isBusy(id),
      isCommitted: true,
      nowMs: this.#stamps.stampMs(),
      newProducerId,
    });
    if (decision.kind === "reject") return this.#reject(id, decision.error, done);
    if (decision.kind === "keep") return done(errorCodes.NONE, decision.metadata);
    if (decision.kind === "change") {
      const { to } = decision;
      return this.#write(id, to, (error) => done(storingError(error), error === errorCodes.NONE ? to : null));
    }
    this.#busy.set(id, null);
    this.#ports.allocateProducerId((error, producerId) => {
      this.#busy.delete(id);
      if (this.#scope.isClosed) done(errorCodes.NOT_COORDINATOR, null);
      else if (error !== errorCodes.NONE) done(error, null);
      else this.#decide(id, decide, done, producerId);
    });
  }

  /** Most errors are fatal for the producer, so a deposed coordinator must not return them based on stale state. */
  #reject(id: string, error: number, done: Done): void {
    if (error === errorCodes.CONCURRENT_TRANSACTIONS || this.#isBusy(id)) {
      return done(errorCodes.CONCURRENT_TRANSACTIONS, null);
    }
    SIMULATION: globalThis.chronikSometimes?.("a coordinator confirms its leadership before a rejection");
    const check = leadershipCheck(this.#state.transactions.get(id) ?? null);
    this.#write(id, check, (written) => done(written === errorCodes.NONE ? error : storingError(written), null));
  }

  /** Calls `done` with the log's error code. */
  #write(id: string, value: TransactionMetadata | null, done: (error: number) => void): void {
    assertTransition(this.#busy.get(id) ?? this.#state.transactions.get(id), value);
    this.#writer.append([{ transactionalId: id, value }], (error) => {
      if (this.#busy.get(id) === value) this.#busy.delete(id);
      if (error !== errorCodes.NONE) this.#failed.add(id);
      done(error);
    });
    this.#busy.set(id, value);
  }

  #isBusy(id: string): boolean {
    if (this.#busy.has(id)) return true;
    if (!this.#failed.has(id)) return false;
    if (this.#writer.isInDoubt(({ transactionalId }) => transactionalId === id)) return true;
    this.#failed.delete(id);
    return false;
  }

  /** Called when an id's committed state changes or is loaded. */
  #changed(id: string): void {
    const metadata = this.#state.transactions.get(id);
    this.#open.changed(id, metadata);
    this.#ending.changed(id, metadata);
    if (metadata === undefined || !isEnding(metadata)) this.#awaited.ended(id);
  }

  /** Aborts a timed-out transaction and fences its producer with the next epoch. */
  #abort(id: string): void {
    const { logger } = this.#ports;
    this.#decide(
      id,
      (situation) => decideFence(situation),
      (error, metadata) => {
        const about = { transactionalId: id };
        if (metadata !== null) {
          const { producerId, timeoutMs } = metadata;
          logger.info("a transaction took longer than its timeout, and is aborted", {
            ...about,
            producerId,
            timeoutMs,
          });
        } else if (error !== errorCodes.CONCURRENT_TRANSACTIONS && error !== errorCodes.INVALID_TXN_STATE) {
          logger.warn("a timed-out transaction could not be aborted; retrying", { ...about, error });
        }
      },
    );
  }

  /** Writes tombstones for expired ids, except those with an in-flight record. */
  #remove(ids: readonly string[], done: (error: number, count: number) => void): void {
    const idle = ids.filter((id) => !this.#isBusy(id));
    if (idle.length === 0) return;
    const tombstones = idle.map((transactionalId) => ({ transactionalId, value: null }));
    this.#writer.append(tombstones, (error) => {
      for (const id of idle) {
        this.#busy.delete(id);
        if (error !== errorCodes.NONE) this.#failed.add(id);
      }
      done(error, idle.length);
    });
    for (const id of idle) this.#busy.set(id, null);
  }
}

function identityOf({ producerId, producerEpoch }: TransactionMetadata): ProducerResult {
  return { errorCode: errorCodes.NONE, producerId, producerEpoch };
}

export function failed(errorCode: number): ProducerResult {
  return { errorCode, producerId: NO_PRODUCER_ID, producerEpoch: NO_PRODUCER_EPOCH };
}
