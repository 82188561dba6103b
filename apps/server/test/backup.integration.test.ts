/**
 * Restore points, and the restore of a topic into a running cluster.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, onTestFinished, vi } from "vitest";
import {
  backUp,
  connectProducer,
  findings,
  spawn,
  start,
  startCluster,
  succeed,
  test,
  values,
  WITH_AUTHORIZER,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { ChronikProcess, eventually } from "./chronik-process.ts";
import { KafkaUser } from "./kafka-user.ts";

test("an index that was put back under the name of another is reported as corrupt", async ({ kafka, bucket }) => {
  await backUp(kafka);
  await kafka.produce("orders", ["three"]);
  await backUp(kafka);
  const [older, newer] = bucket.indexes().slice(-2);
  fs.copyFileSync(older!, newer!);
  const output = expect.stringContaining(`${newer!.slice(-20)} is corrupt: it is a copy of`);
  expect(await chronik(kafka, "backup verify")).toEqual({ code: 1, output });
});

test.for(["index", "metadata"])(
  "backup now replaces the lost %s of an unchanged cluster's point",
  async (kind, { kafka, bucket, url }) => {
    await backUp(kafka);
    const index = bucket.indexes().at(-1)!;
    const [round, random] = JSON.parse(fs.readFileSync(index, "utf8").split("\n")[1]!).metadata.object.split("-");
    fs.rmSync(kind === "index" ? index : join(index, "..", `${round.padStart(10, "0")}-${random}`));
    expect(await chronik(kafka, "backup verify")).toEqual({
      code: 1,
      output: expect.stringContaining("specify a time before"),
    });
    await backUp(kafka);
    expect(await values(await start({ from: { url } }), "orders")).toEqual(["one", "two"]);
  },
);

test("an emptied store fails a request for a restore point, although the cluster is idle", async ({
  kafka,
  bucket,
}) => {
  await backUp(kafka);
  fs.rmSync(bucket.path, { recursive: true });
  expect(await chronik(kafka, "backup now")).toEqual({ code: 1, output: expect.stringContaining("is lost") });
  expect(await chronik(kafka, "status")).toEqual({ code: 1, output: expect.stringContaining("is lost") });
  await backUp(kafka, { full: true });
  await succeed(kafka, "status");
});

test("a cluster does not write into the directory of another one's backup", async ({ kafka, bucket }) => {
  await backUp(kafka);
  const before = bucket.files();
  const directory = dirname(dirname(bucket.files("points")[0]!));
  const other = await start({ configs: { ...bucket.configs, "remote.storage.url": pathToFileURL(directory).href } });
  expect(await chronik(other, "backup now")).toEqual({
    code: 1,
    output: expect.stringContaining("its parent"),
  });
  expect(bucket.files()).toEqual(before);
});

test("a backup fails until the parent of its directory exists", async ({ bucket, cwd }) => {
  const parent = join(cwd, "mnt", "nfs");
  const url = pathToFileURL(join(parent, "backup")).href;
  const node = await start({ configs: { ...bucket.configs, "remote.storage.url": url } });
  const output = expect.stringContaining(`${parent} does not exist; is it mounted?`);
  expect(await chronik(node, "backup now")).toEqual({ code: 1, output });
  expect(fs.existsSync(dirname(parent))).toBe(false);
  fs.mkdirSync(parent, { recursive: true });
  await backUp(node);
  expect(fs.readdirSync(parent)).toEqual(["backup"]);
});

test("files of other programs do not hide a backup", async ({ kafka, bucket, url }) => {
  await backUp(kafka);
  const points = dirname(bucket.files("points")[0]!);
  for (const directory of [points, dirname(points), bucket.path]) {
    for (const name of [".DS_Store", "0000000000-copy"]) fs.writeFileSync(join(directory, name), "");
  }
  expect(await values(await start({ from: { url } }), "orders")).toEqual(["one", "two"]);
  const other = join(points, ".DS_Store");
  for (let count = 0; count < 1000; count++) fs.cpSync(other, join(bucket.path, `~${count}`, "file"));
  await expect(start({ from: { url } })).rejects.toThrow("specify the directory of a cluster");
});

test("no point is complete until a lost commit marker is written again", async ({ bucket, url }) => {
  const cluster = await startCluster({ nodes: 3, configs: bucket.configs });
  const first = { brokers: cluster.brokers.slice(0, 1) };
  await cluster.createTopic({ name: "credit", replicationFactor: 2, configs: { "min.insync.replicas": 1 } });
  await succeed(first, "partitions move credit 0 --to 2,3 --yes");
  const [, leader, follower] = cluster.nodes;
  const producer = await connectProducer(first);
  const transaction = await producer.transaction();
  await transaction.send({ topic: "credit", messages: [{ value: "paid" }] });
  await follower!.stop();
  await transaction.commit();
  await eventually("the commit", async () =>
    (await chronik(first, "transactions list")).output.includes("CompleteCommit"),
  );
  await succeed(first, "topics alter credit --config min.insync.replicas=2 --yes");
  await leader!.stop();
  await follower!.start();
  await succeed(first, "partitions elect credit --unclean --yes");
  expect(await chronik(first, "backup now")).toEqual({
    code: 1,
    output: expect.stringContaining("committed in credit-0"),
  });
  await succeed(first, "topics alter credit --config min.insync.replicas=1 --yes");
  await backUp(first);
  const restored = await start({ from: { url } });
  expect(await restored.records("credit", { isolationLevel: "read_committed" })).toMatchObject([{ value: "paid" }]);
});

test("a full backup that follows a trim within a batch can be restored", async ({ kafka, url }) => {
  await backUp(kafka);
  await succeed(kafka, "topics trim orders --before 1 --yes");
  await backUp(kafka, { full: true });
  expect(await values(await start({ from: { url } }), "orders")).toEqual(["two"]);
  await succeed(kafka, "restore --topic orders --as copy");
  expect(await values(kafka, "copy")).toEqual(["two"]);
});

test("after a rollback of the data directory, taking over the backup skips the schema ids that it knows", async ({
  bucket,
  cwd,
}) => {
  const [dataDir, copy] = [join(cwd, "data"), join(cwd, "copy")];
  const startIn = (directory: string) => start({ dataDir: directory, configs: bucket.configs, schemaRegistry: true });
  let kafka = await startIn(dataDir);
  const register = async (name: string): Promise<number> => {
    const body = JSON.stringify({ schema: JSON.stringify({ type: "fixed", name, size: 1 }) });
    const request = { method: "POST", headers: { "content-type": "application/json" }, body };
    const response = await fetch(`${kafka.schemaRegistryUrl}/subjects/${name}/versions`, request);
    return ((await response.json()) as { id: number }).id;
  };
  expect(await register("a")).toBe(1);
  await backUp(kafka);
  await kafka.close();
  fs.cpSync(dataDir, copy, { recursive: true });
  kafka = await startIn(dataDir);
  expect([await register("b"), await register("c")]).toEqual([2, 3]);
  await backUp(kafka);
  await kafka.close();
  kafka = await startIn(copy);
  await succeed(kafka, "backup now --take-over");
  expect(await register("d")).toBe(4);
});

test("config check and status point out a backup that was turned off, until that is confirmed", async ({
  bucket,
  cwd,
}) => {
  const dataDir = join(cwd, "data");
  let kafka = await start({ dataDir, configs: bucket.configs });
  await backUp(kafka);
  await kafka.close();
  const check = (more = "") => spawn(cwd, `config check --data data${more}`);
  const note = expect.stringContaining("but remote.storage.url is not set");
  const warned = await check();
  expect(warned).toEqual({ code: 0, output: note });
  expect((await check(` -o remote.storage.url=${bucket.url}`)).output).not.toEqual(note);

  kafka = await start({ dataDir });
  expect(await chronik(kafka, "status")).toEqual({ code: 0, output: note });
  await succeed(kafka, `configs set --cluster ${/health.accepted.risks=backupOff:\d+/.exec(warned.output)![0]}`);
  expect(await findings(kafka, "backupOff")).toEqual([]);
  await kafka.close();
  expect((await check()).output).not.toEqual(note);
});

test("topics and groups can be described while the restore of a topic has stalled", async ({ kafka, bucket, cwd }) => {
  await kafka.produce("orders", ["precious"]);
  await backUp(kafka);
  fs.rmSync(bucket.packWith("precious"));
  const restore = new ChronikProcess(`restore --topic orders --as copy -b ${kafka.brokers[0]}`.split(" "), { cwd });
  onTestFinished(() => restore.signal("SIGKILL"));
  const note = "note: topic copy is being restored";
  await eventually("a note", async () => (await chronik(kafka, "status")).output.includes(note));
  await KafkaUser.of(kafka, async (user) => {
    await vi.waitFor(async () => expect(await user.admin.listTopics()).toContain("copy"), 20_000);
    for (const topic of ["orders", "copy"]) await user.commit("billing", topic, 1);
  });
  const partitions = async (command: string) =>
    JSON.parse((await chronik(kafka, `${command} --json`)).output).partitions;
  expect(await partitions("groups describe billing")).toMatchObject([
    { topic: "copy", committed: 1, end: null, lag: null },
    { topic: "orders", lag: 2 },
  ]);
  expect(await partitions("topics describe copy")).toMatchObject([{ start: null, end: null }]);
});

test("a topic restore that needs a missing object logs it once, and continues when it is back", async ({
  kafka,
  bucket,
  logger,
  cwd,
}) => {
  const warn = vi.spyOn(logger, "warn");
  await backUp(kafka);
  await kafka.produce("orders", ["precious"]);
  await backUp(kafka);
  const object = bucket.packWith("precious");
  fs.renameSync(object, join(cwd, "object"));
  const restore = chronik(kafka, "restore --topic orders --as copy");
  const warnings = () => warn.mock.calls.filter(([message]) => message.startsWith("cannot restore a topic"));
  await eventually("a warning", async () => warnings().length > 0);
  fs.renameSync(join(cwd, "object"), object);
  expect((await restore).code).toBe(0);
  expect(await values(kafka, "copy")).toEqual(["one", "two", "precious"]);
  const reason = expect.stringContaining(object.slice(-20));
  expect(warnings()).toEqual([[expect.any(String), expect.objectContaining({ topic: "copy", reason })]]);
});

test("a topic is not restored under the name of an internal one", async ({ kafka }) => {
  await backUp(kafka);
  const rejected = { code: 1, output: expect.stringContaining("reserved") };
  expect(await chronik(kafka, "restore --topic orders --as __transaction_state")).toEqual(rejected);
});

test("a restored topic keeps the defaults of its point if the current ones would delete its records", async ({
  kafka,
}) => {
  await succeed(kafka, "configs set --cluster log.retention.bytes=1000000");
  const at = await backUp(kafka);
  for (const config of ["log.retention.ms=1", "log.cleanup.policy=compact,delete", "log.retention.bytes=2000000"]) {
    await succeed(kafka, `configs set --cluster ${config}`);
  }
  const { output } = await chronik(kafka, `restore --topic orders --at ${at} --as copy`);
  expect(output.match(/(?<=the topic gets ).*/g)).toEqual(["retention.ms=604800000", "cleanup.policy=delete"]);
  await kafka.advanceTime(60_000);
  expect([await values(kafka, "orders"), await values(kafka, "copy")]).toEqual([[], ["one", "two"]]);
});

