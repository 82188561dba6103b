/**
 * Deletes the objects under `data/`: packs, points and metadata.
 *
 * A point refers only to objects that its predecessor refers to, or that are at least as new as the predecessor's floor
 * (`rounds.ts`). So an object is needed only if the first kept point whose floor has passed it refers to it, or one in
 * between. The objects of some rounds are therefore examined only when the points of those rounds have expired.
 */
import { mapTasks, nextTurn, type Task } from "@chronik/wal/internal";
import { DATA, dataKey, isSegment, roundOfDataKey, sourceOfObject } from "../bucket/bucket.ts";
import { decodeChain, decodePage, type Span, spansThrough } from "../bucket/chain.ts";
import { readSpan } from "../bucket/chain-reader.ts";
import type { Tuning } from "../settings.ts";
import { type KeptPoint, REQUESTS_AT_ONCE, type SweepPass } from "./sweep-pass.ts";

const CHAINS_PER_TURN = 200;

interface References {
  readonly keys: ReadonlySet<string>;
  /** Later points refer to an object of an earlier round than this only if it is among the keys. */
  readonly floor: number;
  /** Whether the keys may lack objects that this point still needs. */
  readonly isUncertain: boolean;
}

export class PackSweep {
  /** The ranges of rounds that the last sweep has left without garbage. */
  #clean = new Set<string>();
  /** The pages that the last sweep has read, and those that this one has. */
  #pages = { last: new Map<string, Span[]>(), current: new Map<string, Span[]>() };
  #pagesMax = 0;

  *run(pass: SweepPass, { sweepPagesMax }: Pick<Tuning, "sweepPagesMax">): Task {
    const { kept, bucket } = pass;
    this.#pagesMax = sweepPagesMax;
    this.#pages = { last: this.#pages.current, current: new Map() };
    const listed = yield* bucket.list(DATA);
    const head = yield* this.#references(pass, kept.at(-1)!, 0);
    const present = new Set(listed);
    yield* pass.confirmMissing([...head.keys].filter((key) => !present.has(key)));
    const protectors = [head];
    for (const point of pass.restarts) protectors.push(yield* this.#references(pass, point, 0));
    if (protectors.some(({ isUncertain }) => isUncertain)) return;
    const keys = listed.filter((key) => roundOfDataKey(key) !== null).sort();
    const clean = new Set<string>();
    let next = 0;
    for (const [at, { object, round }] of kept.entries()) {
      const first = next;
      while (next < keys.length && roundOfDataKey(keys[next]!)! <= round) next++;
      const previous = kept[at - 1];
      if (previous?.round === round - 1) continue;
      const nameOf = (count: number) => `${previous?.object} ${object} ${count}`;
      const own = keys.slice(first, next);
      if (this.#clean.has(nameOf(own.length))) {
        clean.add(nameOf(own.length));
        continue;
      }
      const candidates = own.filter((key) => !protectors.some((protector) => protector.keys.has(key)));
      const { garbage, isFinal } = yield* this.#garbageAmong(pass, candidates, at, (previous?.round ?? -1) + 1);
      yield* pass.delete(garbage);
      if (isFinal) clean.add(nameOf(own.length - garbage.length));
    }
    this.#clean = clean;
  }

  /** @param from The index of the first kept point that is not older than the objects. */
  *#garbageAmong(
    pass: SweepPass,
    keys: readonly string[],
    from: number,
    fromRound: number,
  ): Task<{ readonly garbage: string[]; readonly isFinal: boolean }> {
    const garbage: string[] = [];
    let open = keys;
    for (let at = from; at < pass.kept.length && open.length > 0; at++) {
      const references = yield* this.#references(pass, pass.kept[at]!, fromRound);
      if (references.isUncertain) break;
      open = open.filter((key) => !references.keys.has(key));
      for (const key of open) if (roundOfDataKey(key)! < references.floor) garbage.push(key);
      open = open.filter((key) => roundOfDataKey(key)! >= references.floor);
    }
    return { garbage, isFinal: open.length === 0 };
  }

  /** Finds the objects of a point, from a round on. A page is never older than the spans that it lists. */
  *#references(pass: SweepPass, name: KeptPoint, fromRound: number): Task<References> {
    const keys = new Set([dataKey(name.object)]);
    const point = yield* pass.read(name);
    // What a missing object refers to is out of reach for this point, so only later ones can decide.
    if (typeof point === "string") return { keys, floor: 0, isUncertain: point === "corrupt" };
    keys.add(dataKey(point.header.metadata.object));
    const state = { floor: point.header.floor, isUncertain: false };
    let spans: Span[] = [];
    let count = 0;
    for (const line of point.lines.values()) {
      for (const span of decodeChain(line).spans) spans.push(span);
      if (++count % CHAINS_PER_TURN === 0) yield* nextTurn();
    }
    while (spans.length > 0) {
      const own = spans.filter(({ object }) => !isSegment(object) && sourceOfObject(object) === null);
      const recent = own.filter(({ object }) => Number.parseInt(object, 10) >= fromRound);
      for (const { object } of recent) keys.add(dataKey(object));
      const pages = recent.filter(({ isPage }) => isPage);
      const isHead = point === pass.head;
      const results = yield* mapTasks(pages, REQUESTS_AT_ONCE, (page) => pass.tolerate(this.#read(pass, page), isHead));
      if (results.includes("missing")) state.floor = 0;
      state.isUncertain ||= results.includes("corrupt") || (isHead && results.includes("missing"));
      spans = results.flatMap((result) => (typeof result === "string" ? [] : result));
      yield* nextTurn();
    }
    return { keys, ...state };
  }

  *#read({ bucket }: SweepPass, page: Span): Task<Span[]> {
    const { last, current } = this.#pages;
    const key = `${page.object} ${page.position}`;
    const spans = current.get(key) ?? last.get(key) ?? decodePage(yield* readSpan(bucket, page));
    if (current.size < this.#pagesMax) current.set(key, spans);
    return spansThrough(page, spans);
  }
}
