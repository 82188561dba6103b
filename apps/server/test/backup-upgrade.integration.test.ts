/**
 * Compatibility with the versions that kept tiered records in the packs of their restore points. See
 * `record-pack-backup.ts` for the sample.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { brotliDecompressSync } from "node:zlib";
import { expect } from "vitest";
import type { RunningNode } from "../src/embedded/types.ts";
import {
  committedValues,
  findings,
  SHORT_RETENTION,
  start,
  succeed,
  TestBucket,
  test,
  untilUnreadable,
  values,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { eventually } from "./chronik-process.ts";

/** The values of the topic `clicks`. With their markers they take 36 offsets, all of which are only in the bucket. */
const ALL = Array.from({ length: 12 }, (_, at) => [`${at % 2 === 0 ? "commit" : "abort"} ${at}`, `plain ${at}`]).flat();
const END_OFFSET = 36;

/** Writes the directories `data` and `bucket`, and returns the path of the first. */
function unpackSample(cwd: string): string {
  const sample = brotliDecompressSync(fs.readFileSync(new URL("pack-backup.json.br", import.meta.url)));
  for (const { path, size, hex } of JSON.parse(sample.toString()) as { path: string; size: number; hex: string }[]) {
    const file = join(cwd, path);
    fs.mkdirSync(dirname(file), { recursive: true });
    fs.writeFileSync(file, Buffer.from(hex, "hex"));
    fs.truncateSync(file, size);
  }
  return join(cwd, "data");
}

async function expectClicks(kafka: RunningNode, added: readonly string[] = [], topic = "clicks"): Promise<void> {
  const all = [...ALL, ...added];
  expect(await values(kafka, topic)).toEqual(all);
  expect(await committedValues(kafka, topic)).toEqual(all.filter((value) => !value.startsWith("abort")));
}

test("segments replace the packs, and tiering continues", async ({ bucket, url, logger, cwd }) => {
  const dataDir = unpackSample(cwd);
  const packs = bucket.files("data").filter((file) => /plain \d/.test(fs.readFileSync(file, "latin1")));
  expect(packs.length).toBeGreaterThan(0);
  const node = await start({ dataDir, configs: { ...bucket.configs, ...SHORT_RETENTION }, logger });
  await expectClicks(node);
  await node.produce("clicks", ["upgraded"]);
  await logger.untilMoved("clicks", END_OFFSET);
  await expectClicks(node, ["upgraded"]);
  await eventually("the packs to be deleted", async () => {
    // Restore points expire only if there are newer ones.
    await node.produce("orders", ["tick"]);
    await sleep(100);
    return !packs.some((pack) => fs.existsSync(pack));
  });
  await node.close();

  const after = await start({ dataDir, configs: bucket.configs });
  await expectClicks(after, ["upgraded"]);
  await succeed(after, "backup verify");
  await expectClicks(await start({ from: { url } }), ["upgraded"]);
});

test("a consumer of packs fails instead of waiting if the latest point is lost", async ({ bucket, cwd }) => {
  const dataDir = unpackSample(cwd);
  const index = bucket.indexes().at(-1)!;
  fs.renameSync(index, join(cwd, "index"));
  const node = await start({ dataDir, configs: bucket.configs });
  await untilUnreadable(node, "clicks", 0);
  expect(await chronik(node, "status")).toEqual({ code: 1, output: expect.stringContaining(basename(index)) });
  fs.renameSync(join(cwd, "index"), index);
  await expectClicks(node);
});

test("a topic is restored from packs", async ({ bucket, cwd }) => {
  const node = await start({ dataDir: unpackSample(cwd), configs: bucket.configs });
  await succeed(node, "restore --topic clicks --as copy");
  expect(await committedValues(node, "copy")).toEqual(await committedValues(node, "clicks"));
});

test("a cluster is restored from packs, and copies those that it borrows to segments", async ({ bucket, url, cwd }) => {
  unpackSample(cwd);
  const before = bucket.snapshot();
  const reader = await start({ from: { url } });
  await expectClicks(reader);
  expect(await values(reader, "orders")).toEqual(["one", "two"]);
  expect(await findings(reader, "borrowedRecords")).toHaveLength(1);

  const own = new TestBucket(join(cwd, "own"));
  const node = await start({ from: { url }, configs: own.configs });
  await eventually("the copy", async () => (await findings(node, "borrowedRecords")).length === 0);
  expect(bucket.snapshot()).toEqual(before);
  fs.rmSync(bucket.path, { recursive: true });
  await expectClicks(node);
});
