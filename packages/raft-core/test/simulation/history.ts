import { checkLinearizable, type Operation, type Verdict } from "./linearizability.ts";
import { type Command, KEYS, REGISTER } from "./registers.ts";
import { Violation } from "./violation.ts";

interface Call {
  readonly id: number;
  readonly command: Command;
  readonly call: number;
  return: number;
  result: number | undefined;
  /** The log position at which it took effect according to the servers. It guides the search. */
  rank: number;
}

/**
 * The client history: calls and responses on one logical clock. Commands carry the id assigned here.
 *
 * A command without a response may take effect at any later time, or never. If no server has applied it by the end of
 * the run, it cannot have affected any response and is omitted, which keeps the search small.
 */
export class History {
  readonly #calls: (Call | undefined)[] = [];
  readonly #applied: boolean[] = [];
  #now = 0;

  /** Records a call and returns the id of its command. */
  call(command: Command): number {
    const id = this.#calls.length;
    this.#calls.push({ id, command, call: this.#now++, return: Number.POSITIVE_INFINITY, result: undefined, rank: 0 });
    return id;
  }

  /** Removes a call that was rejected or whose result is irrelevant. Must not be used if it may have taken effect. */
  forget(id: number): void {
    this.#calls[id] = undefined;
  }

  /** Records a response. For a read, `appliedIndex` is the applied index of the responding server. */
  result(id: number, result: number, appliedIndex?: number): void {
    const call = this.#calls[id];
    if (call === undefined || call.result !== undefined) return;
    if (appliedIndex !== undefined) call.rank = appliedIndex + 0.5;
    call.return = this.#now++;
    call.result = result;
  }

  /** Some server applied it. */
  applied(id: number, index: number): void {
    if (this.#applied[id] === true) return;
    this.#applied[id] = true;
    const call = this.#calls[id];
    if (call !== undefined) call.rank = index;
  }

  get completed(): number {
    return this.#calls.filter((call) => call?.result !== undefined).length;
  }

  /** Number of commands that took effect without a response to the client. */
  get indefinite(): number {
    return this.#calls.filter((call) => call !== undefined && this.#isIndefinite(call)).length;
  }

  /** @throws {Violation} if the history is not linearizable */
  check(): Verdict {
    let verdict: Verdict = "linearizable";
    for (let key = 0; key < KEYS; key++) {
      const found = checkLinearizable(REGISTER, this.#operationsOn(key));
      if (found === "violated") throw new Violation(`the history of register ${key} is not linearizable`);
      if (found === "unknown") verdict = "unknown";
    }
    return verdict;
  }

  #operationsOn(key: number): Operation<Command, number>[] {
    const operations: Operation<Command, number>[] = [];
    for (const call of this.#calls) {
      if (call === undefined || call.command.key !== key) continue;
      if (call.result === undefined && !this.#isIndefinite(call)) continue;
      const { command, result, rank } = call;
      operations.push({ input: command, output: result, call: call.call, return: call.return, rank });
    }
    return operations;
  }

  #isIndefinite({ id, result }: Call): boolean {
    return result === undefined && this.#applied[id] === true;
  }
}
