import { errorCodes } from "@chronik/kafka-protocol";
import type { TransactionOptions } from "../../config/broker-options.ts";
import type { OutcomeQuery, OutcomeResponse } from "../delivery/ports.ts";
import type { CoordinatorShard, ShardSetup } from "../runtime/coordinator-kind.ts";
import { type ShardWriter, storingError } from "../runtime/shard-writer.ts";
import { StampClock } from "../runtime/stamp-clock.ts";
import { AwaitedEnds } from "./awaited-ends.ts";
import { EndingTransactions } from "./ending-transactions.ts";
import { ExpiredIds } from "./expired-ids.ts";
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
  completed,
  type Decision,
  decideAdd,
  decideEnd,
  decideFence,
  decideInit,
  type EndRequest,
  type InitRequest,
  type Situation,
  verifyPartitions,
} from "./transitions.ts";

export interface ProducerAnswer extends ProducerIdentity {
  readonly errorCode: number;
}

type Decide = (situation: Situation) => Decision;
/** With what the id is then, where there was no error. */
type Done = (error: number, metadata: TransactionMetadata | null) => void;

/**
 * The transactions of one partition of `__transaction_state`, under one leadership of this node.
 *
 * Invariants:
 * - While a record of an id is on its way, or of unknown fate, requests get CONCURRENT_TRANSACTIONS. Only partitions may be added behind one that
 *   completes the transaction before, or adds others: the log commits records in their order.
 * - A request is answered when what it changed is committed, and so outlives this leadership.
 * - Whatever is in PrepareCommit or PrepareAbort is brought to its end, here or by the next leader.
 * - After {@link close} nothing is written, and nobody waits.
 */
export class TransactionShard implements CoordinatorShard {
  readonly #ports: TransactionPorts;
  readonly #state: TransactionState;
  readonly #writer: ShardWriter<StoredTransaction>;
  readonly #stamps: StampClock;
  readonly #open: OpenTransactions;
  readonly #ending: EndingTransactions;
  readonly #expired: ExpiredIds;
  readonly #awaited: AwaitedEnds;
  /** Ids of which a record is on its way, with what the last one makes of them; null where it removes them, or a producer id is waited for. */
  readonly #busy = new Map<string, TransactionMetadata | null>();
  /** Ids of which a record has failed. It may be in the log nevertheless. */
  readonly #failed = new Set<string>();
  readonly #leaderEpoch: number;
  /** Whether this partition has had an unclean election, and so may have lost records. */
  readonly #mayHaveLostRecords: boolean;
  /** Producer ids of which partitions may have seen later epochs than the stored ones. */
  readonly #staleProducerIds = new Set<number>();
  #closed = false;

