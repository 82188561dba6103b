/** @module-tag long */

import { execFile } from "node:child_process";
import { EventEmitter } from "node:events";
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import {
  alterTopic,
  createTopicsCommand,
  deleteGroupsCommand,
  deleteTopicsCommand,
  describeGroupsCommand,
  describeTopicsCommand,
  listTopics,
  resetGroup,
} from "@chronik/cli/client-commands";
import type { ClusterFlags } from "@chronik/cli/testing";
import {
  type ConsumeFlags,
  Interruption,
  NonBlockingOutput,
  type ProduceFlags,
  printRecords,
  writeLines,
} from "@chronik/cli/testing";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ChronikProcess, eventually, isAlive } from "./chronik-process.ts";
import { RecordedOutput } from "./storage-directory.ts";

const CHRONIK = fileURLToPath(new URL("../dist/chronik.js", import.meta.url));
const START = ["start", "--port", "0", "--ephemeral", "--print", "json"];

interface Ready {
  readonly bootstrapServers: string;
  readonly listeners: { readonly PLAINTEXT: number };
  readonly adminUrl: string;
  readonly dataDir: string;
  readonly pid: number;
}

let cwd: string;
let node: ChronikProcess;
let ready: Ready;
let flags: ClusterFlags;
beforeAll(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-client-"));
  node = start("--topic", "orders:3", "--topic", "idle", "--override", "group.initial.rebalance.delay.ms=0");
  ready = await readyOf(node);
  flags = { bootstrapServer: [{ host: "localhost", port: ready.listeners.PLAINTEXT }] };
});
afterAll(async () => {
  node.signal("SIGKILL");
  await node.exited();
  rmSync(cwd, { recursive: true });
});

function start(...more: string[]): ChronikProcess {
  return new ChronikProcess([...START, ...more], { cwd, env: { TMPDIR: cwd } });
}

async function readyOf(started: ChronikProcess): Promise<Ready> {
  await started.prints("\n");
  return JSON.parse(started.stdout);
}

/** Runs a command as a separate process, as users do. */
function command(words: string): ChronikProcess {
  return new ChronikProcess([...words.split(" "), "--bootstrap-server", ready.bootstrapServers], { cwd });
}

async function write(topic: string, text: string, more: Partial<ProduceFlags> = {}): Promise<void> {
  async function* input() {
    yield Buffer.from(text);
  }
  const given: ProduceFlags = { ...flags, header: [], ...more };
  const interruption = new Interruption(new EventEmitter());
  expect(await writeLines(topic, given, { input: input(), interruption })).toBe(0);
}

async function read(topic: string, more: Partial<ConsumeFlags> = {}): Promise<string> {
  let printed = "";
  const output = new NonBlockingOutput({
    fd: 1,
    write: (_, bytes) => {
      printed += Buffer.from(bytes).toString();
      return bytes.length;
    },
  });
  const given: ConsumeFlags = { ...flags, from: { kind: "start" }, isolationLevel: "read_uncommitted", ...more };
  const interruption = new Interruption(new EventEmitter());
  expect(await printRecords([topic], given, { output, interruption })).toBe(0);
  return printed;
}

async function group(name: string): Promise<object> {
  const output = new RecordedOutput();
  await describeGroupsCommand([name], { ...flags, json: true }, output);
  return output.objects[0]!;
}

describe("chronik start for tests", () => {
  it("prints one line when it is ready and its topics exist, and logs to stderr", async () => {
    expect(ready).toMatchObject({ pid: node.pid, bootstrapServers: expect.stringMatching(/^localhost:\d+$/) });
    expect(node.stdout.split("\n")).toHaveLength(2);
    expect(node.stderr).toContain("startup 7/7");
    expect((await fetch(`${ready.adminUrl}/readyz`)).status).toBe(200);
    const output = new RecordedOutput();
    await listTopics(flags, output);
    expect(output.lines).toEqual(["TOPIC   PARTITIONS  REPLICAS", "idle    1           1", "orders  3           1"]);
  });

  it("exits with its parent, and removes its data and that of killed nodes", async () => {
    const killed = start();
    await readyOf(killed);
    const left = () => readdirSync(cwd).filter((name) => name.startsWith("chronik-ephemeral-"));
    expect(left()).toHaveLength(2);
    killed.signal("SIGKILL");
    await killed.exited();
    // Its parent is a shell that exits once the node is ready.
    const words = [process.execPath, CHRONIK, ...START].map((word) => `'${word}'`).join(" ");
    const script = `${words} > line 2> log & while [ ! -s line ]; do sleep 0.05; done; cat line`;
    const { pid } = JSON.parse(await shell(script)) as Ready;
    await eventually("the node to exit", async () => !isAlive(pid));
    expect(left()).toHaveLength(1);
  });

  it("explains why it cannot create a topic, and prints nothing else", async () => {
    const rejected = start("--topic", "orders:1:3");
    expect(await rejected.exited()).toBe(1);
    expect(rejected.stdout).toBe("");
    expect(rejected.stderr).toMatch(/\nchronik: cannot create topic orders: replication factor 3 .*\n$/);
  });
});

