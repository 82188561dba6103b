/**
 * `chronik backup repair`, after damage to the only copy of tiered records.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { basename, join } from "node:path";
import { expect } from "vitest";
import type { RunningNode } from "../src/embedded/types.ts";
import {
  backUp,
  committedValues,
  connectProducer,
  type RetentionLog,
  spawn,
  start,
  succeed,
  TIERED,
  test,
  transact,
  untilTransactionsEnd,
  untilUnreadable,
  values,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { eventually } from "./chronik-process.ts";

const failure = (text: string) => ({ code: 1, output: expect.stringContaining(text) });

/** Creates the tiered topic `clicks`, and moves each value to a segment of its own. No restore point has them. */
async function tierEach(kafka: RunningNode, logger: RetentionLog, all: readonly string[]): Promise<void> {
  await backUp(kafka);
  await kafka.createTopic({ name: "clicks", configs: TIERED });
  for (const [offset, value] of all.entries()) {
    await kafka.produce("clicks", [{ value, timestamp: 1 }]);
    await logger.untilMoved("clicks", offset);
  }
}

/** Creates `clicks` as a topic whose records stay on disk until {@link releaseRecords}. */
async function holdRecords(kafka: RunningNode): Promise<void> {
  await backUp(kafka);
  await kafka.createTopic({ name: "clicks", configs: { "retention.ms": -1 } });
}

async function releaseRecords(kafka: RunningNode): Promise<void> {
  await succeed(kafka, "topics alter clicks --config remote.storage.enable=true --config local.retention.ms=1 --yes");
}

/** Restarts a node, which empties its caches. */
async function restart(kafka: RunningNode): Promise<void> {
  await kafka.stop();
  await kafka.start();
}

async function repair(kafka: RunningNode, flags = ""): Promise<unknown> {
  const { code, output } = await chronik(kafka, `backup repair --topic clicks --json ${flags}`.trim());
  return { code, ...JSON.parse(output.split("\n")[0]!).findings[0] };
}

test("a flipped bit loses one batch, which becomes a gap only after a confirmation", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await holdRecords(kafka);
  for (const batch of [["first"], ["flipped", "beside it"], ["third"], ["fourth"]])
    await kafka.produce("clicks", batch);
  await releaseRecords(kafka);
  await logger.untilMoved("clicks", 4);
  await backUp(kafka);
  const segment = bucket.segmentWith("flipped");
  const bytes = fs.readFileSync(segment);
  bytes[bytes.indexOf("flipped")]! ^= 1;
  fs.writeFileSync(segment, bytes);
  await restart(kafka);
  expect(await chronik(kafka, "backup verify")).toEqual(failure("run chronik backup repair"));

  const before = bucket.files("segments");
  const lost = [{ firstOffset: 1, endOffset: 3, reason: expect.stringContaining(basename(segment)) }];
  expect(await repair(kafka, "--dry-run")).toMatchObject({ code: 1, lost, recorded: [] });
  expect(bucket.files("segments")).toEqual(before);
  expect(await spawn(cwd, `backup repair -b ${kafka.brokers[0]}`)).toEqual({
    code: 2,
    output: expect.stringMatching(/clicks-0: LOST offsets 1 to 2.*Record 2 lost offsets as gaps.*--yes/s),
  });
  expect(await succeed(kafka, "consume clicks --from 3")).toBe("third\nfourth\n");
  await untilUnreadable(kafka, "clicks", 1);

  expect(await repair(kafka, "--yes")).toMatchObject({
    code: 0,
    lost: [],
    recorded: [{ firstOffset: 1, endOffset: 3 }],
  });
  const kept = [
    { offset: 0, value: "first" },
    { offset: 3, value: "third" },
    { offset: 4, value: "fourth" },
  ];
  expect(await kafka.records("clicks")).toMatchObject(kept);
  expect(await (await start({ from: { url } })).records("clicks")).toMatchObject(kept);
  await succeed(kafka, "backup verify");
  expect(await chronik(kafka, "status")).toEqual(failure("clicks has gaps in place of lost tiered records"));
  expect(await succeed(kafka, "partitions acknowledge-loss clicks")).toContain("clicks-0 from offset 1");
  await succeed(kafka, "status");
});

