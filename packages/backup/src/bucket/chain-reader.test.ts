import { endOffsetOf } from "@chronik/broker/internal";
import { encodeBatch } from "@chronik/kafka-protocol";
import { ManualTime } from "@chronik/testkit";
import { sleep, type Task, wait } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { BackupError } from "../error.ts";
import { backupScope } from "../task-errors.ts";
import { MemoryStore } from "../testing/memory-store.ts";
import type { Bucket } from "./bucket.ts";
import { emptyChain, type Span } from "./chain.ts";
import { ChainReader, filler, mapChains } from "./chain-reader.ts";

const run = <Value>(task: Task<Value>) =>
  new Promise<Value | Error>((done) => backupScope(nodeTimers).runCatching(task, done));
const records = (baseOffset: number, count: number) =>
  encodeBatch({ baseOffset, records: Array.from({ length: count }, () => ({ key: null, value: null, timestamp: 0 })) });

function stored(endOffset: number, ...batches: Uint8Array[]) {
  const bucket = { read: () => wait<Uint8Array>((done) => done(Buffer.concat(batches))) } as unknown as Bucket;
  return { bucket, span: { object: "1-a", size: 1, baseOffset: 0, endOffset, isPage: false } as Span };
}

it("cuts an empty batch that overlaps the records read before a compaction", async () => {
  const { bucket, span } = stored(6, records(0, 2), filler(0, 6, 1).bytes);
  const next = await run(new ChainReader(bucket, { ...emptyChain(0), endOffset: 6, spans: [span] }).next());
  if (next instanceof Error) throw next;
  expect(next!.batches.map(({ header }) => [header.baseOffset, endOffsetOf(header), header.recordsCount])).toEqual([
    [0, 2, 2],
    [2, 6, 0],
  ]);
});

it.each([1, 8])("keeps 128 MiB in flight for %i long chains", (count) => {
  const spans = Array.from({ length: 100 }, (_, at) => ({ size: 4 << 20, baseOffset: at, endOffset: at + 1 }) as Span);
  let [reads, readsMax] = [0, 0];
  function* read({ baseOffset, endOffset }: Span): Task<Uint8Array> {
    readsMax = Math.max(readsMax, ++reads);
    yield* sleep(100 + baseOffset);
    reads--;
    return filler(baseOffset, endOffset, 0).bytes;
  }
  const chains = Array.from({ length: count }, () => ({ ...emptyChain(0), endOffset: spans.length, spans }));
  new MemoryStore(new ManualTime()).run(
    mapChains(chains, function* (chain, aheadFactor) {
      const reader = new ChainReader({ read } as unknown as Bucket, chain, 0, aheadFactor);
      while ((yield* reader.next()) !== null);
    }),
  );
  expect(readsMax).toBe(32);
});

it("reports the offsets for which a missing object is needed", async () => {
  const { span } = stored(6);
  const missing = new BackupError("OBJECT_MISSING", "data/1-a is missing");
  const bucket = { read: () => wait<Uint8Array>((done) => done(missing)) } as unknown as Bucket;
  const error = await run(new ChainReader(bucket, { ...emptyChain(0), endOffset: 6, spans: [span] }).next());
  expect(error).toMatchObject({ code: "OBJECT_MISSING", offsets: { baseOffset: 0, endOffset: 6 } });
});

it("reports a missing span before a missing page that follows it", async () => {
  const { span } = stored(6);
  const spans = [span, { ...span, baseOffset: 6, endOffset: 9, isPage: true }];
  const missing = new BackupError("OBJECT_MISSING", "data/1-a is missing");
  const bucket = { read: () => wait<Uint8Array>((done) => done(missing)) } as unknown as Bucket;
  const error = await run(new ChainReader(bucket, { ...emptyChain(0), endOffset: 9, spans }).next());
  expect(error).toMatchObject({ offsets: { baseOffset: 0, endOffset: 6 } });
});

it("returns the span before a missing page, and then fails", async () => {
  const { span } = stored(2);
  const spans = [span, { ...span, baseOffset: 2, endOffset: 9, isPage: true }];
  const missing = new BackupError("OBJECT_MISSING", "data/1-a is missing");
  const read = ({ isPage }: Span) => wait<Uint8Array>((done) => done(isPage ? missing : records(0, 2)));
  const reader = new ChainReader({ read } as unknown as Bucket, { ...emptyChain(0), endOffset: 9, spans });
  const both = function* () {
    expect(yield* reader.next()).toMatchObject({ span });
    yield* reader.next();
  };
  expect(await run(both())).toMatchObject({ offsets: { baseOffset: 2, endOffset: 9 } });
});
