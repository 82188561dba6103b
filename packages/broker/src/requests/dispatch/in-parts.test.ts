import { describeGroups, type Fields, findCoordinator, heartbeat, writeTxnMarkers } from "@chronik/kafka-protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { RequestContext } from "../../ports.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { Handler } from "./handler.ts";
import { inParts, SPLITTABLE_LISTS } from "./in-parts.ts";

type Markers = readonly {
  readonly producerId: number;
  readonly topics: readonly { readonly name: string; readonly partitionIndexes: readonly number[] }[];
}[];

const numbers = (count: number) => Array.from({ length: count }, (_, index) => index);
const contextOf = (isOver: () => boolean) =>
  ({
    connection: {
      get isOver() {
        return isOver();
      },
    },
  }) as RequestContext;
const OPEN = contextOf(() => false);

/** A handler that echoes each partition's index and counts the partitions per event loop turn. */
function markersRig() {
  const turns = new ManualTurns();
  const counts: number[] = [];
  const waiting: (() => void)[] = [];
  const handler: Handler = {
    api: writeTxnMarkers,
    handle(request, _context, respond) {
      const { markers } = request as { markers: Markers };
      counts.push(markers.flatMap(({ topics }) => topics.flatMap(({ partitionIndexes }) => partitionIndexes)).length);
      waiting.push(() => respond({ markers: responseOf(markers) } as never));
    },
  };
  return { turns, counts, waiting, handler: inParts(handler, turns) };
}

function responseOf(markers: Markers) {
  return markers.map(({ producerId, topics }) => ({
    producerId,
    topics: topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partitionIndex) => ({ partitionIndex, errorCode: partitionIndex % 7 })),
    })),
  }));
}

describe("a request with a long list", () => {
  it("is handled one part per event loop turn, and gets one response in order", () => {
    const turns = new ManualTurns();
    const counts: number[] = [];
    const handler: Handler = {
      api: findCoordinator,
      handle(request, _context, respond) {
        const { coordinatorKeys } = request as { coordinatorKeys: readonly string[] };
        counts.push(coordinatorKeys.length);
        respond({ coordinators: coordinatorKeys.map((key) => ({ key })) } as never);
      },
    };
    const coordinatorKeys = numbers(2500).map(String);
    let reply: unknown;
    inParts(handler, turns).handle({ keyType: 1, coordinatorKeys } as never, OPEN, (response) => {
      reply = response;
    });
    expect([counts, reply]).toEqual([[1000], undefined]);
    while (turns.next());
    expect(counts).toEqual([1000, 1000, 500]);
    expect(reply).toEqual({ coordinators: coordinatorKeys.map((key) => ({ key })) });
  });

  it("has its nested lists split too, for any lengths and completion order", () => {
    const lengths = fc.constantFrom(0, 1, 3, 99, 100, 101, 350);
    const topics = fc.array(
      lengths.map((length) => ({ name: `topic-${length}`, partitionIndexes: numbers(length) })),
      { maxLength: 4 },
    );
    const markers = fc.array(
      topics.map((some) => ({ producerId: some.length, topics: some })),
      { maxLength: 4 },
    );
    fc.assert(
      fc.property(markers, fc.boolean(), (asked, lastFirst) => {
        const { turns, counts, waiting, handler } = markersRig();
        const responses: unknown[] = [];
        handler.handle({ markers: asked } as never, OPEN, (response) => responses.push(response));
        while (turns.next());
        for (const reply of lastFirst ? waiting.reverse() : waiting) reply();
        expect(responses).toEqual([{ markers: responseOf(asked) }]);
        expect(Math.max(...counts)).toBeLessThanOrEqual(100);
      }),
    );
  });

  it("is abandoned when the connection closes", () => {
    const { turns, counts, waiting, handler } = markersRig();
    let isOver = false;
    const responses: unknown[] = [];
    const markers = [{ producerId: 1, topics: [{ name: "t", partitionIndexes: numbers(1000) }] }];
    handler.handle(
      { markers } as never,
      contextOf(() => isOver),
      (response) => responses.push(response),
    );
    isOver = true;
    while (turns.next());
    expect(responses).toEqual([]);
    waiting.pop()!();
    expect(responses).toEqual([null]);
    expect(counts).toEqual([100]);
  });
});

it("a repeated item with a large description is described once", () => {
  const seen: unknown[] = [];
  const handler: Handler = { api: describeGroups, handle: (request) => seen.push(request) };
  const request = { groups: ["a", "b", "a"], includeAuthorizedOperations: true };
  inParts(handler, new ManualTurns()).handle(request as never, OPEN, () => {});
  expect(seen).toEqual([{ ...request, groups: ["a", "b"] }]);
});

it("other requests reach the handler unchanged", () => {
  const turns = new ManualTurns();
  const seen: unknown[] = [];
  const handlerOf = (api: Handler["api"]): Handler => ({ api, handle: (request) => seen.push(request) });
  const short = { groups: numbers(1000).map(String) };
  inParts(handlerOf(describeGroups), turns).handle(short as never, OPEN, () => {});
  expect(seen[0]).toBe(short);
  const unlisted = handlerOf(heartbeat);
  expect(inParts(unlisted, turns)).toBe(unlisted);
});

it("each configured list exists in the API's request and response", () => {
  for (const [api, { request, response }] of SPLITTABLE_LISTS) {
    for (const [names, { fields }] of [
      [request, api.request],
      [response, api.response],
    ] as const) {
      let level = fields;
      for (const name of names) {
        expect(level[name]?.kind, `${api.name}: ${names.join(" ")}`).toBe("array");
        level = level[name]!.element?.fields ?? {};
      }
    }
    const { [response[0]!]: list, throttleTimeMs, ...others } = api.response.fields;
    const beside = Object.entries(others as Fields).filter(([, { versions }]) => versions.max >= list!.versions.min);
    expect(beside, api.name).toEqual([]);
  }
});
