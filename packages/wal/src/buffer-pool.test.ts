import { SEED } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BufferPool } from "./buffer-pool.ts";
import { nodeBufferPool } from "./nodejs/node-buffer-pool.ts";

const KIB = 1024;

test("a buffer is poisoned and reused only after its owner and its borrower have released it", () => {
  const pool = new BufferPool();
  const [owner, borrower] = [pool.owner(), pool.owner()];
  const bytes = owner.allocate(30 * KIB).fill(1);
  expect(borrower.borrow(bytes.subarray(100, 200))).toBe(true);
  owner.release();
  owner.release();
  expect(pool.owner().allocate(30 * KIB).buffer).not.toBe(bytes.buffer);
  expect(new Set(bytes)).toEqual(new Set([1]));
  borrower.release();
  expect(new Set(bytes)).toEqual(new Set([0xdb]));
  expect(() => borrower.borrow(bytes)).toThrow("only while it has an owner");
  expect(owner.allocate(31 * KIB).buffer).toBe(bytes.buffer);
});

test("no bytes change while they are held, in any order of operations", () => {
  const step = fc.tuple(fc.constantFrom("allocate", "borrow", "release"), fc.nat(3), fc.integer({ min: 1, max: 40 }));
  const property = fc.property(fc.array(step, { maxLength: 80, size: "max" }), (steps) => {
    const pool = new BufferPool({ bytesMin: 4 });
    const holders = Array.from({ length: 4 }, () => ({ owner: pool.owner(), held: [] as [Uint8Array, number][] }));
    for (const [mark, [action, who, number]] of steps.entries()) {
      const holder = holders[who]!;
      const other = holders[number % 4]!.held.at(-1);
      if (action === "allocate") {
        const bytes = holder.owner.allocate(number).fill(mark);
        expect(bytes).toHaveLength(number);
        expect(bytes.buffer.byteLength).toBeLessThan(number * 1.25);
        holder.held.push([bytes, mark]);
      } else if (action === "release") {
        holder.owner.release();
        holder.held = [];
      } else if (other !== undefined) {
        holder.owner.borrow(other[0]);
        holder.held.push(other);
      }
      for (const [bytes, value] of holders.flatMap(({ held }) => held)) {
        expect(bytes.every((byte) => byte === value)).toBe(true);
      }
    }
  });
  fc.assert(property, { seed: SEED });
});

test("small, huge and foreign buffers are not reused", () => {
  const pool = new BufferPool();
  const owner = pool.owner();
  for (const bytes of [owner.allocate(KIB), owner.allocate(17 * KIB * KIB), new Uint8Array(32 * KIB)]) {
    expect(owner.borrow(bytes)).toBe(false);
  }
  owner.release();
  expect(pool.freeBytes).toBe(0);
});

test("a buffer is reused after a transfer to another thread and back", () => {
  const pool = nodeBufferPool();
  const owner = pool.owner();
  const sent = owner.allocate(100 * KIB);
  const returned = structuredClone(sent, { transfer: [sent.buffer as ArrayBuffer] });
  owner.adopt(returned);
  owner.release();
  expect(pool.freeBytes).toBe(returned.buffer.byteLength);
  expect(owner.allocate(100 * KIB).buffer).toBe(returned.buffer);
});

test("the pool keeps at most 64 MiB, and frees what stays unused for an interval", () => {
  const timers: (() => void)[] = [];
  let freedBytes = 0;
  const pool = new BufferPool({
    timers: { set: (_delayMs, callback) => timers.push(callback) },
    free: ({ byteLength }) => {
      freedBytes += byteLength;
    },
  });
  const owner = pool.owner();
  const use = (count: number) => {
    for (let left = count; left > 0; left--) owner.allocate(8 * KIB * KIB);
    owner.release();
  };
  const mebibytes = () => [pool.freeBytes / KIB / KIB, freedBytes / KIB / KIB];
  use(9);
  expect(mebibytes()).toEqual([64, 8]);
  timers.shift()!();
  use(2);
  timers.shift()!();
  expect(mebibytes()).toEqual([16, 56]);
  timers.shift()!();
  expect(mebibytes()).toEqual([0, 72]);
  expect(timers).toEqual([]);
});

test("an adopted buffer returns to its lender after its last holder, and is not reused here", () => {
  const pool = new BufferPool();
  const bytes = new BufferPool().owner().allocate(30 * KIB);
  const returned: ArrayBufferLike[] = [];
  const [owner, borrower] = [pool.owner(), pool.owner()];
  owner.adopt(bytes, (buffer) => returned.push(buffer));
  expect([owner.holdsAlone(bytes), borrower.holdsAlone(bytes)]).toEqual([true, false]);
  borrower.borrow(bytes);
  expect(owner.holdsAlone(bytes)).toBe(false);
  owner.release();
  expect(returned).toEqual([]);
  borrower.release();
  expect([returned.length, returned[0] === bytes.buffer, pool.freeBytes]).toEqual([1, true, 0]);
});