  constructor(
    { at, state, writer }: ShardSetup<StoredTransaction, TransactionState>,
    ports: TransactionPorts,
    options: TransactionOptions,
  ) {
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
      // Who waits to begin the next one does so in the same write.
      this.#awaited.release(id);
    };
    const epochIsStale = (id: string) => this.#staleProducerIds.add(state.transactions.get(id)!.producerId);
    this.#ending = new EndingTransactions({ at, ports, outcomes: state.outcomes, epochIsStale, complete });
    this.#open = new OpenTransactions({ ports, intervalMs: options.abortIntervalMs, abort: (id) => this.#abort(id) });
    this.#expired = new ExpiredIds({ ports, options, state, remove: (ids, done) => this.#remove(ids, done) });
    this.#awaited = new AwaitedEnds(ports.timers);
    state.onChange = (id) => this.#changed(id);
    for (const id of state.transactions.keys()) this.#changed(id);
  }

  get transactions(): ReadonlyMap<string, TransactionMetadata> {
    return this.#state.transactions;
  }

  close(): void {
    this.#closed = true;
    this.#ending.close();
    this.#open.close();
    this.#expired.close();
    this.#awaited.close();
  }

  initProducerId(id: string, request: InitRequest, respond: (answer: ProducerAnswer) => void): void {
    this.#decide(
      id,
      (situation) => {
        const mayBeStale = this.#staleProducerIds.has(situation.current?.producerId ?? NO_PRODUCER_ID);
        return decideInit({ ...request, mayBeStale }, situation);
      },
      (error, metadata) => {
        if (metadata === null) respond(failed(error));
        // The producer's predecessor has just been fenced. The epoch for that is nobody's: there is another one for whoever asks again.
        else if (metadata.status === "PrepareAbort") respond(failed(errorCodes.CONCURRENT_TRANSACTIONS));
        else respond(identityOf(metadata));
      },
    );
  }

  addPartitions(id: string, request: AddRequest, respond: (error: number) => void): void {
    const decide: Decide = (situation) => decideAdd(request, this.#behindLastRecord(id, situation));
    this.#decide(id, decide, (error) => {
      const current = this.#state.transactions.get(id);
      const isEarly = error === errorCodes.CONCURRENT_TRANSACTIONS && current !== undefined && isEnding(current);
      if (!isEarly) return respond(error);
      this.#awaited.wait(id, () => {
        if (this.#closed) respond(errorCodes.NOT_COORDINATOR);
        else this.#decide(id, decide, respond);
      });
    });
  }

  /** Answers with one error for each partition. */
  verifyPartitions(
    id: string,
    request: Omit<AddRequest, "transactionVersion">,
    respond: (errors: readonly number[]) => void,
  ): void {
    const errors = verifyPartitions(request, this.#state.transactions.get(id));
    const refusal = errors.find((error) => error !== errorCodes.NONE);
    if (refusal === undefined) return respond(errors);
    this.#refuse(id, refusal, (error) => respond(error === refusal ? errors : errors.map(() => error)));
  }

  /** Answers with what the producer goes on with. */
  end(id: string, request: EndRequest, respond: (answer: ProducerAnswer) => void): void {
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

  /** As if the record that is on its way were committed, where partitions can be added behind it. */
  #behindLastRecord(id: string, situation: Situation): Situation {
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
    if (decision.kind === "refuse") return this.#refuse(id, decision.error, done);
    if (decision.kind === "keep") return done(errorCodes.NONE, decision.metadata);
    if (decision.kind === "change") {
      const { to } = decision;
      return this.#write(id, to, (error) => done(storingError(error), error === errorCodes.NONE ? to : null));
    }
    this.#busy.set(id, null);
    this.#ports.allocateProducerId((error, producerId) => {
      this.#busy.delete(id);
      if (this.#closed) done(errorCodes.NOT_COORDINATOR, null);
      else if (error !== errorCodes.NONE) done(error, null);
      else this.#decide(id, decide, done, producerId);
    });
  }

  /**
   * Most errors end the producer for good. A coordinator that has not heard of its successor must not answer with them what it cannot know: so it writes first what it
   * knows of the id, be it nothing, which fails then.
   */
  #refuse(id: string, error: number, done: Done): void {
    if (error === errorCodes.CONCURRENT_TRANSACTIONS || this.#isBusy(id)) {
      return done(errorCodes.CONCURRENT_TRANSACTIONS, null);
    }
    SIMULATION: globalThis.chronikSometimes?.("a coordinator makes sure that it is one before it refuses");
    const current = this.#state.transactions.get(id) ?? null;
    this.#write(id, current, (written) => done(written === errorCodes.NONE ? error : storingError(written), null));
  }

  /** `done` with the log's error code. */
  #write(id: string, value: TransactionMetadata | null, done: (error: number) => void): void {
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

  /** What the log says of an id is new, or was read just now. */
  #changed(id: string): void {
    const metadata = this.#state.transactions.get(id);
    this.#open.changed(id, metadata);
    this.#ending.changed(id, metadata);
    if (metadata === undefined || !isEnding(metadata)) this.#awaited.ended(id);
  }

  /** The producer is fenced with the next epoch. */
  #abort(id: string): void {
    const version = this.#ports.transactionVersion();
    const { logger } = this.#ports;
    this.#decide(
      id,
      (situation) => decideFence(version, situation),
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
          logger.warn("a transaction that takes too long could not be aborted; retrying", { ...about, error });
        }
      },
    );
  }

  /** Tombstones for ids that nobody has used for long. Those of which a record is on its way are left out. */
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

function identityOf({ producerId, producerEpoch }: TransactionMetadata): ProducerAnswer {
  return { errorCode: errorCodes.NONE, producerId, producerEpoch };
}

export function failed(errorCode: number): ProducerAnswer {
  return { errorCode, producerId: NO_PRODUCER_ID, producerEpoch: NO_PRODUCER_EPOCH };
}
