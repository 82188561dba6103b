/*
 * A WebAssembly loop for the ordinary sequences of an LZ4 block, which is twice as fast as JavaScript because it needs
 * no bounds checks. It stops at the first sequence that is the last, invalid, out of space or a long run, and leaves
 * the rest to `decompress-lz4.ts`. The encoding is that of chapter 5 of the WebAssembly Core Specification 2.0.
 */
import { instantiateWasm, type WasmMemory } from "../wasm.ts";
import { RETAINED_BYTES } from "../workspace.ts";

export interface FastSequences {
  /** The memory on which {@link decode} works. */
  readonly view: DataView;
  /**
   * Decodes from `at` to `out`, and overwrites up to 16 bytes after `limit`. Returns both positions at the start of the
   * last sequence that it has completed, so that the caller sees at least one match if the block has any.
   */
  decode(at: number, end: number, out: number, limit: number, floor: number): [at: number, out: number];
}

type Code = readonly number[];

/** The parameters and the local variables, all of type i32. */
const [AT, END, OUT, LIMIT, FLOOR, READ, WRITE, SEQUENCE_AT, SEQUENCE_OUT, TOKEN, LENGTH, VALUE, FROM, TO] = [
  0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13,
] as const;
const I32 = 0x7f;

const get = (local: number): Code => [0x20, local];
const set = (local: number, value: Code): Code => [...value, 0x21, local];
/** Two bytes of signed LEB128 hold up to 8,191. */
const constant = (value: number): Code => [0x41, (value & 0x7f) | 0x80, value >> 7];
const operator = (opcode: number) => (left: Code, right: Code) => [...left, ...right, opcode];
const [equals, below, above, atLeast] = [operator(0x46), operator(0x49), operator(0x4b), operator(0x4f)];
const [plus, minus, and, shiftedRight] = [operator(0x6a), operator(0x6b), operator(0x71), operator(0x76)];
const add = (local: number, value: Code): Code => set(local, plus(get(local), value));
const byteAt = (local: number): Code => [...get(local), 0x2d, 0, 0];
const uint16At = (local: number): Code => [...get(local), 0x2f, 0, 0];
const copyByte: Code = [...get(TO), ...byteAt(FROM), 0x3a, 0, 0];
const copyInt64 = (offset: number): Code => [...get(TO), ...get(FROM), 0x29, 0, offset, 0x37, 0, offset];
const doWhile = (body: readonly Code[], condition: Code): Code => [
  0x03,
  0x40,
  ...body.flat(),
  ...condition,
  0x0d,
  0,
  0x0b,
];
const when = (condition: Code, then: Code, otherwise: Code = []): Code => [
  ...[...condition, 0x04, 0x40, ...then],
  ...[0x05, ...otherwise, 0x0b],
];
const results: Code = [...get(AT), ...get(OUT)];
const stopIf = (condition: Code): Code => when(condition, [...results, 0x0f]);

/** Adds the bytes that follow a nibble of 15 to LENGTH. The memory is too small for that to overflow. */
function extendLength(nibbleMax: number): Code {
  const step = [stopIf(atLeast(get(READ), get(END))), set(VALUE, byteAt(READ)), add(READ, constant(1))];
  const steps = doWhile([...step, add(LENGTH, get(VALUE))], equals(get(VALUE), constant(255)));
  return when(equals(get(LENGTH), constant(nibbleMax)), steps);
}

/** Copies from FROM to TO in steps, until TO reaches WRITE. */
function copy(step: readonly Code[], stepBytes: number): Code {
  return doWhile([...step, add(FROM, constant(stepBytes)), add(TO, constant(stepBytes))], below(get(TO), get(WRITE)));
}

function functionBody(): Code {
  const reserve = [set(TO, get(WRITE)), add(WRITE, get(LENGTH)), stopIf(above(get(WRITE), get(LIMIT)))];
  const copyWords = copy([copyInt64(0), copyInt64(8)], 16);
  const literals = [
    set(LENGTH, shiftedRight(get(TOKEN), constant(4))),
    extendLength(15),
    set(FROM, get(READ)),
    add(READ, get(LENGTH)),
    stopIf(above(plus(get(READ), constant(2)), get(END))),
    ...reserve,
    copyWords,
  ];
  const distance = minus(get(TO), get(FROM));
  const match = [
    set(VALUE, uint16At(READ)),
    add(READ, constant(2)),
    // A distance of 0 wraps around.
    stopIf(atLeast(minus(get(VALUE), constant(1)), minus(get(WRITE), get(FLOOR)))),
    set(FROM, minus(get(WRITE), get(VALUE))),
    set(LENGTH, plus(and(get(TOKEN), constant(15)), constant(4))),
    extendLength(19),
    ...reserve,
    // The caller repeats a short pattern faster, by doubling it.
    stopIf(and(below(distance, constant(8)), atLeast(get(LENGTH), constant(1024)))),
    when(below(distance, constant(8)), copy([copyByte], 1), copyWords),
  ];
  const sequence = [
    ...[set(SEQUENCE_AT, get(READ)), set(SEQUENCE_OUT, get(WRITE)), set(TOKEN, byteAt(READ)), add(READ, constant(1))],
    ...literals,
    ...match,
    ...[set(AT, get(SEQUENCE_AT)), set(OUT, get(SEQUENCE_OUT))],
  ];
  const locals = [1, TO - FLOOR, I32];
  const start = [...set(READ, get(AT)), ...set(WRITE, get(OUT))];
  return [...locals, ...start, ...doWhile(sequence, below(get(READ), get(END))), ...results, 0x0b];
}

function assemble(): string {
  const sized = (code: Code): Code => [(code.length & 0x7f) | 0x80, code.length >> 7, ...code];
  const section = (id: number, code: Code): Code => [id, ...sized(code)];
  const name = (text: string): Code => sized([...Buffer.from(text)]);
  return Buffer.from([
    ...[0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    // One type, one function, one memory, two exports and one body.
    ...section(1, [1, 0x60, 5, I32, I32, I32, I32, I32, 2, I32, I32]),
    ...section(3, [1, 0]),
    ...section(5, [1, 0, RETAINED_BYTES / 65_536]),
    ...section(7, [2, ...name("decode"), 0, 0, ...name("memory"), 2, 0]),
    ...section(10, [1, ...sized(functionBody())]),
  ]).toString("base64");
}

let instance: FastSequences | null | undefined;

/** Returns the thread's instance, or null if WebAssembly is not available. */
export function fastSequences(): FastSequences | null {
  if (instance !== undefined) return instance;
  try {
    const { decode, memory } = instantiateWasm(assemble) as Pick<FastSequences, "decode"> & { memory: WasmMemory };
    instance = { decode, view: new DataView(memory.buffer) };
  } catch {
    instance = null;
  }
  return instance;
}
