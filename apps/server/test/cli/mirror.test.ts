/** @module-tag long */

import { addClientCommands, applyConventions, DocumentedCommand } from "@chronik/cli";
import * as commands from "@chronik/cli/client-commands";
import { addAcls, Cluster, commitOffsets } from "@chronik/client";
import { SCHEDULE_HEADERS, SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { Kafka, logLevel } from "kafkajs";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { NodeOptions, RunningNode, TopicOptions } from "../../src/embedded/types.ts";
import { RecordedOutput } from "../storage-directory.ts";

vi.setConfig({ testTimeout: 120_000 });

const WAIT = { timeout: 60_000, interval: 250 };
const ORDERS: TopicOptions = { name: "orders", partitions: 2, records: ["a", "b", "c"] };
const IMPLEMENTATIONS: Readonly<Record<string, unknown>> = {
  start: commands.startMirrorCommand,
  status: commands.mirrorStatusCommand,
  promote: commands.promoteMirrorCommand,
  stop: commands.stopMirrorCommand,
  trim: commands.trimTopic,
  compare: commands.compareCommand,
};

interface Result {
  readonly code: number;
  readonly text: string;
  readonly json: Record<string, unknown> | undefined;
}

/** Parses a command line, and runs the command from its source. Rejects with the command's error. */
async function run({ bootstrapServers }: RunningNode, line: string): Promise<Result> {
  const program = new DocumentedCommand();
  addClientCommands(program);
  applyConventions(program);
  const words = line.split(" ");
  const group = program.commands.find((each) => each.name() === words[0])!;
  const command = group.commands.find((each) => each.name() === words[1]) ?? group;
  const implementation = IMPLEMENTATIONS[command.name()] as (...values: unknown[]) => Promise<number>;
  const output = new RecordedOutput();
  let code = -1;
  command.exitOverride().action(async (...values) => {
    code = await implementation(...values.slice(0, -1), output);
  });
  await program.parseAsync([...words, "-b", bootstrapServers], { from: "user" });
  if (!words.includes("--json")) return { code, text: output.text, json: undefined };
  expect(output.objects).toHaveLength(1);
  return { code, text: output.text, json: output.objects[0] };
}

async function start(options: NodeOptions): Promise<RunningNode> {
  const node = await startNode({ memory: true, ...options });
  onTestFinished(() => node.close());
  return node;
}

async function startPair(sourceOptions: NodeOptions = { topics: [ORDERS, "payments"] }, options: NodeOptions = {}) {
  const source = await start(sourceOptions);
  const configs = { "chronik.mirror.bootstrap.servers": source.bootstrapServers, ...options.configs };
  const target = await start({ ...options, configs });
  const mirror = (line: string): Promise<Result> => run(target, `mirror ${line}`);
  const follow = async (flags = "--yes"): Promise<void> => {
    expect(await mirror(`start ${flags}`)).toMatchObject({ code: 0 });
    expect(await mirror("status --wait 1m --json")).toMatchObject({ code: 0, json: { hasCaughtUp: true } });
  };
  return { source, target, mirror, follow };
}

function connect({ port }: RunningNode): Cluster {
  const cluster = new Cluster([{ host: "127.0.0.1", port }]);
  onTestFinished(() => cluster.close());
  return cluster;
}

async function beginTransaction({ brokers }: RunningNode, topic: string, value: string) {
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer({ transactionalId: value, idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  onTestFinished(() => producer.disconnect());
  const transaction = await producer.transaction();
  await transaction.send({ topic, messages: [{ value }] });
  return transaction;
}

function captureNotes(): string[] {
  const notes: string[] = [];
  const spy = vi.spyOn(process.stderr, "write").mockImplementation((text) => notes.push(String(text)) > 0);
  onTestFinished(() => spy.mockRestore());
  return notes;
}

describe("chronik mirror start", () => {
  it("starts nothing after a dry run, without a confirmation, or with obstacles", async () => {
    const { mirror } = await startPair(undefined, { topics: [{ name: "payments", records: ["own"] }] });
    const blocked = await mirror("start --yes");
    expect(blocked).toMatchObject({ code: 1, text: expect.stringMatching(/Obstacles:\n {2}- .*payments/) });
    expect(await mirror("start --yes --json")).toMatchObject({ code: 1, json: { result: "blocked" } });
    const plan = await mirror("start --exclude pay* --dry-run");
    expect(plan).toMatchObject({
      code: 0,
      text: expect.stringMatching(/1 topic with 2 partitions: orders\n.*Dry run/s),
    });
    await expect(mirror("start --exclude pay*")).rejects.toThrow(/^Start the mirror of cluster .* Add --yes/);
    await expect(mirror("start --skip none --skip acls")).rejects.toThrow("--skip none contradicts");
    expect(await mirror("status --json")).toMatchObject({ code: 1, json: { state: "none", settings: null } });
    expect(await mirror("status --wait 1h")).toMatchObject({ code: 1 });
    await expect(mirror("promote --all --yes")).rejects.toThrow("this cluster has no mirror");
  });

  it("keeps the settings that are not given, shows those that it replaces, and can reset each", async () => {
    const { mirror } = await startPair();
    const first = await mirror("start --topic ord* --exclude x --skip acls --rate 1MiB --keep-records --yes --json");
    const settings = { topics: ["ord*"], excludedTopics: ["x"], skippedParts: ["acls"], keepsRecords: true };
    expect(first.json).toMatchObject({ result: "started", settings: { ...settings, bytesPerSecond: 2 ** 20 } });
    const second = await mirror("start --rate 2MiB --yes --json");
    expect(second.json).toMatchObject({ result: "changed", settings: { ...settings, bytesPerSecond: 2 ** 21 } });
    expect((await mirror("start --topic payments --dry-run")).text).toMatch(/included: +payments \(replaces: ord\*\)/);
    const reset = "--topic * --exclude none --skip none --rate unlimited --no-keep-records";
    expect((await mirror(`start ${reset} --yes --json`)).json).toMatchObject({
      settings: { topics: ["*"], excludedTopics: [], skippedParts: [], bytesPerSecond: 0, keepsRecords: false },
    });
  });

  it("names a missing source and a missing permission", async () => {
    await expect(run(await start({}), "mirror start --yes")).rejects.toThrow("chronik.mirror.bootstrap.servers");
    const configs = {
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "allow.everyone.if.no.acl.found": true,
    };
    const { target, mirror, follow } = await startPair(undefined, { configs });
    await follow("--skip acls --yes");
    await addAcls(connect(target), [
      {
        principal: "User:ANONYMOUS",
        permission: "ALLOW",
        operation: "DESCRIBE",
        host: "*",
        resourceType: "CLUSTER",
        patternType: "LITERAL",
        resourceName: "kafka-cluster",
      },
    ]);
    await vi.waitFor(async () => expect((await mirror("status")).text).toContain("shown only with Alter"), WAIT);
    for (const line of ["start --yes", "promote --all --yes", "stop"]) {
      await expect(mirror(line)).rejects.toThrow("User:ANONYMOUS may not alter the cluster");
    }
  });
});

describe("chronik mirror status", () => {
  it("lists only the unhealthy ones of many topics", async () => {
    const { source, mirror, follow } = await startPair({ topics: Array.from({ length: 25 }, (_, n) => `t${n}`) });
    await follow();
    await source.deleteTopic("t7");
    await vi.waitFor(async () => expect(await mirror("status")).toMatchObject({ code: 1 }), WAIT);
    await vi.waitFor(async () => expect((await mirror("status")).text).toMatch(/^t7 +1 +stopped .*deleted/m), WAIT);
    const { text } = await mirror("status");
    expect(text).toMatch(/following: +24 healthy topics; lag in offsets: 0/);
    expect(text).not.toMatch(/^t8 /m);
    expect((await mirror("status --all")).text).toMatch(/^t8 +1 +following +0 /m);
  });

  it("does not count a catch-up from before the command", async () => {
    const { source, mirror, follow } = await startPair();
    await follow();
    await source.stop();
    const notes = captureNotes();
    expect(await mirror("status --wait 1s --json")).toMatchObject({ code: 1, json: { hasCaughtUp: false } });
    expect(notes.join()).toContain("the mirror did not catch up within 1 s; waiting for");
  });
});

describe("chronik mirror promote", () => {
  it("waits for an open transaction, and reports late writes until the mirror is stopped", async () => {
    const { source, target, mirror, follow } = await startPair();
    await follow();
    await expect(mirror("promote --yes")).rejects.toThrow("specify either topics or --all");
    await expect(mirror("promote order --yes")).rejects.toThrow("no mirror topic matches order;");
    await expect(mirror("promote orders")).rejects.toThrow("Promote 1 topic? Add --yes");
    await expect(run(target, "topics trim orders --before end --yes")).rejects.toThrow("is a read-only mirror");
    expect(await mirror("promote orders --dry-run --json")).toMatchObject({ json: { result: "wouldPromote" } });

    const transaction = await beginTransaction(source, "orders", "d");
    const waiting = await mirror("promote ord* --yes --timeout 1");
    expect(waiting).toMatchObject({ code: 1, text: expect.stringMatching(/Nothing was promoted.*open.*orders/s) });
    const notes = captureNotes();
    const earlierCount = target.requests({ api: "PromoteMirror" }).length;
    const promoting = mirror("promote ord* --yes");
    await vi.waitFor(() => expect(notes.join()).toContain("waiting: transactions are open at the source"), WAIT);
    await transaction.commit();
    expect(await promoting).toMatchObject({ code: 0, text: expect.stringContaining("promoted 1 topic\n\nNext steps") });
    const requests = target.requests({ api: "PromoteMirror" }).slice(earlierCount);
    expect(new Set(requests.map(({ body }) => (body as { dryRun: boolean }).dryRun))).toEqual(new Set([false]));
    await target.produce("orders", ["e"]);
    expect((await target.records("orders")).map(({ value }) => value).sort()).toEqual(["a", "b", "c", "d", "e"]);
    expect(await mirror("promote orders --json")).toMatchObject({ code: 0, json: { result: "alreadyPromoted" } });

    await source.produce("orders", ["late"]);
    const late = { code: 1, text: expect.stringMatching(/^orders .* promoted .*missing here/m) };
    await vi.waitFor(async () => expect(await mirror("status")).toMatchObject(late), WAIT);
    expect((await mirror("stop")).text).toMatch(/1 topic will stay read-only: payments.*mirror start/s);
    expect(await mirror("status --json")).toMatchObject({ code: 1, json: { state: "stopped" } });
    await mirror("start --yes");
    expect(await mirror("status")).toMatchObject(late);
    await mirror("promote --all --force --yes");
    expect((await mirror("stop")).text).toMatch(/removed the mirror.*no longer reported.*- orders: /s);
  });

  it("succeeds if the response to the promotion is lost", async () => {
    const { target, mirror, follow } = await startPair();
    await follow();
    target.failNext("PromoteMirror", "NOT_CONTROLLER");
    target.dropNextResponse("PromoteMirror");
    const { code, json } = await mirror("promote --all --yes --json");
    expect({ code, ...json }).toMatchObject({ code: 0, result: "promoted", notes: [expect.stringMatching(/already/)] });
    expect(await mirror("stop --json")).toMatchObject({ json: { result: "removed", readOnlyTopicCount: 0 } });
  });

  it("needs --force and a confirmation if the source is lost, and shows what may be missing", async () => {
    const { source, target, mirror, follow } = await startPair();
    await follow();
    await source.stop();
    await expect(mirror("promote --all --yes")).rejects.toThrow("--force promotes what has been copied");
    await expect(mirror("promote --all --force")).rejects.toThrow("Add --yes");
    const loss = /orders +0 +[\d.]+ m?s\n.*group offsets: +as of .* ago\n.*transactions can be incomplete/s;
    expect((await mirror("promote --all --force --dry-run")).text).toMatch(loss);
    await expect(target.produce("orders", ["d"])).rejects.toThrow("read-only mirror");
    const { code, text } = await mirror("promote --all --force --yes");
    expect({ code, result: text }).toEqual({
      code: 0,
      result: expect.stringMatching(loss),
    });
    await target.produce("orders", ["d"]);
    const unchecked = { code: 1, json: { state: "promoted", lateCheckFailure: expect.any(String) } };
    await vi.waitFor(async () => expect(await mirror("status --json")).toMatchObject(unchecked), WAIT);
  });
});

it("chronik compare agrees with a mirror before and after its promotion, unless delayed jobs are missing", async () => {
  const history = [
    ["a", "1"],
    ["b", "1"],
    ["a", "2"],
    ["b", null],
  ].map(([key, value]) => ({ key: key!, value: value! }));
  const topics: TopicOptions[] = [
    ORDERS,
    { name: "prices", configs: { "cleanup.policy": "compact" }, records: history },
    { name: "mail", configs: { [SCHEDULE_SOURCE]: "mail.scheduled" }, records: ["job"] },
    { name: "mail.scheduled", configs: { "cleanup.policy": "compact", [SCHEDULE_TARGET]: "mail" } },
  ];
  const { source, target, mirror, follow } = await startPair(
    { topics, schemaRegistry: true },
    { schemaRegistry: true },
  );
  await (await beginTransaction(source, "orders", "committed")).commit();
  await (await beginTransaction(source, "orders", "aborted")).abort();
  await commitOffsets(connect(source), { group: "billing", offsets: [{ topic: "prices", partition: 0, offset: 3 }] });
  const registered = await fetch(`${source.schemaRegistryUrl}/subjects/orders-value/versions`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ schema: '"int"' }),
  });
  expect(registered.status).toBe(200);
  const compare = async () => (await run(target, `compare ${source.bootstrapServers} --json`)).json;
  const agreement = { agrees: true, differences: [], unchecked: [], compared: { topics: 3, groups: 1, schemas: 1 } };

  await follow();
  expect(await compare()).toMatchObject(agreement);
  await source.compactTopic("prices");
  expect(await compare()).toMatchObject(agreement);
  expect(await mirror("promote --all --yes")).toMatchObject({ code: 0 });
  expect(await compare()).toMatchObject(agreement);

  await source.produce("mail.scheduled", [{ value: "later", headers: { [SCHEDULE_HEADERS.delayMs]: "3600000" } }]);
  const message = "only in the other cluster, with 1 delayed job and 0 schedules";
  const differences = [{ subject: "topic mail.scheduled", message }];
  await vi.waitFor(async () => expect(await compare()).toMatchObject({ agrees: false, differences }), WAIT);
});