describe("the client commands", () => {
  it("write and read records with keys, headers and each codec", async () => {
    const lines = "k1:one\nk2:two\n";
    for (const compression of ["none", "gzip", "snappy", "lz4", "zstd"] as const) {
      await write(compression, lines, { compression, keySeparator: ":", header: [{ name: "from", value: "test" }] });
      expect(await read(compression, { keySeparator: ":" })).toBe(lines);
    }
    const last = await read("zstd", { json: true, last: 1 });
    expect(JSON.parse(last)).toMatchObject({ key: "k2", value: "two", headers: [{ key: "from", value: "test" }] });
    await write("copy", last, { json: true });
    const copied = last.replace('"zstd"', '"copy"').replace('"offset":1', '"offset":0');
    expect(await read("copy", { json: true })).toBe(copied);
  });

  it("split batches that exceed the topic's size limit", async () => {
    const config = [{ name: "max.message.bytes", value: "1000" }];
    await createTopicsCommand(["narrow"], { ...flags, config }, new RecordedOutput());
    const lines = Array.from({ length: 500 }, (_, index) => `${index}\n`).join("");
    await write("narrow", lines);
    expect(await read("narrow")).toBe(lines);
    await expect(write("narrow", `ok\n${"x".repeat(1000)}\n`)).rejects.toThrow(
      /^line 2 not written: .*MESSAGE_TOO_LARGE/,
    );
    expect(await read("narrow", { last: 1 })).toBe("ok\n");
  });

  it("commit exactly the offsets of the printed records", async () => {
    await write("shared", "1\n2\n3\n4\n5\n");
    expect(await read("shared", { group: "readers", maxMessages: 2 })).toBe("1\n2\n");
    expect(await group("readers")).toMatchObject({ partitions: [{ committed: 2, end: 5, lag: 3 }] });
    expect(await read("shared", { group: "readers" })).toBe("3\n4\n5\n");
    const reset = { ...flags, to: { kind: "offset", offset: 4 }, topic: [] } as const;
    await resetGroup("readers", reset, new RecordedOutput());
    expect(await read("shared", { group: "readers" })).toBe("");
    await resetGroup("readers", { ...reset, yes: true }, new RecordedOutput());
    expect(await read("shared", { group: "readers" })).toBe("5\n");
    await deleteGroupsCommand(["readers"], flags, new RecordedOutput());
    await expect(group("readers")).rejects.toThrow(/^group readers does not exist/);
  });

  it("follow a topic until a signal arrives, then leave their group", async () => {
    const follower = command("consume idle --follow --group followers");
    for (const value of ["first\n", "second\n"]) {
      await write("idle", value);
      await follower.prints(value);
    }
    const reset = { ...flags, to: { kind: "start" }, topic: [], yes: true } as const;
    await expect(resetGroup("followers", reset, new RecordedOutput())).rejects.toThrow(
      /has active members.*killed remains until its session times out, so wait/,
    );
    follower.signal("SIGINT");
    // It exits by the signal and not with a code, so that a calling shell script stops too.
    expect([await follower.exited(), follower.stdout, follower.stderr]).toEqual([null, "first\nsecond\n", ""]);
    expect(await group("followers")).toMatchObject({ state: "Empty", partitions: [{ committed: 2, lag: 0 }] });
  });

  it("exit quietly when their output pipe is closed", async () => {
    await write("many", Array.from({ length: 50_000 }, (_, index) => `record ${index}\n`).join(""));
    const words = `'${process.execPath}' '${CHRONIK}' consume many --bootstrap-server ${ready.bootstrapServers}`;
    expect(await shell(`{ ${words} 2>&1; echo "code $?" > code; } | head -n 1; cat code`)).toBe("record 0\ncode 0\n");
  });

  it("create, alter, describe and delete topics", async () => {
    const output = new RecordedOutput();
    const config = [{ name: "retention.ms", value: "1000" }];
    await createTopicsCommand(["parts"], { ...flags, partitions: 2, config }, output);
    await alterTopic("parts", { ...flags, partitions: 3, config: [], deleteConfig: ["retention.ms"] }, output);
    await deleteTopicsCommand(["copied"], flags, output).catch((error) => output.line(error.message));
    const described = new RecordedOutput();
    await describeTopicsCommand(["parts"], { ...flags, json: true }, described);
    expect(described.objects).toMatchObject([
      { topic: "parts", configs: [], partitions: [{ leader: 1 }, {}, { end: 0 }] },
    ]);
    await deleteTopicsCommand(["parts"], flags, output);
    expect(output.lines).toEqual([
      "created topic parts",
      "changed retention.ms of topic parts",
      "topic parts now has 3 partitions",
      "topic copied does not exist; list the topics with chronik topics list",
      "deleted topic parts",
    ]);
  });

  it("authenticate if required, while the node creates its own topics without credentials", async () => {
    const settings = [
      "listeners=SASL_PLAINTEXT://localhost:0,CONTROLLER://127.0.0.1:0",
      "sasl.enabled.mechanisms=SCRAM-SHA-256",
      "chronik.bootstrap.users=SCRAM-SHA-256=[name=alice,password=secret]",
    ];
    const words = ["--ephemeral", "--print", "json", "--admin-port", "0", "--topic", "guarded"];
    const args = ["start", ...words, ...settings.flatMap((setting) => ["--override", setting])];
    const guarded = new ChronikProcess(args, { cwd, env: { TMPDIR: cwd } });
    const { bootstrapServers } = await readyOf(guarded);
    const list = async (password: string) => {
      const commandConfig = join(cwd, "client.properties");
      const user = `org.apache.kafka.common.security.scram.ScramLoginModule required username=alice password=${password};`;
      const how = "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256";
      writeFileSync(commandConfig, `bootstrap.servers=${bootstrapServers}\n${how}\nsasl.jaas.config=${user}`);
      const output = new RecordedOutput();
      await listTopics({ commandConfig, json: true }, output);
      return output.objects;
    };
    expect(await list("secret")).toEqual([{ topic: "guarded", partitions: 1, replicas: 1 }]);
    await expect(list("wrong")).rejects.toThrow(
      /SCRAM-SHA-256 authentication with .* failed: .*check the user name.*sasl.jaas.config/,
    );
    guarded.signal("SIGKILL");
    await guarded.exited();
  });

  it("print errors to stderr and exit with code 1, or 2 for usage errors", async () => {
    const unknown = command("consume nosuch");
    const mistyped = command("consume orders --from yesterday");
    expect([await unknown.exited(), unknown.stdout, unknown.stderr]).toEqual([
      1,
      "",
      "chronik: topic nosuch does not exist; list the topics with chronik topics list\n",
    ]);
    expect([await mistyped.exited(), mistyped.stderr]).toEqual([2, expect.stringContaining("It must be start, end,")]);
    const asked = command("topics describe nosuch --json");
    const misspelled = command("topics describe nosuch --json --nosuch");
    expect([await asked.exited(), asked.stdout, JSON.parse(asked.stderr)]).toEqual([
      1,
      "",
      {
        error: "REFUSED",
        kafkaError: "UNKNOWN_TOPIC_OR_PARTITION",
        message: expect.stringMatching(/^topic \S+ does not exist/),
      },
    ]);
    expect([await misspelled.exited(), misspelled.stdout, JSON.parse(misspelled.stderr)]).toEqual([
      2,
      "",
      { error: "USAGE", message: "unknown option '--nosuch'" },
    ]);
    const admin = { bootstrapServer: [{ host: "localhost", port: Number(new URL(ready.adminUrl).port) }] };
    await expect(read("orders", admin)).rejects.toThrow(/^localhost:\d+ sent an invalid Kafka response/);
  });
});

/** Returns the output of a shell script. */
async function shell(script: string): Promise<string> {
  return (await promisify(execFile)("sh", ["-c", script], { cwd, env: { ...process.env, TMPDIR: cwd } })).stdout;
}
