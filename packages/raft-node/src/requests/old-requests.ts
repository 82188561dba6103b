/**
 * The request ids that are no longer recent, as hashes without results. They are replicated, so the sizes here are part
 * of the stored format. Each generation is a hash table with linear probing. A slot has 8 bytes of the id's SHA-256,
 * and 4 bytes about the command (`earlier-outcome.ts`). When a fifth generation begins, the first is dropped.
 *
 * No bounded memory can tell a new id from a dropped one, unless the id has a time, as a UUIDv7 does. An unknown id
 * whose time is not after the horizon may have been dropped, and is rejected.
 */
import { hash } from "node:crypto";

const SLOTS = 2 ** 20;
const SLOT_BYTES = 12;
/** The share of a table's slots that a generation fills. */
const LOAD = 0.75;
const GENERATIONS_MAX = 4;
const UUID_V7 = /^"([\da-f]{8})-([\da-f]{4})-7[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}"$/i;

interface Generation {
  count: number;
  /** The latest time in its ids. */
  latestMs: number;
  readonly table: Buffer;
}

export interface OldRequestsHeader {
  readonly horizonMs: number;
  readonly generations: readonly Omit<Generation, "table">[];
}

export class OldRequests {
  /** The latest time in a dropped id. */
  horizonMs = 0;
  readonly #generations: Generation[] = [];
  readonly #slots: number;

  /** @param slots A power of two. Only tests set it. */
  constructor(slots: number = SLOTS) {
    this.#slots = slots;
  }

  static async read(header: OldRequestsHeader, tables: AsyncIterator<unknown>): Promise<OldRequests> {
    const requests = new OldRequests();
    requests.horizonMs = header.horizonMs;
    for (const generation of header.generations) {
      requests.#generations.push({ ...generation, table: (await tables.next()).value as Buffer });
    }
    return requests;
  }

  /** Returns the summary that was added with an encoded id, or undefined for an unknown id. */
  get(requestId: string): number | undefined {
    if (this.#generations.length === 0) return undefined;
    const key = keyOf(requestId);
    for (const { table } of this.#generations) {
      const slot = findSlot(table, key);
      if (table.readInt32LE(slot) !== 0) return table.readInt32LE(slot + 8);
    }
    return undefined;
  }

  isExpired(requestId: string): boolean {
    return this.horizonMs > 0 && (timeOf(requestId) ?? Number.POSITIVE_INFINITY) <= this.horizonMs;
  }

  add(requestId: string, summary: number): void {
    let generation = this.#generations.at(-1);
    if (generation === undefined || generation.count === LOAD * this.#slots) {
      generation = { count: 0, latestMs: 0, table: Buffer.alloc(this.#slots * SLOT_BYTES) };
      const isFull = this.#generations.push(generation) > GENERATIONS_MAX;
      if (isFull) this.horizonMs = Math.max(this.horizonMs, this.#generations.shift()!.latestMs);
    }
    const key = keyOf(requestId);
    const slot = findSlot(generation.table, key);
    generation.table.writeInt32LE(key.high, slot);
    generation.table.writeInt32LE(key.low, slot + 4);
    generation.table.writeInt32LE(summary, slot + 8);
    generation.count++;
    generation.latestMs = Math.max(generation.latestMs, timeOf(requestId) ?? 0);
  }

  /** Whether an id from a clock that was ahead has moved the horizon beyond a time, or is going to. */
  isAheadOf(timeMs: number): boolean {
    return this.horizonMs > timeMs || this.#generations.slice(0, -1).some(({ latestMs }) => latestMs > timeMs);
  }

  /** Keeps such an id from expiring all new ones. */
  limitTo(timeMs: number): void {
    this.horizonMs = Math.min(this.horizonMs, timeMs);
    for (const full of this.#generations.slice(0, -1)) full.latestMs = Math.min(full.latestMs, timeMs);
  }

  capture(): { readonly header: OldRequestsHeader; readonly tables: readonly Buffer[] } {
    const generations = this.#generations.map(({ count, latestMs }) => ({ count, latestMs }));
    const current = this.#generations.at(-1);
    const tables = this.#generations.map(({ table }) => (table === current!.table ? Buffer.from(table) : table));
    return { header: { horizonMs: this.horizonMs, generations }, tables };
  }
}

interface Key {
  /** Never 0, which marks a free slot. */
  readonly high: number;
  readonly low: number;
  /** Chooses the first slot. */
  readonly spread: number;
}

function keyOf(requestId: string): Key {
  const digest = hash("sha256", requestId, "binary");
  const word = (at: number): number =>
    digest.charCodeAt(at) |
    (digest.charCodeAt(at + 1) << 8) |
    (digest.charCodeAt(at + 2) << 16) |
    (digest.charCodeAt(at + 3) << 24);
  return { high: word(0) | 1, low: word(4), spread: word(8) };
}

/** Returns the offset of the key's slot, or of the free slot that it would take. */
function findSlot(table: Buffer, { high, low, spread }: Key): number {
  const mask = table.length / SLOT_BYTES - 1;
  for (let slot = spread & mask; ; slot = (slot + 1) & mask) {
    const offset = slot * SLOT_BYTES;
    const found = table.readInt32LE(offset);
    if (found === 0 || (found === high && table.readInt32LE(offset + 4) === low)) return offset;
  }
}

function timeOf(requestId: string): number | null {
  const match = UUID_V7.exec(requestId);
  return match === null ? null : Number.parseInt(match[1]! + match[2]!, 16);
}