test("the plan names a previous topic of the same name", async ({ kafka }) => {
  await backUp(kafka);
  await kafka.produce("orders", ["three"]);
  await kafka.deleteTopic("orders");
  await kafka.createTopic("orders");
  const later = await backUp(kafka);
  for (const flag of ["", ` --at ${later}`]) {
    const [at] = /--at \S+/.exec(await succeed(kafka, `restore --topic orders --as copy --dry-run${flag}`))!;
    expect(await succeed(kafka, `restore --topic orders --as copy --dry-run ${at}`)).toContain("3 offsets");
  }
});

test("the advice for a re-created topic saves its new records", async ({ kafka }) => {
  const time = await backUp(kafka);
  await kafka.deleteTopic("orders");
  await kafka.createTopic("orders");
  await kafka.produce("orders", ["new"]);
  const { code, output } = await chronik(kafka, "restore --topic orders");
  expect([code, output]).toEqual([1, expect.stringContaining("do not delete it before you have saved")]);
  for (const command of /run chronik (.+), and then chronik (.+)/.exec(output)!.slice(1)) await succeed(kafka, command);
  expect(await values(kafka, "orders-new")).toEqual(["new"]);
  const taken = await chronik(kafka, `restore --topic orders --at ${time} --as orders-new`);
  expect(taken).toEqual({ code: 1, output: expect.stringContaining("orders-new exists; choose another name") });
});

