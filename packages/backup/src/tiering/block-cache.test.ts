import { mapTasks, sleep, type Task } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it, onTestFinished } from "vitest";
import { encodePage, type Span } from "../bucket/chain.ts";
import { backupScope } from "../task-errors.ts";
import { Block } from "./block.ts";
import { BlockCache } from "./block-cache.ts";

const spanOf = (object: string) => ({ object, position: 0, size: 2, isPage: true }) as Span;

/** A cache for one block. Its clock is fixed, so only a release lets a block be evicted. */
function smallCache() {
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
  const scope = backupScope(nodeTimers);
  onTestFinished(() => scope.close());
  const cache = new BlockCache(node as never, scope);
  const run = (task: Task<unknown>) => new Promise((resolve) => scope.runCatching(task, resolve));
  return { cache, reads, run, lookUp: (object: string) => cache.lookUp(spanOf(object), () => object) };
}

it("loads a block once for all its lookups, although other blocks need the space", async () => {
  const { reads, run, lookUp } = smallCache();
  const objects = [..."ab".repeat(10)];
  expect(await run(mapTasks(objects, objects.length, lookUp))).toEqual(objects);
  expect(reads).toEqual(["a", "b"]);
});

it("keeps a block for a fetch after a lookup has finished with it", async () => {
  const { cache, run, lookUp } = smallCache();
  const fetch = () => cache.get(spanOf("a"), { wakeFetches: () => {} });
  expect(fetch()).toBeNull();
  const [same, other] = [run(lookUp("a")), run(lookUp("b"))];
  await same;
  expect(fetch()).toBeInstanceOf(Block);
  cache.release(spanOf("a"));
  expect(await other).toBe("b");
});
