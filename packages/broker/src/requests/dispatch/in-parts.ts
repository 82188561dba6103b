import {
  type AnyApi,
  describeGroups,
  describeShareGroupOffsets,
  describeTransactions,
  findCoordinator,
  offsetFetch,
  offsetForLeaderEpoch,
  type RequestOf,
  shareGroupDescribe,
  writeTxnMarkers,
} from "@chronik/kafka-protocol";
import { nextTurn, Scope, type Task } from "@chronik/wal/internal";
import type { Timers } from "../../ports.ts";
import type { ElementOf, Handler } from "./handler.ts";
import { once } from "./once.ts";

type Structure = Readonly<Record<string, unknown>>;

/**
 * The paths of a request list and of the response list that matches it item by item. Several names denote nested lists,
 * such as the partitions of topics.
 */
interface SplittableList {
  readonly request: readonly string[];
  readonly response: readonly string[];
  /** Number of innermost items handled per event loop turn, which takes about 3 ms. */
  readonly perTurn: number;
  /** Deduplication key, for items whose description can be large. */
  readonly keyOf?: (item: never) => unknown;
}

const itself = (item: string) => item;

/**
 * The APIs whose requests can be split without changing their meaning: items are independent, and the response contains
 * only the list. APIs that make or wait for many metadata changes use `mapThrottled` instead.
 */
export const SPLITTABLE_LISTS: ReadonlyMap<AnyApi, SplittableList> = new Map<AnyApi, SplittableList>([
  [findCoordinator, { request: ["coordinatorKeys"], response: ["coordinators"], perTurn: 1000 }],
  [describeGroups, { request: ["groups"], response: ["groups"], perTurn: 1000, keyOf: itself }],
  [
    describeTransactions,
    { request: ["transactionalIds"], response: ["transactionStates"], perTurn: 1000, keyOf: itself },
  ],
  [offsetFetch, { request: ["groups"], response: ["groups"], perTurn: 200, keyOf: everythingOf }],
  [shareGroupDescribe, { request: ["groupIds"], response: ["groups"], perTurn: 1000, keyOf: itself }],
  [describeShareGroupOffsets, { request: ["groups"], response: ["groups"], perTurn: 100, keyOf: everythingOf }],
  [offsetForLeaderEpoch, { request: ["topics", "partitions"], response: ["topics", "partitions"], perTurn: 1000 }],
  [
    writeTxnMarkers,
    {
      request: ["markers", "topics", "partitionIndexes"],
      response: ["markers", "topics", "partitions"],
      perTurn: 100,
    },
  ],
]);

/** A slice of a list. */
interface Part {
  readonly items: readonly unknown[];
  /** Number of nesting levels at which the first item continues the last item of the previous part. */
  readonly continues: number;
}

/**
 * Wraps a handler so that a request with a long list is split and handled one part per event loop turn, which keeps it
 * from blocking other clients. The responses are merged into one. Other requests pass through unchanged.
 */
export function inParts(handler: Handler, timers: Timers): Handler {
  const lists = SPLITTABLE_LISTS.get(handler.api);
  if (lists === undefined) return handler;
  return {
    api: handler.api,
    handle(request, context, respond) {
      const named = listIn(request, lists.request);
      const items = lists.keyOf === undefined ? named : once(named as readonly never[], lists.keyOf);
      const isShort = countOf(items, lists.request, lists.perTurn) <= lists.perTurn;
      if (isShort && items.length === named.length) return handler.handle(request, context, respond);
      const parts = [...split(items, lists.request, lists.perTurn)];
      const responses: Structure[] = new Array(parts.length);
      let open = parts.length;
      let isAbandoned = false;
      const handleParts = function* (): Task {
        for (const [index, { items }] of parts.entries()) {
          if (index > 0) yield* nextTurn();
          if (context.connection?.isOver) {
            isAbandoned = true;
            open -= parts.length - index;
            if (open === 0) respond(null);
            return;
          }
          const part = { ...(request as Structure), [lists.request[0]!]: items };
          handler.handle(part, context, (response) => {
            responses[index] = response as Structure;
            if (--open === 0) respond(isAbandoned ? null : joined(responses, parts, lists.response));
          });
        }
      };
      new Scope(timers).run(handleParts());
    },
  };
}

/** Only requests for all offsets of a group (null topics) are deduplicated. */
function everythingOf(
  group: ElementOf<RequestOf<typeof offsetFetch | typeof describeShareGroupOffsets>["groups"]>,
): unknown {
  return group.topics === null ? group.groupId : group;
}

function listIn(item: unknown, [name]: readonly string[]): readonly unknown[] {
  return (item as Readonly<Record<string, readonly unknown[] | null>>)[name!] ?? [];
}

/** Counts the innermost items, with an empty list counting as one. Stops as soon as the count exceeds `max`. */
function countOf(items: readonly unknown[], [, ...inner]: readonly string[], max: number): number {
  if (inner.length === 0 || items.length > max) return items.length;
  let count = 0;
  for (const item of items) {
    count += Math.max(1, countOf(listIn(item, inner), inner, max - count));
    if (count > max) break;
  }
  return count;
}

/** Splits a list into parts of at most `max` innermost items. A larger item is itself split into separate parts. */
function* split(items: readonly unknown[], path: readonly string[], max: number): Generator<Part> {
  const [, ...inner] = path;
  let part: unknown[] = [];
  let remaining = max;
  for (const item of items) {
    const count = inner.length === 0 ? 1 : Math.max(1, countOf(listIn(item, inner), inner, max));
    if (count > remaining && part.length > 0) {
      yield { items: part, continues: 0 };
      part = [];
      remaining = max;
    }
    if (count <= max) {
      part.push(item);
      remaining -= count;
      continue;
    }
    let isFirst = true;
    for (const { items: some, continues } of split(listIn(item, inner), inner, max)) {
      const piece = { ...(item as Structure), [inner[0]!]: some };
      yield { items: [piece], continues: isFirst ? 0 : continues + 1 };
      isFirst = false;
    }
  }
  if (part.length > 0) yield { items: part, continues: 0 };
}

/** Merges the responses of all parts. */
function joined(responses: readonly Structure[], parts: readonly Part[], path: readonly string[]): Structure {
  const lists = responses.map((response, index) => ({
    items: listIn(response, path),
    continues: parts[index]!.continues,
  }));
  return { ...responses[0], [path[0]!]: joinedItems(lists, path) };
}

/** Reverses {@link split}. */
function joinedItems(parts: readonly Part[], [, ...inner]: readonly string[]): unknown[] {
  const all: unknown[] = [];
  for (let index = 0; index < parts.length;) {
    let end = index + 1;
    while (end < parts.length && parts[end]!.continues > 0) end++;
    const { items } = parts[index]!;
    if (end === index + 1) for (const item of items) all.push(item);
    else {
      const pieces = parts.slice(index, end).map(({ items: [piece], continues }) => {
        return { items: listIn(piece, inner), continues: Math.max(0, continues - 1) };
      });
      all.push({ ...(items[0] as Structure), [inner[0]!]: joinedItems(pieces, inner) });
    }
    index = end;
  }
  return all;
}
