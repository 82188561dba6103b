import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeDisk } from "@chronik/wal/node";
import { beforeEach, expect, it } from "vitest";
import { validateConfig } from "../commands/config/validate-config.ts";
import { loadConfig } from "../config/load.ts";
import type { NodeConfig } from "../config/node-config.ts";
import { withAdminToken, withClusterSecret } from "./generated-secrets.ts";
import { withControllerAddress } from "./stored-peers.ts";

const SASL = "listeners=SASL_PLAINTEXT://:9092,CONTROLLER://:9192";
const SCRAM = "sasl.enabled.mechanisms=SCRAM-SHA-256";
const VOTERS = "controller.quorum.voters=1@a:9192,2@b:9192";
const ACLS = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const SECRET = "a-secret-of-this-test";

let dataDir: string;
beforeEach(() => {
  dataDir = mkdtempSync(join(tmpdir(), "chronik-secrets-"));
  return () => rmSync(dataDir, { recursive: true });
});

async function accessWith(...settings: string[]): Promise<NodeConfig["access"]> {
  const overrides = ["cluster.id=c", `log.dirs=${dataDir}`, ...settings];
  const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: dataDir });
  return withAdminToken(withClusterSecret(await withControllerAddress(config, nodeDisk), nodeDisk), {}).access;
}

function check(...override: string[]) {
  return validateConfig({
    data: dataDir,
    override: ["cluster.id=c", SCRAM, ...override],
    logFormat: "text",
    logLevel: "info",
  });
}

it.each<[string, string, string[], string[]]>([
  ["PLAINTEXT://localhost:1", "", [], []],
  ["SASL_PLAINTEXT://localhost:1", "localhost", [], ["admin-token", "cluster-secret"]],
  ["SSL://:1", "localhost", ["ssl.client.auth=required"], ["admin-token", "cluster-secret"]],
  ["SSL://:1", "localhost", ["ssl.client.auth=requested"], []],
  ["SSL://:1", "", [], ["cluster-secret"]],
  ["PLAINTEXT://:1", "localhost", [ACLS, "super.users=User:admin"], ["admin-token", "cluster-secret"]],
  ["PLAINTEXT://:1", "", [ACLS, "super.users=User:ANONYMOUS"], []],
  ["SASL_SSL://:1", "", [ACLS, "super.users=User:ANONYMOUS"], ["admin-token", "cluster-secret"]],
  ["SASL_SSL://:1,PLAINTEXT://:2", "", [], ["admin-token"]],
  ["SASL_SSL://:1,PLAINTEXT://a:2", "a", [], ["admin-token"]],
  ["SASL_SSL://:1,PLAINTEXT://a:2", "", [], ["admin-token", "cluster-secret"]],
  ["SASL_SSL://:1,PLAINTEXT://localhost:2", "localhost", [], ["admin-token"]],
  ["SASL_SSL://:1,PLAINTEXT://localhost:2", "", [], ["admin-token", "cluster-secret"]],
  ["SASL_SSL://:1", "", [`chronik.cluster.secret=${SECRET}`, `chronik.admin.token=${SECRET}`], []],
  ["SASL_SSL://:1", "", ["listener.security.protocol.map=CONTROLLER:SSL", "chronik.admin.port=0"], []],
])("with %s, a controller listener at '%s' and %j, a single node generates %j", async (clients, host, more, files) => {
  const settings = [`listeners=${clients},CONTROLLER://${host}:9192`, ...more];
  const several = accessWith(...settings, VOTERS, "chronik.admin.port=0");
  if (files.includes("cluster-secret")) await expect(several).rejects.toThrow("chronik.cluster.secret: must be set");
  else await several;
  await accessWith(...settings);
  expect(readdirSync(dataDir).sort()).toEqual(files);
});

it("keeps its secrets in files that only their owner can read", async () => {
  writeFileSync(join(dataDir, "cluster-secret.tmp"), "left by a crash", { mode: 0o644 });
  const access = await accessWith(SASL, "chronik.cluster.plaintext=true");
  const paths = ["cluster-secret", "admin-token"].map((name) => join(dataDir, name));
  const [secret, token] = paths.map((path) => readFileSync(path, "utf8").trim());
  expect(access).toMatchObject({ clusterSecrets: [secret], generatedToken: token, plaintextPeers: false });
  expect(secret).not.toBe(token);
  expect(paths.map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o600]);
  expect(await accessWith(SASL)).toEqual(access);
});

it("keeps using a generated secret after other nodes have joined, until one is configured", async () => {
  const { clusterSecrets } = await accessWith(SASL);
  expect(await accessWith(SASL, VOTERS)).toMatchObject({ clusterSecrets });
  expect(await accessWith()).toMatchObject({ clusterSecrets });
  expect(await accessWith(SASL, `chronik.cluster.secret=${SECRET}`)).toMatchObject({ clusterSecrets: [SECRET] });
});

it.each(["cluster-secret", "admin-token"])("does not start with an empty %s", async (name) => {
  writeFileSync(join(dataDir, name), "\n");
  await expect(accessWith(SASL)).rejects.toThrow(`${name} is corrupt`);
});

it.each([SASL, "listeners=SASL_PLAINTEXT://:9092"])(
  "config check of %s requires a secret of several nodes",
  async (listeners) => {
    const valid = { problems: [], warnings: expect.not.arrayContaining([expect.stringContaining("anyone")]) };
    expect(await check(listeners)).toMatchObject(valid);
    expect(await check(listeners, "controller.quorum.voters=1@a:9192", "chronik.nodes=3")).toMatchObject(valid);
    for (const peers of [VOTERS, "controller.quorum.bootstrap.servers=b:9192"]) {
      const remedies = /must be set.*openssl rand.*copy of the file cluster-secret.*chronik.cluster.plaintext=true/;
      for (const more of [[], ["chronik.cluster.plaintext=true"]]) {
        expect((await check(listeners, peers, ...more)).problems).toEqual([expect.stringMatching(remedies)]);
      }
      expect(await check(listeners, peers, `chronik.cluster.secret=${SECRET}`)).toMatchObject(valid);
    }
    expect(readdirSync(dataDir)).toEqual([]);
  },
);
