/*
 * A linearizability checker: the search of Wing and Gong (1993) with the memoization of Lowe (2017), as in Porcupine.
 * It repeatedly linearizes an operation that began before any remaining one ended, backtracks if the model's output
 * differs, and never revisits the same set of linearized operations with the same state.
 */

/** A sequential object. States are compared with `===`. */
export interface Model<S extends number | string, I, O> {
  readonly initial: S;
  /** Returns the next state, or undefined if `output` is impossible. An undefined `output` matches any result. */
  step(state: S, input: I, output: O | undefined): S | undefined;
}

/** One client's operation. `call` and `return` are distinct moments of one clock. */
export interface Operation<I, O> {
  readonly input: I;
  /** Undefined if the client got no response. */
  readonly output: O | undefined;
  readonly call: number;
  /** `Infinity` if the client got no response: the operation may take effect at any later time, or never. */
  readonly return: number;
  /** A hint at its position in the order. A wrong hint costs time but does not change the verdict. */
  readonly rank?: number;
}

/** `unknown` means that the search exceeded its step limit. */
export type Verdict = "linearizable" | "violated" | "unknown";

/** Step limit of the search. Most simulated histories need a few hundred. */
const STEPS_MAX = 50_000;

export function checkLinearizable<S extends number | string, I, O>(
  model: Model<S, I, O>,
  operations: readonly Operation<I, O>[],
  stepsMax: number = STEPS_MAX,
): Verdict {
  const search = new Search(model, operations);
  for (let step = 0; step < stepsMax; step++) {
    const verdict = search.step();
    if (verdict !== undefined) return verdict;
  }
  return "unknown";
}

/** The call or return of an operation, in a linked list from which linearized operations are lifted and restored. */
interface Moment {
  readonly operation: number;
  readonly at: number;
  /** For a call, the matching return, if there is one. */
  end: Moment | undefined;
  readonly begins: boolean;
  before: Moment | undefined;
  after: Moment | undefined;
}

/** One decision: which of the operations that may come next was taken. */
interface Frame<S> {
  /** State before it. */
  readonly state: S;
  readonly candidates: readonly Moment[];
  /** The candidate that is tried next. */
  next: number;
  /** The current choice, or undefined before the first attempt. */
  taken: Moment | undefined;
}

class Search<S extends number | string, I, O> {
  readonly #model: Model<S, I, O>;
  readonly #operations: readonly Operation<I, O>[];
  readonly #head: Moment;
  readonly #taken: Int32Array;
  readonly #path: Frame<S>[] = [];
  readonly #visited = new Set<string>();

  constructor(model: Model<S, I, O>, operations: readonly Operation<I, O>[]) {
    this.#model = model;
    this.#operations = operations;
    this.#taken = new Int32Array((operations.length >> 5) + 1);
    this.#head = link(operations);
    this.#path.push(this.#frame(model.initial));
  }

  /** Tries one candidate. Returns a verdict if the search is over. */
  step(): Verdict | undefined {
    // All completed operations are linearized. The rest may never have taken effect.
    if (!this.#hasPendingReturn()) return "linearizable";
    const frame = this.#path.at(-1)!;
    if (frame.taken !== undefined) this.#untake(frame);
    const candidate = frame.candidates[frame.next++];
    if (candidate === undefined) {
      this.#path.pop();
      return this.#path.length === 0 ? "violated" : undefined;
    }
    const { input, output } = this.#operations[candidate.operation]!;
    const state = this.#model.step(frame.state, input, output);
    if (state === undefined || !this.#isNew(candidate.operation, state)) return undefined;
    frame.taken = candidate;
    lift(candidate);
    this.#path.push(this.#frame(state));
    return undefined;
  }

  #hasPendingReturn(): boolean {
    for (let moment = this.#head.after; moment !== undefined; moment = moment.after) if (!moment.begins) return true;
    return false;
  }

  /** The candidates are the operations that began before any remaining one ended. */
  #frame(state: S): Frame<S> {
    const candidates: Moment[] = [];
    for (let moment = this.#head.after; moment?.begins === true; moment = moment.after) candidates.push(moment);
    const rank = ({ operation, at }: Moment) => this.#operations[operation]!.rank ?? at;
    candidates.sort((a, b) => rank(a) - rank(b));
    return { state, candidates, next: 0, taken: undefined };
  }

  #untake(frame: Frame<S>): void {
    this.#flip(frame.taken!.operation);
    putBack(frame.taken!);
    frame.taken = undefined;
  }

  /** Marks the operation as taken, unless this set was seen with this state before. */
  #isNew(operation: number, state: S): boolean {
    this.#flip(operation);
    const key = `${state}|${this.#taken.join()}`;
    if (!this.#visited.has(key)) {
      this.#visited.add(key);
      return true;
    }
    this.#flip(operation);
    return false;
  }

  #flip(operation: number): void {
    this.#taken[operation >> 5]! ^= 1 << (operation & 31);
  }
}

/** Links all calls and returns in time order, after a sentinel head. */
function link<I, O>(operations: readonly Operation<I, O>[]): Moment {
  const moments: Moment[] = [];
  operations.forEach((operation, at) => {
    const begin: Moment = {
      operation: at,
      at: operation.call,
      end: undefined,
      begins: true,
      before: undefined,
      after: undefined,
    };
    moments.push(begin);
    if (operation.return === Number.POSITIVE_INFINITY) return;
    begin.end = { ...begin, at: operation.return, begins: false };
    moments.push(begin.end);
  });
  moments.sort((a, b) => a.at - b.at);
  const head: Moment = { operation: -1, at: -1, end: undefined, begins: false, before: undefined, after: undefined };
  let last = head;
  for (const moment of moments) {
    moment.before = last;
    last.after = moment;
    last = moment;
  }
  return head;
}

function lift(begin: Moment): void {
  unlink(begin);
  if (begin.end !== undefined) unlink(begin.end);
}

function putBack(begin: Moment): void {
  if (begin.end !== undefined) relink(begin.end);
  relink(begin);
}

function unlink(moment: Moment): void {
  moment.before!.after = moment.after;
  if (moment.after !== undefined) moment.after.before = moment.before;
}

function relink(moment: Moment): void {
  moment.before!.after = moment;
  if (moment.after !== undefined) moment.after.before = moment;
}
