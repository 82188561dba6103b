/**
 * The restore of a whole cluster, with `chronik restore --from` and `startNode({ from })`.
 *
 * @module-tag long
 */

import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { crc32c } from "@chronik/crc32c";
import { Kafka, logLevel } from "kafkajs";
import { expect, vi } from "vitest";
import {
  backUp,
  committedValues,
  connectProducer,
  spawn,
  start,
  succeed,
  test,
  transact,
  untilTransactionsEnd,
  values,
  WITH_AUTHORIZER,
} from "./backup-fixture.ts";
import { chronik } from "./chronik-in-process.ts";
import { KafkaUser } from "./kafka-user.ts";

test("a node starts from the chosen topics at the chosen time, and does not write to the backup", async ({
  kafka,
  bucket,
  url,
}) => {
  await KafkaUser.of(kafka, (user) => user.commit("billing", "orders", 1));
  const at = await backUp(kafka);
  await kafka.produce("orders", ["three"]);
  await backUp(kafka);
  const before = bucket.snapshot();
  const earlier = await start({ from: { url, at, topics: ["orders"] } });
  await earlier.produce("orders", ["other"]);
  expect(await values(earlier, "orders")).toEqual(["one", "two", "other"]);
  await KafkaUser.of(earlier, async ({ admin }) => {
    expect(await admin.listTopics()).not.toContain("users");
    expect(await admin.fetchOffsets({ groupId: "billing" })).toMatchObject([{ partitions: [{ offset: "1" }] }]);
  });
  expect(await values(await start({ from: { url } }), "orders")).toEqual(["one", "two", "three"]);
  expect(bucket.snapshot()).toEqual(before);
  await expect(start({ from: { url, topics: ["absent"] } })).rejects.toThrow("absent");
});

test("a test node rejects the settings by which it would use the original's files or backup", async ({
  kafka,
  bucket,
  url,
  cwd,
}) => {
  await backUp(kafka);
  const settings = { "log.dirs": cwd, "journal.dir": cwd, "node.id": 5, "remote.storage.url": `${url}/` };
  for (const [name, value] of Object.entries(settings)) {
    await expect(start({ from: { url }, configs: { [name]: value } })).rejects.toThrow(name);
  }
  await expect(start({ from: "s3://key:secret@backups" as never })).rejects.toThrow(/^from takes [^@]*$/);
  const inside = join(dirname(bucket.packWith("two")), "new");
  expect((await spawn(cwd, `restore --from ${url} --data ${inside}`)).output).toContain("is inside the backup");
  fs.symlinkSync(bucket.path, join(cwd, "link"));
  const linked = { "remote.storage.url": pathToFileURL(join(cwd, "link", "absent")).href };
  await expect(start({ from: { url }, configs: linked })).rejects.toThrow("beside the backup");
  // If the check fails, the search for credentials must stay on this machine.
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  const s3 = (prefix: string) => `s3://backups/${prefix}?endpoint=http://${kafka.brokers[0]}`;
  for (const prefix of ["env%3Dprod/a", "env=prod%2Fa", "env=prod//%61/b"]) {
    const encoded = { from: { url: s3("env=prod/a") }, configs: { "remote.storage.url": s3(prefix) } };
    await expect(start(encoded)).rejects.toThrow("beside the backup");
  }
  await start({ from: { url }, configs: { ...bucket.configs, "remote.storage.url": `${url}2` } });
});

test("a test node has none of the original's members and open transactions", async ({ kafka, url }) => {
  const client = new Kafka({ brokers: kafka.brokers, logLevel: logLevel.NOTHING });
  const consumer = client.consumer({ groupId: "billing", maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topics: ["orders"], fromBeginning: true });
  await consumer.run({ eachMessage: async () => {} });
  await kafka.untilConsumed("billing");
  const producer = await connectProducer(kafka);
  await (await producer.transaction()).send({ topic: "users", messages: [{ value: "open" }] });
  await kafka.produce("users", ["later"]);
  await backUp(kafka);
  await consumer.disconnect();
  const node = await start({
    from: { url },
    configs: { "transaction.state.log.min.isr": 2, "min.insync.replicas": 2 },
  });
  expect(await node.records("users", { isolationLevel: "read_committed" })).toMatchObject([{ value: "later" }]);
  await KafkaUser.of(node, async ({ admin }) => {
    expect((await admin.describeGroups(["billing"])).groups).toMatchObject([{ state: "Empty", members: [] }]);
  });
});

