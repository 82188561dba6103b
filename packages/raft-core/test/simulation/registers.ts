import type { Model } from "./linearizability.ts";

/** Number of registers. All start at 0. */
export const KEYS = 4;

/** An operation on one register. Values are integers in [0, 2^20). */
export type Command =
  | { readonly kind: "put"; readonly key: number; readonly value: number }
  /** Hashes `value` into the register, so that the result depends on the order of all appends. */
  | { readonly kind: "append"; readonly key: number; readonly value: number }
  /** Compare and set: returns 1 if the register held `expected`, otherwise 0. */
  | { readonly kind: "cas"; readonly key: number; readonly value: number; readonly expected: number }
  | { readonly kind: "read"; readonly key: number; readonly value: 0 };

/** What one command does to one register: the specification, for the state machine and for the checker of histories. */
export function execute(register: number, command: Command): { register: number; result: number } {
  switch (command.kind) {
    case "read":
      return { register, result: register };
    case "put":
      return { register: command.value, result: 0 };
    case "append": {
      const mixed = Math.imul(register ^ Math.imul(command.value, 0x9e3779b1), 0x85ebca6b) >>> 12;
      return { register: mixed, result: mixed };
    }
    case "cas":
      return register === command.expected ? { register: command.value, result: 1 } : { register, result: 0 };
  }
}

/** One register, sequentially. Registers are independent: a history is linearizable if each one's part is. */
export const REGISTER: Model<number, Command, number> = {
  initial: 0,
  step(register, command, result) {
    const done = execute(register, command);
    return result === undefined || result === done.result ? done.register : undefined;
  },
};

/** A command in the log, with an id that deduplicates it. */
export interface Numbered {
  readonly id: number;
  readonly command: Command;
}

/** Encodes as text, so that failures are readable. */
export function encodeCommand(numbered: Numbered): Uint8Array {
  const { id, command } = numbered;
  const expected = command.kind === "cas" ? ` ${command.expected}` : "";
  return Buffer.from(`#${id} ${command.kind} ${command.key} ${command.value}${expected}`, "latin1");
}

const COMMAND = /^#(\d+) (put|append|cas) (\d+) (\d+)(?: (\d+))?$/;

export function decodeCommand(data: Uint8Array): Numbered {
  const text = Buffer.from(data).toString("latin1");
  const match = COMMAND.exec(text);
  if (match === null) throw new Error(`unknown command ${text}`);
  const kind = match[2] as "put" | "append" | "cas";
  const target = { key: Number(match[3]), value: Number(match[4]) };
  const command: Command = kind === "cas" ? { kind, ...target, expected: Number(match[5]) } : { kind, ...target };
  return { id: Number(match[1]), command };
}

/** The replicated state machine: the registers, which commands were done, and a digest of everything in order. */
export class Registers {
  readonly #values = new Int32Array(KEYS);
  /** One bit per command number. */
  #done = new Int32Array(4);
  #digest = 0;
  /** Index of the last applied command. */
  appliedIndex = 0;

  value(key: number): number {
    return this.#values[key]!;
  }

  /** A number that depends on everything applied, and on all of the state now. */
  get fingerprint(): number {
    let mixed = this.#digest;
    for (const value of this.#values) mixed = mix(mixed, value);
    for (const bits of this.#done) if (bits !== 0) mixed = mix(mixed, bits);
    return mixed >>> 0;
  }

  /** Applies a command and returns its result, or undefined for a duplicate. */
  apply(index: number, { id, command }: Numbered): number | undefined {
    this.appliedIndex = index;
    this.#digest = mix(mix(this.#digest, index), id);
    const word = id >> 5;
    if (word >= this.#done.length) {
      const grown = new Int32Array(Math.max(word + 1, this.#done.length * 2));
      grown.set(this.#done);
      this.#done = grown;
    }
    const bit = 1 << (id & 31);
    if ((this.#done[word]! & bit) !== 0) return undefined;
    this.#done[word]! |= bit;
    const { register, result } = execute(this.#values[command.key]!, command);
    this.#values[command.key] = register;
    return result;
  }

  encode(): Uint8Array {
    let words = this.#done.length;
    while (words > 0 && this.#done[words - 1] === 0) words--;
    const all = Int32Array.from([this.#digest, this.appliedIndex, ...this.#values, ...this.#done.subarray(0, words)]);
    return new Uint8Array(all.buffer);
  }

  static decode(bytes: Uint8Array): Registers {
    const registers = new Registers();
    // Copy, because the bytes may be unaligned.
    const all = new Int32Array(bytes.slice().buffer);
    registers.#digest = all[0]!;
    registers.appliedIndex = all[1]!;
    registers.#values.set(all.subarray(2, 2 + KEYS));
    registers.#done = all.slice(2 + KEYS);
    return registers;
  }
}

function mix(hash: number, value: number): number {
  const mixed = Math.imul(hash ^ value, 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}