test("a deleted segment is rebuilt from an earlier restore point, with its transactions", async ({
  kafka,
  bucket,
  logger,
}) => {
  await holdRecords(kafka);
  const producer = await connectProducer(kafka);
  for (const end of ["abort", "commit"] as const) await transact(producer, "clicks", end, end);
  await untilTransactionsEnd(kafka, "clicks");
  await backUp(kafka);
  await releaseRecords(kafka);
  await logger.untilMoved("clicks", 3);
  await backUp(kafka);
  fs.rmSync(bucket.segmentWith("commit"));
  await restart(kafka);
  await untilUnreadable(kafka, "clicks", 0);

  expect(await succeed(kafka, "backup repair")).toContain(
    "clicks-0: repaired offsets 0 to 3 from an earlier restore point",
  );
  expect([await values(kafka, "clicks"), await committedValues(kafka, "clicks")]).toEqual([
    ["abort", "commit"],
    ["commit"],
  ]);
  await succeed(kafka, "backup verify");
  await succeed(kafka, "status");
});

test("a deleted segment is rebuilt from the leader's cache", async ({ kafka, bucket, url, logger }) => {
  await tierEach(kafka, logger, ["cached", "newest"]);
  expect(await values(kafka, "clicks")).toEqual(["cached", "newest"]);
  fs.rmSync(bucket.segmentWith("cached"));
  expect(await succeed(kafka, "backup repair")).toContain("clicks-0: repaired offset 0 from the leader's cache");
  expect(await values(await start({ from: { url } }), "clicks")).toEqual(["cached", "newest"]);
});

test("deleted segments without another copy are reported exactly, and become gaps only with --yes", async ({
  kafka,
  bucket,
  url,
  logger,
}) => {
  await backUp(kafka);
  await kafka.createTopic({ name: "clicks", configs: TIERED });
  await transact(await connectProducer(kafka), "clicks", "aborted", "abort");
  await logger.untilMoved("clicks", 1);
  for (const [at, value] of ["kept 1", "lost 1", "kept 2", "lost 2", "kept 3"].entries()) {
    await kafka.produce("clicks", [{ value, timestamp: 1 }]);
    await logger.untilMoved("clicks", 2 + at);
  }
  await backUp(kafka);
  const segments = ["lost 1", "lost 2"].map((value) => bucket.segmentWith(value));
  for (const segment of segments) fs.rmSync(segment);
  expect(await chronik(kafka, "backup verify")).toEqual(failure("offsets 3 to 3"));

  const ranges = [3, 5].map((firstOffset) => ({ firstOffset, endOffset: firstOffset + 1 }));
  const lost = ranges.map((range, at) => ({ ...range, reason: expect.stringContaining(basename(segments[at]!)) }));
  expect(await repair(kafka)).toMatchObject({ code: 2, repaired: [], lost, recorded: [] });
  for (const { firstOffset } of ranges) await untilUnreadable(kafka, "clicks", firstOffset);
  expect(await repair(kafka, "--yes")).toMatchObject({ code: 0, lost: [], recorded: ranges });
  for (const node of [kafka, await start({ from: { url } })]) {
    expect(await committedValues(node, "clicks")).toEqual(["kept 1", "kept 2", "kept 3"]);
  }
  await succeed(kafka, "backup verify");
});