test("a producer that outlives the original cannot commit the rest of its transaction", async ({ kafka, url, cwd }) => {
  const [early, late] = [await connectProducer(kafka, "early"), await connectProducer(kafka, "late")];
  const begunBefore = await early.transaction();
  await begunBefore.send({ topic: "orders", messages: [{ value: "first half" }] });
  await backUp(kafka);
  const begunAfter = await late.transaction();
  for (const each of [begunBefore, begunAfter]) await each.send({ topic: "users", messages: [{ value: "lost" }] });
  await kafka.close();
  expect((await spawn(cwd, `restore --from ${url} --data new`)).code).toBe(0);
  const node = await start({ dataDir: join(cwd, "new"), port: kafka.port });

  const unknown = { type: "INVALID_PRODUCER_ID_MAPPING" };
  await expect(begunBefore.commit()).rejects.toMatchObject(unknown);
  await expect(begunAfter.send({ topic: "orders", messages: [{ value: "second half" }] })).rejects.toMatchObject(
    unknown,
  );
  await transact(await connectProducer(node, "early"), "orders", "whole", "commit");
  expect(await committedValues(node, "orders")).toEqual(["one", "two", "whole"]);
});

test("a damaged object is named, a restore resumes once it is back, and a full backup replaces it", async ({
  kafka,
  bucket,
  url,
  cwd,
}) => {
  await kafka.produce("orders", ["precious"]);
  await backUp(kafka);
  const object = bucket.packWith("precious");
  const intact = fs.readFileSync(object);
  const damage = () => fs.writeFileSync(object, intact.with(intact.indexOf("precious"), 0));
  const named = { code: 1, output: expect.stringContaining(object.slice(-20)) };
  damage();
  expect(await chronik(kafka, "backup verify")).toEqual(named);
  expect(await spawn(cwd, `restore --from ${url} --data new`)).toEqual(named);
  expect((await spawn(cwd, "start --data new")).output).toContain("restore");
  expect((await spawn(cwd, `restore --from ${url} --data new --exclude orders`)).output).toMatch(
    /another --exclude.*specify no --exclude/,
  );
  expect((await spawn(cwd, `restore --from ${url} --data other --exclude orders`)).code).toBe(0);
  fs.writeFileSync(object, intact);
  expect((await spawn(cwd, `restore --from ${url} --data new`)).output).toMatch(/Resuming.*Restored as cluster/s);
  damage();
  await backUp(kafka, { full: true });
  await succeed(kafka, "backup verify");
});

test("after the restore of a partial point, a group skips nothing and no aborted record is delivered", async ({
  kafka,
  bucket,
  url,
  cwd,
}) => {
  const producer = await connectProducer(kafka);
  const transaction = await producer.transaction();
  await transaction.send({ topic: "orders", messages: [{ value: "aborted" }] });
  await kafka.produce("users", ["ada", "grace"]);
  const latestPoint = async () => {
    await backUp(kafka);
    const file = bucket.files().findLast((each) => fs.readFileSync(each).includes('"floor"'))!;
    return { file, rows: fs.readFileSync(file, "utf8").split("\n").slice(1) };
  };
  const older = (await latestPoint()).rows.find((row) => row.includes('"endOffset":3,'))!;
  await transaction.abort();
  await untilTransactionsEnd(kafka, "orders");
  await kafka.produce("orders", ["lost", "lost"]);
  await KafkaUser.of(kafka, (user) => Promise.all([user.commit("g", "orders", 6), user.commit("g", "users", 1)]));
  const { file, rows } = await latestPoint();
  await kafka.close();
  // The point is as if orders-0 had gone offline before its upload.
  const body = Buffer.from(rows.map((row) => (row.split(" ")[0] === older.split(" ")[0] ? older : row)).join("\n"));
  fs.writeFileSync(file, `${crc32c(body).toString(16).padStart(8, "0")}\n${body}`);
  const marker = bucket.files("points").at(-1)!;
  fs.renameSync(marker, `${marker}-partial`);

  const { output } = await spawn(cwd, `restore --from ${url} --data new --allow-partial`);
  expect(output).toContain("lacks its marker");
  expect(output).toMatch(/^__transaction_state +\d+ +0 +0 bytes$/m);
  const node = await start({ dataDir: join(cwd, "new") });
  expect(await node.records("__transaction_state")).toEqual([]);
  await node.produce("orders", ["4", "5", "6"]);
  expect(await chronik(node, "status")).toEqual({
    code: 1,
    output: expect.stringContaining("orders may have lost records"),
  });
  expect((await chronik(node, "partitions acknowledge-loss --all")).output).toContain("in orders-0 from offset 3");
  expect((await chronik(node, "status")).output).not.toContain("may have lost records");
  expect(await committedValues(node, "orders")).toEqual(["one", "two", "4", "5", "6"]);
  await KafkaUser.of(node, async (user) => {
    const next = (await node.records("orders")).at(-3)!.offset;
    expect([await user.committed("g", "orders"), await user.committed("g", "users")]).toEqual([`${next}`, "1"]);
    await user.commit("g", "orders", next + 2);
    expect(await user.committed("g", "orders")).toBe(`${next + 2}`);
  });
});

