/**
 * A restored cluster or topic reads tiered records from their source, until its leaders have copied them.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import type { RunningNode } from "../src/embedded/types.ts";
import {
  backUp,
  committedValues,
  connectProducer,
  findings,
  type RetentionLog,
  SHORT_RETENTION,
  spawn,
  start,
  succeed,
  TestBucket,
  TIERED,
  test,
  transact,
  values,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { eventually } from "./chronik-process.ts";

const ALL = ["first", "aborted", "committed", "recent"];
const COMMITTED = ["first", "committed", "recent"];

/** Stores a restore point of the topic `clicks`. It has "first" in a segment of its own, and "recent" in none. */
async function backUpClicks(kafka: RunningNode, logger: RetentionLog): Promise<void> {
  await backUp(kafka);
  await kafka.createTopic({ name: "clicks", configs: TIERED, records: ["first"] });
  await logger.untilMoved("clicks", 0);
  const producer = await connectProducer(kafka);
  await transact(producer, "clicks", "aborted", "abort");
  await transact(producer, "clicks", "committed", "commit");
  await logger.untilMoved("clicks", 4);
  // Its timestamp keeps this record on disk.
  await kafka.produce("clicks", [{ value: "recent", timestamp: Date.now() + 600_000 }]);
  await backUp(kafka);
}

async function expectClicks(kafka: RunningNode, topic = "clicks"): Promise<void> {
  expect([await values(kafka, topic), await committedValues(kafka, topic)]).toEqual([ALL, COMMITTED]);
}

const notes = (kafka: RunningNode) => findings(kafka, "borrowedRecords");

test("a restored cluster borrows tiered records, and needs the old backup until it has copied them", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await backUpClicks(kafka, logger);
  await kafka.close();
  const before = bucket.snapshot();
  expect(await spawn(cwd, `restore --from ${url} --data new`)).toEqual({
    code: 0,
    output: expect.stringMatching(/tiered records stay in the backup.*Keep the backup/s),
  });
  const dataDir = join(cwd, "new");
  const logs = fs.readdirSync(join(dataDir, "clicks-0")).filter((name) => name.endsWith(".log"));
  expect(logs).toEqual(["00000000000000000005.log"]);

  const reader = await start({ dataDir });
  await expectClicks(reader);
  expect(await succeed(reader, "status")).toContain("note: topic clicks reads");
  expect(await notes(reader)).toEqual([expect.stringMatching(/bucket.*set remote.storage.url/)]);
  await reader.close();
  const holds = bucket.files("holds");
  expect([holds.length, bucket.snapshot(holds)]).toEqual([1, before]);

  // The copy cannot get past a missing segment.
  const segment = bucket.segmentWith("committed");
  fs.renameSync(segment, join(cwd, "segment"));
  const own = new TestBucket(join(cwd, "own"));
  const node = await start({ dataDir, configs: own.configs });
  await eventually("the copy to stall", async () =>
    (await findings(node, "corruptBackup")).some((text) => text.includes("cannot copy the borrowed records")),
  );
  expect(await notes(node)).toEqual([expect.stringContaining("keep that backup until the leaders have copied")]);
  fs.renameSync(join(cwd, "segment"), segment);
  await eventually("the note to go", async () => (await notes(node)).length === 0);
  expect([bucket.files("holds"), bucket.snapshot(holds)]).toEqual([holds, before]);
  expect(await findings(node, "neededBackup")).toEqual([expect.stringContaining(url)]);

  fs.rmSync(bucket.path, { recursive: true });
  await node.stop();
  await node.start();
  await expectClicks(node);
  await backUp(node);
  await succeed(node, "backup verify");
  await expectClicks(await start({ from: { url: own.url } }));
});

