import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { encodePage, type Span } from "../bucket/chain.ts";
import { mapTasks, Scope, sleep } from "../task.ts";
import { BlockCache } from "./block-cache.ts";

it("loads a block once for all its waiters, although each releases it and other blocks need the space", async () => {
  const reads: string[] = [];
  const bucket = {
    free: () => {},
    *read({ object }: Span) {
      reads.push(object);
      yield* sleep(1);
      return encodePage([]);
    },
  };
  const node = { bucket, settings: { cacheBytes: 1 }, host: { ports: { clock: { monotonicMs: () => 0 } } } };
  const scope = new Scope(nodeTimers);
  const cache = new BlockCache(node as never, scope);
  const spans = [..."ab".repeat(10)].map((object) => ({ object, position: 0, size: 2, isPage: true }) as Span);
  const lookups = mapTasks(spans, spans.length, function* (span) {
    yield* cache.load(span);
    cache.release(span);
  });
  expect(await new Promise((resolve) => scope.run(lookups, resolve))).toHaveLength(20);
  expect(reads).toEqual(["a", "b"]);
  scope.close();
});