test("a restored cluster has the schemas, users, ACLs, share groups and scheduled jobs", async ({
  bucket,
  url,
  cwd,
}) => {
  const shared = { schemaRegistry: true, configs: WITH_AUTHORIZER };
  const topics = [
    { name: "jobs", configs: { "chronik.schedule.source": "later" }, records: ["done"] },
    { name: "later", configs: { "chronik.schedule.target": "jobs", "cleanup.policy": "compact" } },
  ];
  let kafka = await start({ ...shared, topics, configs: { ...shared.configs, ...bucket.configs } });
  const register = async (name: string) => {
    fs.writeFileSync(join(cwd, "schema.avsc"), JSON.stringify({ type: "record", name, fields: [] }));
    return JSON.parse((await chronik(kafka, `schemas register ${name} ${join(cwd, "schema.avsc")} --json`)).output).id;
  };
  const id = await register("First");
  await succeed(kafka, "users create ada --password secret");
  await succeed(kafka, "acls create --principal ada --operation read --topic private");
  expect((await chronik(kafka, "consume jobs --group workers --share -n 1")).output).toContain("done");
  await kafka.produce("later", [{ value: "due", headers: { "chronik-delay-ms": "3600000" } }]);
  await kafka.createTopic({ name: "clicks", configs: { "remote.storage.enable": true } });
  await backUp(kafka);
  const plan = await spawn(cwd, `restore --from ${url} --data new --dry-run`);
  expect(plan.output).toMatch(/listeners and super.users\n.*with remote.storage.url\n/);
  kafka = await start({ ...shared, from: { url } });
  const second = await register("Second");
  expect([second, await register("First")]).toEqual([expect.toSatisfy((next) => next > id), id]);
  expect((await chronik(kafka, "users list")).output).toContain("ada");
  expect((await chronik(kafka, "acls list")).output).toContain("private");
  await kafka.advanceTime(3_600_000);
  await kafka.untilRecords("jobs", 2);
  expect((await chronik(kafka, "consume jobs --group workers --share -n 1")).output).toMatch(/^due$/m);
  for (const [at, name] of ["Third", "Fourth"].entries()) {
    await spawn(cwd, `restore --from ${url} --data ${name}`);
    kafka = await start({ ...shared, dataDir: join(cwd, name) });
    expect(await register(name)).toBe(100_000_001 + at * 250_000);
  }
  const warning = "new schema ids continue at a random number";
  expect((await spawn(cwd, `restore --from ${url} --data new --read-only --dry-run`)).output).toContain(warning);
  await kafka.close();
  expect((await spawn(cwd, "fork Fourth --cluster-id drill")).output).toContain(warning);
  kafka = await start({ ...shared, dataDir: join(cwd, "Fourth") });
  expect([await register("Fifth"), await register("First")]).toEqual([expect.toSatisfy((next) => next > 2e8), id]);
});