test("a test node borrows tiered records, and neither its writes nor its deletions reach the backup", async ({
  kafka,
  bucket,
  url,
  logger,
}) => {
  await backUpClicks(kafka, logger);
  await kafka.close();
  const before = bucket.snapshot();
  const node = await start({ from: { url } });
  await expectClicks(node);
  expect(await notes(node)).toHaveLength(1);
  await eventually("a note", async () => (await findings(node, "unheldBackup")).join().includes("are safe until"));
  await node.produce("clicks", ["new"]);
  await succeed(node, "topics trim clicks --before 3 --yes");
  await node.advanceTime(3_600_000);
  expect(await values(node, "clicks")).toEqual(["committed", "recent", "new"]);
  await node.deleteTopic("clicks");
  await node.close();
  expect(bucket.snapshot()).toEqual(before);
});

test("a cluster that is restored with --download-tiered does not need the backup", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await backUpClicks(kafka, logger);
  await kafka.close();
  const { code, output } = await spawn(cwd, `restore --from ${url} --data new --download-tiered`);
  expect([code, output]).toEqual([0, expect.not.stringContaining("Keep the backup")]);
  fs.rmSync(bucket.path, { recursive: true });
  const node = await start({ dataDir: join(cwd, "new") });
  await expectClicks(node);
  expect(await notes(node)).toEqual([]);
});

test("the segments of a deleted topic outlive its restore points until a restored topic has copied them", async ({
  bucket,
  url,
  logger,
  cwd,
}) => {
  const dataDir = join(cwd, "data");
  const original = await start({ dataDir, configs: bucket.configs, logger, topics: ["ticks"] });
  await backUpClicks(original, logger);
  const [first, ...others] = bucket.files("segments");
  await original.deleteTopic("clicks");
  await backUp(original);
  // The copy cannot get past a missing segment.
  fs.renameSync(first!, join(cwd, "segment"));
  await succeed(original, "restore --topic clicks --as copy");
  await backUp(original);
  await original.close();

  const oldPoints = bucket.files("points");
  const node = await start({ dataDir, configs: { ...bucket.configs, ...SHORT_RETENTION } });
  /** Restore points expire only if there are newer ones. */
  const tickUntil = (what: string, condition: () => boolean) =>
    eventually(what, () =>
      node
        .produce("ticks", ["tick"])
        .then(() => sleep(100))
        .then(condition),
    );
  const remaining = (files: readonly string[]) => files.filter((file) => fs.existsSync(file));
  await tickUntil("all points but the pinned one to expire", () => remaining(oldPoints).length <= 1);
  // Sweeps do not overlap, so the one that has deleted those points has ended when a later one deletes a point.
  const latest = bucket.files("points").at(-1)!;
  await tickUntil("another sweep", () => !fs.existsSync(latest));
  expect([remaining(oldPoints).length, remaining(others)]).toEqual([1, others]);
  expect(await notes(node)).toEqual([expect.stringContaining("topic copy reads")]);
  expect(await succeed(node, "consume copy --from 1 --isolation-level read_committed")).toBe("committed\nrecent\n");

  fs.renameSync(join(cwd, "segment"), first!);
  await eventually("the note to go", async () => (await notes(node)).length === 0);
  await tickUntil("the source to be deleted", () => remaining([...oldPoints, first!, ...others]).length === 0);
  await node.close();
  await expectClicks(await start({ dataDir, configs: bucket.configs }), "copy");
  await expectClicks(await start({ from: { url } }), "copy");
});

test("a repair and a restore name an absent old backup, and a repair recovers a lost copy from it", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await backUpClicks(kafka, logger);
  await kafka.close();
  expect((await spawn(cwd, `restore --from ${url} --data new`)).code).toBe(0);
  const mount = join(cwd, "mount");
  fs.renameSync(bucket.path, mount);
  const own = new TestBucket(join(cwd, "own"));
  const node = await start({ dataDir: join(cwd, "new"), configs: own.configs });
  await backUp(node);
  expect((await chronik(node, "backup repair --topic clicks --dry-run")).output).toContain(`finds no backup at ${url}`);
  const absent = `needs tiered records from an earlier backup, but there is none at ${url}`;
  const restore = `restore --from ${own.url} --data again --dry-run`;
  expect((await spawn(cwd, restore)).output).toContain(absent);
  expect((await chronik(node, "restore --topic clicks --as copy")).output).toContain(absent);
  const allowed = await succeed(node, "restore --topic clicks --as copy --allow-partial --dry-run");
  expect(allowed).toContain(`Warning: there is no backup at ${url}`);
  await expect(start({ from: { url: own.url } })).rejects.toThrow(absent);
  expect(await spawn(cwd, `${restore} --allow-partial`)).toEqual({
    code: 0,
    output: expect.stringContaining(`needs the earlier backup at ${url}`),
  });

  // The restart ends the growing pause between attempts at the copy.
  await node.stop();
  fs.renameSync(mount, bucket.path);
  await node.start();
  await eventually("the note to go", async () => (await notes(node)).length === 0);
  await backUp(node);
  fs.rmSync(own.segmentWith("committed"));
  await node.stop();
  await node.start();
  expect(await succeed(node, "backup repair --topic clicks")).toContain("from an earlier restore point");
  await expectClicks(node);
});

