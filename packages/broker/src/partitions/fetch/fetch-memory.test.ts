import { BufferPool } from "@chronik/wal/internal";
import { expect, it } from "vitest";
import { FetchMemory } from "./fetch-memory.ts";

const MIB = 1024 * 1024;

it("keeps a buffer that its records fill, and copies records out of one that is mostly unused", () => {
  const pool = new BufferPool();
  const memory = new FetchMemory(pool);
  const full = memory.reading.allocate(MIB).fill(1);
  expect(memory.keep(full)).toBe(full);
  const few = memory.keep(memory.reading.allocate(MIB).fill(2).subarray(0, 100));
  expect([pool.freeBytes, new Set(few), full[0]]).toEqual([MIB, new Set([2]), 1]);
  memory.release();
  expect(pool.freeBytes).toBe(2 * MIB);
});