test("a restored cluster keeps its records for their retention from the restore", async ({ kafka, url }) => {
  const dayMs = 86_400_000;
  await kafka.createTopic({ name: "daily", configs: { "retention.ms": 2 * dayMs } });
  for (const days of [30, 1])
    await kafka.produce("daily", [{ value: `${days}`, timestamp: Date.now() - days * dayMs }]);
  await backUp(kafka);
  const node = await start({ from: { url } });
  await node.advanceTime(1.9 * dayMs);
  expect(await values(node, "daily")).toEqual(["30", "1"]);
  await node.advanceTime(0.2 * dayMs);
  expect(await values(node, "daily")).toEqual([]);
});

test("a test node has the dead letters of a chosen queue, and its own settings override the original's", async ({
  kafka,
  url,
}) => {
  await kafka.createTopic({ name: "dlq.orders", configs: { "errors.deadletterqueue.group.enable": true } });
  await kafka.configureGroup("orders", { "errors.deadletterqueue.topic.name": "dlq.orders" });
  await kafka.createTopic({
    name: "dlq.workers",
    configs: { "errors.deadletterqueue.group.enable": true },
    records: ["dead"],
  });
  await kafka.configureGroup("workers", { "errors.deadletterqueue.topic.name": "dlq.workers" });
  await succeed(kafka, "configs set --cluster log.retention.ms=3600000");
  await backUp(kafka);
  const node = await start({ from: { url, topics: ["orders"] }, configs: { "log.retention.hours": 3 } });
  await node.advanceTime(2 * 3_600_000);
  expect([await values(node, "orders"), await values(node, "dlq.orders")]).toEqual([["one", "two"], []]);
  expect(await values(node, "dlq.workers")).toEqual(["dead"]);
});

test("a restored cluster keeps a default that the original had set in hours", async ({ kafka, url, cwd }) => {
  await backUp(kafka);
  expect((await spawn(cwd, `restore --from ${url} --data new --dry-run`)).output).toContain("log.roll.ms=360000000");
});

test("the plan names the dynamic configurations of a node, which are not restored", async ({ kafka, url, cwd }) => {
  await backUp(kafka);
  await succeed(kafka, "configs set --broker 1 log.cleaner.backoff.ms=60000");
  await backUp(kafka);
  expect((await spawn(cwd, `restore --from ${url} --data new --dry-run`)).output).toContain("log.cleaner.backoff.ms");
});

test("the plan does not show the value of a cluster setting that may be a secret", async ({ kafka, url, cwd }) => {
  for (const scope of ["--broker 1", "--cluster"]) await succeed(kafka, `configs set ${scope} plugin.password=hunter2`);
  await backUp(kafka);
  const { output } = await spawn(cwd, `restore --from ${url} --data new --dry-run --json`);
  expect(output).toMatch(/plugin.password was changed.*the cluster's value applies/);
  expect(output).not.toContain("hunter2");
});

test("a restored cluster keeps a topic default that all nodes had overridden", async ({ kafka, url, cwd }) => {
  await succeed(kafka, "configs set --broker 1 log.retention.ms=-1");
  await kafka.produce("users", [{ value: "old", timestamp: 1 }]);
  await backUp(kafka);
  const { output } = await spawn(cwd, `restore --from ${url} --data new --dry-run`);
  expect(output).toContain("log.retention.ms=-1");
  expect(output).not.toContain("Warning");
  const node = await start({ from: { url } });
  expect((await chronik(node, "configs describe --broker 1")).output).toMatch(/^log.retention.ms .* -1$/m);
});

test("the plan warns if an earlier point brings back a deleted user", async ({ kafka, url, cwd }) => {
  const plan = async (at: string) => (await spawn(cwd, `restore --from ${url} --data new --at ${at} --dry-run`)).output;
  await succeed(kafka, "users create ada --password secret");
  const at = await backUp(kafka);
  await kafka.createTopic("other");
  await backUp(kafka);
  expect(await plan(at)).not.toContain("revocation");
  await succeed(kafka, "users delete ada --yes");
  await backUp(kafka);
  expect(await plan(at)).toContain("revocation");
});