test.for(["restore", "fork"])(
  "the original keeps what a %s borrows, until that has copied the records and its own points have expired",
  async (how, { bucket, url, logger, cwd }) => {
    const [dataDir, copyDir] = [join(cwd, "data"), join(cwd, "new")];
    const first = await start({ dataDir, configs: bucket.configs, logger, topics: ["ticks"] });
    await backUpClicks(first, logger);
    await first.close();
    if (how === "fork") fs.cpSync(dataDir, copyDir, { recursive: true });
    const line = how === "fork" ? "fork new --cluster-id drill" : `restore --from ${url} --data new`;
    const [, clusterId] = /chronik backup release (\S+)/.exec((await spawn(cwd, line)).output)!;

    const original = await start({ dataDir, configs: { ...bucket.configs, ...SHORT_RETENTION } });
    const tickUntil = (what: string, condition: () => boolean) =>
      eventually(what, async () => {
        await original.produce("ticks", ["tick"]);
        await sleep(100);
        return condition();
      });
    const segments = bucket.files("segments");
    await original.deleteTopic("clicks");
    for (const sweep of ["a sweep", "another sweep"]) {
      await original.produce("ticks", ["tick"]);
      await backUp(original);
      const latest = bucket.files("points").at(-1)!;
      await tickUntil(sweep, () => !fs.existsSync(latest));
    }
    expect(await findings(original, "heldBackup")).toEqual([expect.stringContaining(`cluster ${clusterId}`)]);
    expect(await succeed(original, `backup release ${clusterId} --dry-run`)).toContain("has held the restore point");
    const reader = await start({ dataDir: copyDir });
    await expectClicks(reader);
    expect(await findings(reader, "unheldBackup")).toEqual([]);
    await reader.close();

    const own = new TestBucket(join(cwd, "own"));
    const node = await start({ dataDir: copyDir, configs: { ...own.configs, ...SHORT_RETENTION } });
    await tickUntil("the segments to be deleted", () => !segments.some((file) => fs.existsSync(file)));
    expect([bucket.files("holds"), await findings(node, "neededBackup")]).toEqual([[], []]);
    await expectClicks(node);
  },
);

test("forks with the same cluster id share neither a hold nor a backup", async ({ bucket, logger, cwd }) => {
  const dataDir = join(cwd, "data");
  const original = await start({ dataDir, configs: bucket.configs, logger });
  await backUpClicks(original, logger);
  await original.close();
  for (const name of ["one", "two"]) {
    fs.cpSync(dataDir, join(cwd, name), { recursive: true });
    await spawn(cwd, `fork ${name} --cluster-id drill`);
  }
  const own = new TestBucket(join(cwd, "own"));
  for (const [name, holds] of [
    ["one", 2],
    ["two", 1],
  ] as const) {
    expect(bucket.files("holds")).toHaveLength(holds);
    const node = await start({
      dataDir: join(cwd, name),
      configs: { ...own.configs, ...SHORT_RETENTION },
      topics: ["ticks"],
    });
    await eventually("the fork to release its hold", async () => {
      await node.produce("ticks", ["tick"]);
      await sleep(100);
      return bucket.files("holds").length < holds;
    });
    await expectClicks(node);
    await node.close();
  }
  expect(fs.readdirSync(own.path).filter((name) => name.startsWith("drill."))).toHaveLength(2);
});

