/*
 * Assembles the WebAssembly module of `folding.ts`. It has one loop, so writing its instructions here is simpler than
 * a build step. The encoding is that of chapter 5, "Binary Format", of the WebAssembly Core Specification 2.0.
 */

/** Bytes per iteration of the loop. A call rounds its size up to a multiple of this. */
const STEP_BYTES = 128;
const VECTOR_BYTES = 16;

/** For each `i` below `sizeBytes`, in order, and each distance `d`: `memory[target + i] ^= memory[source + i - d]`. */
export type XorFunction = (target: number, source: number, sizeBytes: number) => void;

type Code = readonly number[];

const HEADER = [0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const SECTION = { type: 1, function: 3, memory: 5, export: 7, code: 10 } as const;
const EXPORT = { function: 0, memory: 2 } as const;
const FUNCTION_TYPE = 0x60;
const I32 = 0x7f;
/** The parameters of an {@link XorFunction}. */
const [TARGET, SOURCE, SIZE] = [0, 1, 2];

const LOOP = [0x03, 0x40];
const END = 0x0b;
const REPEAT_IF = [0x0d, 0];
const I32_GT_S = 0x4a;
const I32_ADD = 0x6a;
const V128_XOR = [0xfd, 0x51];
const localGet = (index: number): Code => [0x20, index];
const localSet = (index: number): Code => [0x21, index];
const i32Const = (value: number): Code => [0x41, ...signed(value)];
const v128Load = (offset: number): Code => [0xfd, 0x00, 0, ...unsigned(offset)];
const v128Store = (offset: number): Code => [0xfd, 0x0b, 0, ...unsigned(offset)];

/**
 * Returns a module that exports `memory`, of one page (64 KiB), and an {@link XorFunction} for each entry.
 *
 * @param functions The distances of each function, by its ASCII name. They are ascending, and at least 16.
 */
export function assembleXorModule(functions: Readonly<Record<string, readonly number[]>>): Uint8Array {
  const names = Object.keys(functions);
  const exported = names.map((name, index) => [...text(name), EXPORT.function, index]);
  const typeIndexes = names.map(() => [0]);
  const bodies = Object.values(functions).map((distances) => sized(xorBody(distances)));
  return Uint8Array.from([
    ...HEADER,
    ...section(SECTION.type, [[FUNCTION_TYPE, ...vector([[I32], [I32], [I32]]), ...vector([])]]),
    ...section(SECTION.function, typeIndexes),
    ...section(SECTION.memory, [[0, 1]]),
    ...section(SECTION.export, [...exported, [...text("memory"), EXPORT.memory, 0]]),
    ...section(SECTION.code, bodies),
  ]);
}

function xorBody(distances: readonly number[]): Code {
  // The offset of a load cannot be negative, so the source moves back by the largest distance.
  const largest = distances.at(-1)!;
  const code = [...vector([]), ...increment(SOURCE, -largest), ...LOOP];
  for (let at = 0; at < STEP_BYTES; at += VECTOR_BYTES) {
    code.push(...localGet(TARGET), ...localGet(TARGET), ...v128Load(at));
    for (const distance of distances) code.push(...localGet(SOURCE), ...v128Load(largest - distance + at), ...V128_XOR);
    code.push(...v128Store(at));
  }
  code.push(...increment(TARGET, STEP_BYTES), ...increment(SOURCE, STEP_BYTES), ...increment(SIZE, -STEP_BYTES));
  return [...code, ...localGet(SIZE), ...i32Const(0), I32_GT_S, ...REPEAT_IF, END, END];
}

function increment(local: number, value: number): Code {
  return [...localGet(local), ...i32Const(value), I32_ADD, ...localSet(local)];
}

function section(id: number, entries: readonly Code[]): Code {
  return [id, ...sized(vector(entries))];
}

function vector(entries: readonly Code[]): Code {
  return [...unsigned(entries.length), ...entries.flat()];
}

function sized(code: Code): Code {
  return [...unsigned(code.length), ...code];
}

function text(ascii: string): Code {
  return sized(Array.from(ascii, (character) => character.charCodeAt(0)));
}

/** Unsigned LEB128. */
function unsigned(value: number): Code {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];
}

/** Signed LEB128. */
function signed(value: number): Code {
  return value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];
}