test("the older segments stay readable, and tiering continues, without the one that has the index", async ({
  kafka,
  bucket,
  logger,
}) => {
  await tierEach(kafka, logger, ["first", "second", "newest"]);
  await backUp(kafka);
  fs.rmSync(bucket.segmentWith("newest"));
  await restart(kafka);
  expect(await succeed(kafka, "consume clicks --until 2")).toBe("first\nsecond\n");
  await untilUnreadable(kafka, "clicks", 2);
  await kafka.produce("clicks", [{ value: "later", timestamp: 1 }]);
  await logger.untilMoved("clicks", 3);
  expect(await succeed(kafka, "consume clicks --from 3")).toBe("later\n");

  expect(await repair(kafka, "--yes")).toMatchObject({ code: 0, recorded: [{ firstOffset: 2, endOffset: 3 }] });
  expect(await values(kafka, "clicks")).toEqual(["first", "second", "later"]);
  await succeed(kafka, "backup verify");
});

test("a leader whose mount is missing moves no records, and does not report any as lost", async ({
  kafka,
  bucket,
  url,
  logger,
  cwd,
}) => {
  await tierEach(kafka, logger, ["first"]);
  await backUp(kafka);
  const mount = join(cwd, "mount");
  fs.renameSync(bucket.path, mount);
  await kafka.produce("clicks", [{ value: "second", timestamp: 1 }]);
  await eventually("a finding", async () =>
    /clicks-0.*lacks the latest restore point/.test((await chronik(kafka, "status")).output),
  );
  expect(logger.hasMoved("clicks", 1)).toBe(false);
  const { code, output } = await chronik(kafka, "backup repair --topic clicks --dry-run");
  expect([code, output.includes("lacks the latest restore point"), output.includes("LOST")]).toEqual([1, true, false]);

  await kafka.stop();
  fs.rmSync(bucket.path, { recursive: true, force: true });
  fs.renameSync(mount, bucket.path);
  await kafka.start();
  await logger.untilMoved("clicks", 1);
  await backUp(kafka);
  expect(await values(await start({ from: { url } }), "clicks")).toEqual(["first", "second"]);
});

test("a restored topic is repaired from the earlier points of its deleted source", async ({
  kafka,
  bucket,
  logger,
}) => {
  await holdRecords(kafka);
  await kafka.produce("clicks", ["borrowed"]);
  await backUp(kafka);
  await releaseRecords(kafka);
  await logger.untilMoved("clicks", 0);
  await kafka.produce("clicks", [{ value: "newest", timestamp: 1 }]);
  await logger.untilMoved("clicks", 1);
  await backUp(kafka);
  await kafka.deleteTopic("clicks");
  await backUp(kafka);
  fs.rmSync(bucket.segmentWith("borrowed"));
  await succeed(kafka, "restore --topic clicks --as copy");
  expect(await succeed(kafka, "backup repair")).toContain("copy-0: repaired offset 0 from an earlier restore point");
  expect(await values(kafka, "copy")).toEqual(["borrowed", "newest"]);
});

test("a full backup to a store without the tiered records needs --take-over", async ({ kafka, bucket, logger }) => {
  await tierEach(kafka, logger, ["lost"]);
  fs.rmSync(bucket.path, { recursive: true });
  await restart(kafka);
  expect(await chronik(kafka, "backup now --full")).toEqual(failure("lacks the tiered records of topic clicks"));
  await succeed(kafka, "backup now --full --take-over");
  expect(await repair(kafka, "--yes")).toMatchObject({ code: 0, recorded: [{ firstOffset: 0, endOffset: 1 }] });
  await succeed(kafka, "backup verify");
});

test("a deleted topic is repaired while it waits for its final point", async ({ kafka, bucket, logger }) => {
  await tierEach(kafka, logger, ["lost", "kept"]);
  const transaction = await (await connectProducer(kafka)).transaction();
  await transaction.send({ topic: "clicks", messages: [{ value: "open" }] });
  await kafka.deleteTopic("clicks");
  fs.rmSync(bucket.segmentWith("lost"));
  const recorded = [{ firstOffset: 0, endOffset: 1 }];
  expect(await repair(kafka, "--yes")).toMatchObject({ code: 0, isDeleted: true, recorded });
  await transaction.commit();
  await succeed(kafka, "restore --topic clicks --yes");
  expect(await committedValues(kafka, "clicks")).toEqual(["kept", "open"]);
});
