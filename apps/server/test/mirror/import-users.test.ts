/** @module-tag long */
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { importUsersCommand } from "@chronik/cli/client-commands";
import { Cluster, type ImportUsersRequest, importUsers, startMirror } from "@chronik/client";
import { readKafkaUsers } from "@chronik/kafka-import";
import { Kafka, logLevel } from "kafkajs";
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { startNode } from "../../src/embedded/start.ts";
import type { NodeOptions, RunningNode } from "../../src/embedded/types.ts";
import { KafkaSample } from "../kafka-sample.ts";
import { RecordedOutput } from "../storage-directory.ts";

const METADATA_LOG = "__cluster_metadata-0";

let sample: KafkaSample;
beforeEach(() => {
  sample = new KafkaSample();
});
afterEach(() => sample.remove());

async function start(options: NodeOptions = {}): Promise<RunningNode & { readonly client: Cluster }> {
  const node = await startNode({ memory: true, ...options });
  const client = new Cluster([{ host: "127.0.0.1", port: node.port }]);
  onTestFinished(() => {
    client.close();
    return node.close();
  });
  return Object.assign(node, { client });
}

async function run(
  { port }: RunningNode,
  flags: object,
  read: () => ImportUsersRequest = () => readKafkaUsers(sample.path),
) {
  const output = new RecordedOutput();
  const code = await importUsersCommand(read, { bootstrapServer: [{ host: "127.0.0.1", port }], ...flags }, output);
  return { code, text: output.lines.join("\n") };
}

async function canAuthenticate(
  { bootstrapServers }: RunningNode,
  username: string,
  password: string,
): Promise<boolean> {
  const sasl = { mechanism: "scram-sha-256", username, password } as const;
  const admin = new Kafka({
    brokers: [bootstrapServers],
    sasl,
    retry: { retries: 0 },
    logLevel: logLevel.NOTHING,
  }).admin();
  try {
    await admin.connect();
    return true;
  } catch (error) {
    expect((error as Error).message).toMatch(/authentication failed/i);
    return false;
  } finally {
    await admin.disconnect();
  }
}

function secured(username: string, mechanism: "PLAIN" | "SCRAM-SHA-256" = "SCRAM-SHA-256") {
  const security = { protocol: "SASL_PLAINTEXT", mechanism, username, password: "own-secret" } as const;
  const module = `org.apache.kafka.common.security.${mechanism === "PLAIN" ? "plain.Plain" : "scram.Scram"}LoginModule`;
  const commandConfig = sample.beside("client.properties");
  writeFileSync(
    commandConfig,
    `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=${mechanism}\n` +
      `sasl.jaas.config=${module} required username="${username}" password="${security.password}";\n`,
  );
  return { security, flags: { commandConfig } };
}

describe("chronik mirror import-users", { timeout: 60_000 }, () => {
  it("lets a user of Kafka authenticate with its password, and leaves the directory unchanged", async () => {
    const directory = join(sample.path, METADATA_LOG);
    const contents = () => readdirSync(directory).map((name) => [name, readFileSync(join(directory, name), "hex")]);
    const before = contents();
    const { security, flags } = secured("admin");
    const node = await start({ security });
    expect((await run(node, { ...flags, dryRun: true })).text).toMatch(/New users:\n {2}- alice\n\nDry run/);
    expect(await canAuthenticate(node, "alice", "alice-secret")).toBe(false);
    expect(await run(node, { ...flags, yes: true })).toEqual({
      code: 0,
      text: expect.stringMatching(/imported 1 user$/),
    });
    expect(await canAuthenticate(node, "alice", "alice-secret")).toBe(true);
    expect(await canAuthenticate(node, "alice", "wrong")).toBe(false);
    expect(JSON.parse((await run(node, { ...flags, json: true }, () => readKafkaUsers(directory))).text)).toEqual({
      result: "unchanged",
      sourceClusterId: expect.any(String),
      users: [{ name: "alice", outcome: "same", reason: null }],
    });
    expect(contents()).toEqual(before);
  });

  it("does not replace the password of a user that exists", async () => {
    const { security, flags } = secured("alice");
    const node = await start({ security });
    expect((await run(node, { ...flags, yes: true })).text).toMatch(/Left unchanged.*\n {2}- alice\n/);
    expect(await canAuthenticate(node, "alice", "own-secret")).toBe(true);
    expect(await canAuthenticate(node, "alice", "alice-secret")).toBe(false);
  });

  it("gives no second password to a user of the node's configuration", async () => {
    const { security, flags } = secured("alice", "PLAIN");
    expect((await run(await start({ security }), flags)).text).toContain("configuration defines them:\n  - alice\n");
  });

  it("imports many users in parts, and reports those that it cannot", async () => {
    const node = await start();
    const { sourceClusterId, users } = readKafkaUsers(sample.path);
    const credential = users[0]!.credentials[0]!;
    const credentials = [
      credential,
      { ...credential, mechanism: 2, storedKey: new Uint8Array(64), serverKey: new Uint8Array(64) },
    ];
    const many = Array.from({ length: 250 }, (_, at) => ({ name: `user${at}`, credentials }));
    const changes = [{ iterations: 1 }, { mechanism: 9 }, { storedKey: new Uint8Array(1) }, { salt: new Uint8Array() }];
    const bad = changes.map((change, at) => ({ name: `bad\n${at}`, credentials: [{ ...credential, ...change }] }));
    const { code, text } = await run(node, { yes: true }, () => ({ sourceClusterId, users: [...bad, ...many] }));
    expect(code).toBe(1);
    expect(text).toMatch(/Not supported:(\n {2}- bad.+){4}\n\nimported 250 users$/);
    const other = { name: "user0", credentials: [{ ...credential, iterations: 8192 }] };
    expect((await importUsers(node.client, { users: [other] })).users).toMatchObject([{ outcome: "existing" }]);
  });

  it("rejects the directory of a cluster that is not the mirror's source", async () => {
    const source = await start();
    await importUsers(source.client, readKafkaUsers(sample.path));
    const node = await start({ configs: { "chronik.mirror.bootstrap.servers": source.bootstrapServers } });
    const { notes, settings } = await startMirror(node.client, {});
    expect(notes).toContainEqual(expect.stringMatching(/missing here: alice;.* chronik mirror import-users/));
    await expect(run(node, { yes: true })).rejects.toThrow(`but the mirror's source is ${settings.sourceClusterId}`);
    const ofSource = () => ({ ...readKafkaUsers(sample.path), sourceClusterId: settings.sourceClusterId });
    expect((await run(node, { yes: true }, ofSource)).text).toContain("imported 1 user");
  });

  it("rejects a metadata log that is missing or cannot be read to its end", () => {
    const directory = join(sample.path, METADATA_LOG);
    appendFileSync(join(directory, readdirSync(directory).findLast((name) => name.endsWith(".log"))!), "torn");
    expect(() => readKafkaUsers(sample.path)).toThrow("has an incomplete or corrupt batch");
    rmSync(directory, { recursive: true });
    expect(() => readKafkaUsers(sample.path)).toThrow("specify the metadata.log.dir");
  });
});
