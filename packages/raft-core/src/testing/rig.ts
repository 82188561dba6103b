import type { Entry, EntryKind, HardState, Snapshot } from "../entry.ts";
import type { LogReader, LogWrite, RaftLog } from "../ports.ts";

/** A {@link RaftLog} with controls for its storage. */
export interface RaftLogUnderTest {
  /** An empty log, used only by this case. */
  readonly log: RaftLog;
  /**
   * Advances the storage by one step, as small as possible. Returns false if it is idle. Write callbacks must run only
   * in here.
   */
  readonly step: () => boolean | Promise<boolean>;
  /**
   * Simulates a power failure and returns the log reopened from what survived. From then on `step` drives the new log,
   * and the old one never calls back.
   */
  readonly crash: () => RaftLog | Promise<RaftLog>;
  readonly dispose?: () => void | Promise<void>;
}

/** Number of steps after which a write is considered stuck. */
const STEPS_MAX = 100_000;

export type MakeRig = () => Promise<LogRig>;

/** A case that is not yet bound to a log. */
export interface RigCase {
  readonly name: string;
  readonly run: (makeRig: MakeRig) => Promise<void>;
}

/** A case about one log, which is disposed of afterwards. */
export function rigCase(name: string, body: (rig: LogRig) => Promise<void>): RigCase {
  return {
    name,
    run: async (makeRig) => {
      const rig = await makeRig();
      try {
        await body(rig);
      } finally {
        await rig.dispose();
      }
    },
  };
}

/** The log under test, and how far its writes have got. */
export class LogRig {
  log: RaftLog;
  /** The zero-based numbers of the completed writes, in the order of their callbacks. */
  readonly completed: number[] = [];
  readonly #subject: RaftLogUnderTest;
  #appended = 0;
  #appending = false;

  static async over(make: () => RaftLogUnderTest | Promise<RaftLogUnderTest>): Promise<LogRig> {
    return new LogRig(await make());
  }

  private constructor(subject: RaftLogUnderTest) {
    this.#subject = subject;
    this.log = subject.log;
  }

  /** Starts a write. It is durable once its number is in {@link completed}. */
  append(write: LogWrite): void {
    const number = this.#appended++;
    this.#appending = true;
    this.log.append(write, (error) => {
      if (this.#appending) throw new Error("done was called from inside append");
      if (error !== null) throw error;
      this.completed.push(number);
    });
    this.#appending = false;
  }

  step(): Promise<boolean> | boolean {
    return this.#subject.step();
  }

  /** Steps until every write is durable. */
  async settle(): Promise<void> {
    for (let steps = 0; this.completed.length < this.#appended; steps++) {
      if (steps > STEPS_MAX) throw new Error(`write ${this.completed.length} never became durable`);
      if (!(await this.step()) && this.completed.length < this.#appended) {
        throw new Error(`the storage is idle, but write ${this.completed.length} is not durable`);
      }
    }
  }

  async crash(): Promise<void> {
    this.log = await this.#subject.crash();
    // Writes that were not durable by now never complete.
    this.#appended = this.completed.length;
  }

  async dispose(): Promise<void> {
    await this.#subject.dispose?.();
  }
}

export function entry(index: number, term = 1, size = 10, kind: EntryKind = "command"): Entry {
  return { index, term, kind, data: new Uint8Array(size).fill(index) };
}

/** Entries `[from, to]` of one term. */
export function entries(from: number, to: number, term = 1, size = 10): Entry[] {
  return Array.from({ length: to - from + 1 }, (_, at) => entry(from + at, term, size));
}

export function hardState(term: number, vote = 1, commit = 0): HardState {
  return { term, vote, commit };
}

export function snapshot(index: number, term = 1, size = 10): Snapshot {
  return { index, term, configuration: Uint8Array.of(1, 2, 3), data: new Uint8Array(size).fill(index) };
}

/** Formats the readable contents of a log. Omits entries that the snapshot covers, because a restart may drop them. */
export function contents(log: LogReader): string {
  const found = log.snapshot();
  const from = Math.max(log.firstIndex(), (found?.index ?? 0) + 1);
  const rest = log.entries({ from, to: log.lastIndex() + 1, bytesMax: Number.POSITIVE_INFINITY });
  const { term, vote, commit } = log.hardState();
  return [
    `term ${term}, vote ${vote}, commit ${commit}`,
    found === undefined ? "no snapshot" : describeSnapshot(found),
    `${log.term(from - 1)} before ${from}`,
    ...rest.map(describeEntry),
    `ends at ${log.lastIndex()}`,
  ].join("\n");
}

function describeSnapshot({ index, term, configuration, data, dataOmitted }: Snapshot): string {
  const content = dataOmitted === true ? "data left out" : describeBytes(data);
  return `snapshot ${index}/${term} of [${configuration}] with ${content}`;
}

function describeEntry({ index, term, kind, data }: Entry): string {
  return `${index}/${term} ${kind} ${describeBytes(data)}`;
}

/** Formats bytes as their length and FNV-1a hash. */
function describeBytes(data: Uint8Array): string {
  let hash = 2166136261;
  for (const byte of data) hash = Math.imul(hash ^ byte, 16777619) >>> 0;
  return `${data.length} bytes ${hash.toString(16)}`;
}

export function equal<Value>(actual: Value, expected: Value): void {
  if (!Object.is(actual, expected)) throw new Error(`expected ${String(expected)}, but got ${String(actual)}`);
}

/** Lists, compared as text. */
export function equalList(actual: readonly unknown[], expected: readonly unknown[]): void {
  equal(JSON.stringify(actual), JSON.stringify(expected));
}
