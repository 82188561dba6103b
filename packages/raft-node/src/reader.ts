import type { MessageLoop } from "@chronik/raft-core";
import type { Call } from "./calls.ts";
import { isThenable } from "./machine.ts";
import type { Replica } from "./replica.ts";

/** Further reads stay in the queue, where those that time out can be dropped. */
const CONFIRMATIONS_MAX = 32;

interface Read {
  readonly query: () => unknown;
  readonly call: Call<never>;
}

/** Runs linearizable reads. The reads of one event loop turn share one confirmation, which is retried until it works. */
export class Reader {
  readonly #loop: () => MessageLoop;
  readonly #replica: Replica;
  readonly #mustWait: () => boolean;
  #queue: Read[] = [];
  #isFlushDue = false;
  #confirmations = 0;

  /** @param mustWait Returns whether the state must not be read for now, although it is current. */
  constructor(loop: () => MessageLoop, replica: Replica, mustWait: () => boolean) {
    this.#mustWait = mustWait;
    this.#loop = loop;
    this.#replica = replica;
  }

  read<Result>(query: () => Result | PromiseLike<Result>, call: Call<Result>): void {
    if (call.isSettled) return;
    this.#queue.push({ query, call: call as unknown as Call<never> });
    this.flushSoon();
  }

  /** Called on every tick and change of leader, to retry. */
  flushSoon(): void {
    if (this.#isFlushDue || this.#queue.length === 0) return;
    this.#isFlushDue = true;
    setImmediate(() => this.#flush());
  }

  #flush(): void {
    this.#isFlushDue = false;
    const reads = this.#queue.filter(({ call }) => !call.isSettled);
    const mustWait = this.#confirmations >= CONFIRMATIONS_MAX;
    this.#queue = mustWait ? reads : [];
    if (mustWait || reads.length === 0) return;
    this.#confirmations++;
    this.#loop().readIndex(({ ok }) => {
      const wasFull = this.#confirmations-- === CONFIRMATIONS_MAX;
      // Everything that was committed before the read is applied, so the state machine cannot rightly have more.
      if (ok && this.#replica.isBehindMachine) throw this.#replica.stored.aheadOfLog();
      if (ok && !this.#mustWait()) for (const read of reads) this.#run(read);
      else this.#queue = reads.concat(this.#queue);
      if (wasFull) this.flushSoon();
    });
  }

  #run({ query, call }: Read): void {
    if (call.isSettled) return;
    try {
      const result = query();
      if (!isThenable(result)) return call.resolve(checkResult(result) as never);
      call.waitingFor = "the asynchronous read has started, but its query has not finished, and commands wait for it";
      const finished = Promise.resolve(result)
        .then((value) => call.resolve(checkResult(value) as never))
        .catch((error: unknown) => call.reject(error));
      // Even if the call gives up. A command could otherwise join a transaction of the query, and be rolled back.
      this.#replica.hold("an asynchronous read", finished);
    } catch (error) {
      call.reject(error);
    }
  }
}

/** An iterator would read the state after the query has ended, while commands change it. */
function checkResult(result: unknown): unknown {
  if (typeof (result as Partial<Iterator<unknown>> | null | undefined)?.next !== "function") return result;
  if (Symbol.iterator in Object(result) || Symbol.asyncIterator in Object(result)) {
    throw new TypeError("the query returned an iterator; consume it in the query, for example with [...iterator]");
  }
  return result;
}