test("a topic that is given as an argument is rejected with the option to use", async ({ cwd }) => {
  const rejected = { code: 2, output: expect.stringContaining("takes no arguments; specify --topic <topic>") };
  for (const line of ["restore orders", "restore --topic orders copy"])
    expect(await spawn(cwd, line)).toEqual(rejected);
});

test("a node that cannot store its last restore point fails to stop, unless it needs none", async ({ bucket, cwd }) => {
  const stop = async (timeoutMs: number) => {
    const configs = { ...bucket.configs, "remote.backup.shutdown.timeout.ms": timeoutMs };
    const kafka = await start({ dataDir: join(cwd, `data-${timeoutMs}`), configs, topics: ["orders"] });
    await kafka.stop();
  };
  // A file in place of the directory makes every request fail.
  fs.writeFileSync(bucket.path, "");
  await expect(stop(5000)).rejects.toMatchObject({ code: "backupIncomplete" });
  await stop(0);
});

test("a verification covers the deleted topics, unless --at chooses one point", async ({ kafka, bucket }) => {
  await kafka.deleteTopic("orders");
  await backUp(kafka);
  const time = await backUp(kafka);
  expect(await succeed(kafka, "backup verify")).toContain("checked the final point of topic orders");
  fs.rmSync(bucket.packWith("two"));
  expect(await chronik(kafka, "backup verify")).toEqual({
    code: 1,
    output: expect.stringMatching(/orders \(deleted .* is missing.*the backup is DAMAGED in 1 partition/s),
  });
  expect(await succeed(kafka, `backup verify --at ${time}`)).toContain("no other restore point was checked");
});

test("the plan of a topic names a newer partial point", async ({ kafka, bucket }) => {
  await backUp(kafka);
  const marker = bucket.files("points").at(-1)!;
  await kafka.produce("orders", ["three"]);
  const time = await backUp(kafka);
  for (const file of bucket.files("points")) if (file > marker) fs.renameSync(file, `${file}-partial`);
  const plan = async (flag: string) =>
    (await chronik(kafka, `restore --topic orders --as copy --dry-run${flag}`)).output;
  expect((await chronik(kafka, "backup verify")).output).toContain(`${time} is newer, but partial`);
  expect(await plan("")).toContain(`a partial restore point of ${time} is newer`);
  expect(await plan(" --allow-partial")).not.toContain("is newer");
});

test("a topic's restore succeeds and is audited although the store fails just after the topic is created", async ({
  bucket,
  logger,
}) => {
  const kafka = await start({ topics: ["orders"], logger, configs: { ...WITH_AUTHORIZER, ...bucket.configs } });
  await backUp(kafka);
  const points = dirname(bucket.files("points")[0]!);
  const changes: string[] = [];
  logger.info = (message, fields) => {
    if (message === "admin change") changes.push(JSON.stringify(fields));
    if (message !== "topic created") return;
    fs.renameSync(points, `${points}-away`);
    fs.writeFileSync(points, "");
  };
  await succeed(kafka, "restore --topic orders --as copy");
  expect([fs.statSync(points).isFile(), changes]).toEqual([true, [expect.stringContaining("restore of topic orders")]]);
  expect(JSON.parse(changes[0]!).request).toBe("RestoreTopic");
});

test("a topic is not restored with a local retention beyond the nodes' default retention", async ({ kafka }) => {
  await backUp(kafka);
  const configs = "--config remote.storage.enable=true --config local.retention.ms=-1";
  const rejected = { code: 1, output: expect.stringContaining("nodes' default") };
  expect(await chronik(kafka, `restore --topic orders --as copy ${configs}`)).toEqual(rejected);
  expect(await chronik(kafka, `topics create copy ${configs}`)).toEqual(rejected);
  await succeed(kafka, "configs set --cluster log.retention.ms=-1");
  await succeed(kafka, `restore --topic orders --as copy ${configs}`);
});

test("a restored topic keeps its records for their retention from the restore", async ({ kafka }) => {
  await kafka.createTopic({ name: "clicks", records: [{ value: "old", timestamp: 1 }] });
  await backUp(kafka);
  await kafka.advanceTime(2 * 3_600_000);
  await succeed(kafka, "restore --topic clicks --as copy --config retention.ms=3600000");
  await kafka.advanceTime(1_800_000);
  expect(await values(kafka, "copy")).toEqual(["old"]);
  await kafka.advanceTime(3_600_000);
  expect(await values(kafka, "copy")).toEqual([]);
});

test("the plan warns of a topic that exceeds its size limit", async ({ kafka }) => {
  await backUp(kafka);
  const { output } = await chronik(kafka, "restore --topic orders --as copy --config retention.bytes=10 --dry-run");
  expect(output).toContain("add --config retention.bytes=-1");
});