test("an operator releases an abandoned hold, and a read-only restore places none", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await backUpClicks(kafka, logger);
  const before = bucket.snapshot();
  expect((await spawn(cwd, `restore --from ${url} --data drill --read-only`)).output).toContain("are safe until");
  await expectClicks(await start({ dataDir: join(cwd, "drill") }));
  expect(bucket.snapshot()).toEqual(before);
  const { clusterId } = JSON.parse((await spawn(cwd, `restore --from ${url} --data new --json`)).output);
  expect((await chronik(kafka, "backup release other --yes")).output).toContain("has no hold of other");
  expect((await chronik(kafka, `backup release ${clusterId}`)).output).toContain("Add --yes");
  expect(await succeed(kafka, `backup release ${clusterId} --yes`)).toContain("released 1 hold");
  expect(bucket.snapshot()).toEqual(before);
});

test("a repair gives up an unreachable old backup only if it is told to, and the gap is a loss", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await backUpClicks(kafka, logger);
  await kafka.close();
  const { backup } = JSON.parse((await spawn(cwd, `restore --from ${url} --data new --json`)).output);
  fs.rmSync(bucket.path, { recursive: true });
  const node = await start({ dataDir: join(cwd, "new"), configs: new TestBucket(join(cwd, "own")).configs });
  await backUp(node);
  const repair = "backup repair --topic clicks --yes";
  const rejection = (text: string) => ({ code: 1, output: expect.stringMatching(`cannot check.*${text}.*--give-up`) });
  expect(await chronik(node, repair)).toEqual(rejection("finds no backup"));
  expect([fs.existsSync(bucket.path), await findings(node, "lostRecords")]).toEqual([false, []]);
  // Requests now fail, as they do for a bucket that was deleted.
  fs.writeFileSync(bucket.path, "");
  expect(await chronik(node, repair)).toEqual(rejection("cannot read the backup"));
  const mistaken = await chronik(node, `${repair} --give-up ${url}`);
  expect(mistaken).toEqual({ code: 1, output: expect.stringContaining(`--give-up accepts ${backup}`) });
  expect(await succeed(node, `${repair} --give-up ${backup}`)).toContain("recorded offsets 0 to 4 as a gap");
  expect(await values(node, "clicks")).toEqual(["recent"]);
  expect(await findings(node, "lostRecords")).toEqual([expect.stringContaining("clicks has gaps")]);
});

test("a copy with other listeners is reported until its move is confirmed", async ({ bucket, cwd }) => {
  const dataDir = join(cwd, "data");
  const first = await start({ dataDir, configs: bucket.configs });
  await backUp(first);
  await first.close();
  const same = await start({ dataDir, configs: bucket.configs });
  await backUp(same);
  expect(await succeed(same, "backup confirm-move")).toContain("no node has an unconfirmed move");
  await same.close();
  const moved = await start({ dataDir, configs: { ...bucket.configs, listeners: "PLAINTEXT://127.0.0.1:0" } });
  await backUp(moved);
  expect(await succeed(moved, "status")).toMatch(/node 1 may be a copy.*chronik fork.*chronik backup confirm-move/s);
  expect((await chronik(moved, "backup confirm-move")).output).toContain("Add --yes");
  expect(await succeed(moved, "backup confirm-move --yes")).toContain("confirmed the move of 1 node");
  expect(await findings(moved, "unconfirmedMove")).toEqual([]);
});

test("a restored cluster that uses no backup moves without a confirmation", async ({ kafka, url, cwd }) => {
  await backUp(kafka);
  await spawn(cwd, `restore --from ${url} --data new`);
  for (const host of ["localhost", "127.0.0.1"]) {
    const node = await start({ dataDir: join(cwd, "new"), configs: { listeners: `PLAINTEXT://${host}:0` } });
    // A node records its place at its start, so that precedes this change of the metadata.
    await node.createTopic(`on-${host}`);
    expect(await findings(node, "unconfirmedMove")).toEqual([]);
    await node.close();
  }
});
