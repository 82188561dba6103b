/**
 * A changed or removed credential ends its connections and delegation tokens, wherever it was defined.
 *
 * @module-tag long
 */
import { mkdtempSync, rmSync } from "node:fs";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  Cluster,
  createToken,
  deleteUser,
  listTokens,
  listUsers,
  PLAINTEXT,
  plain,
  SCRAM_MECHANISMS,
  type ScramMechanism,
  scram,
  upsertUser,
} from "@chronik/client";
import { type Holder, issue } from "@chronik/credentials/testing";
import { apiVersions, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { expect, it, onTestFinished } from "vitest";
import { startCluster, startNode } from "../src/embedded/start.ts";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";

const CONFIGS = {
  "listener.security.protocol.map": "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
  "sasl.enabled.mechanisms": "SCRAM-SHA-256,SCRAM-SHA-512",
  "chronik.bootstrap.users": "SCRAM-SHA-256=[name=admin,password=one],SCRAM-SHA-512=[name=admin,password=one]",
  "delegation.token.secret.key": "only-for-this-test",
};
const JAAS = "listener.name.plaintext.plain.sasl.jaas.config";
const jaasOf = (users: string) => `org.apache.kafka.common.security.plain.PlainLoginModule required ${users};`;

function connect(port: number, login: string, mechanism: ScramMechanism | "PLAIN" = "SCRAM-SHA-256"): Cluster {
  const [username = "", password = ""] = login.split(":");
  const sasl = mechanism === "PLAIN" ? plain({ username, password }) : scram({ mechanism, username, password });
  const cluster = new Cluster([{ host: "127.0.0.1", port }], { ...PLAINTEXT, sasl });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Uses the client's open connection if it has one. */
function isServed(client: Cluster, nodeId: number | "any" = "any"): Promise<boolean> {
  return client.request(nodeId, apiVersions, { clientSoftwareName: "test", clientSoftwareVersion: "1" }).then(
    () => true,
    () => false,
  );
}

const ownersOf = async (client: Cluster) => (await listTokens(client)).map(({ owner }) => owner);

function temporaryDirectory(): string {
  const path = mkdtempSync(join(tmpdir(), "chronik-revocation-"));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

it("an admin changes their own password, which ends its connections on all nodes, and its tokens", async () => {
  const kafka = await startCluster({ memory: true, configs: CONFIGS });
  onTestFinished(() => kafka.close());
  const { port } = kafka.nodes[0]!;
  const readers = SCRAM_MECHANISMS.map((mechanism) => connect(port, "admin:one", mechanism));
  const uses = readers.flatMap((reader) =>
    kafka.nodes.map(
      ({ nodeId }) =>
        () =>
          isServed(reader, nodeId),
    ),
  );
  for (const use of uses) expect(await use()).toBe(true);
  await createToken(readers[0]!, { renewers: [] });
  await upsertUser(connect(port, "admin:one"), "admin", { password: "two" });
  for (const use of uses) await eventually("the end of the connection", async () => !(await use()));
  for (const mechanism of SCRAM_MECHANISMS) expect(await ownersOf(connect(port, "admin:two", mechanism))).toEqual([]);
});

it("a client continues if its password is stored again", async () => {
  const kafka = await startNode({ memory: true, configs: CONFIGS });
  onTestFinished(() => kafka.close());
  const admin = connect(kafka.port, "admin:one");
  await upsertUser(admin, "shop", { password: "same" });
  const shop = connect(kafka.port, "shop:same");
  expect(await isServed(shop)).toBe(true);
  await upsertUser(admin, "shop", { password: "same" });
  await eventually("the reconnection", () => isServed(shop));
});

it("a PLAIN password that is changed in the file or dynamically ends its tokens and connections", async () => {
  const dataDir = temporaryDirectory();
  const startWith = async (users: string) => {
    const configs = { ...CONFIGS, "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256", [JAAS]: jaasOf(users) };
    const kafka = await startNode({ dataDir, configs });
    onTestFinished(() => kafka.close());
    return kafka;
  };
  const first = await startWith('user_ada="a" user_ben="b" user_cy="c" user_dan="d"');
  for (const login of ["ada:a", "ben:b", "cy:c", "dan:d"]) {
    await createToken(connect(first.port, login, "PLAIN"), { renewers: ["User:admin"] });
  }
  await first.close();

  const { port, nodeId } = await startWith('user_ada="changed" user_cy="c" user_dan="d"');
  const admin = connect(port, "admin:one");
  expect((await ownersOf(admin)).sort()).toEqual(["User:cy", "User:dan"]);

  const [cy, dan] = [connect(port, "cy:c", "PLAIN"), connect(port, "dan:d", "PLAIN")];
  expect([await isServed(cy), await isServed(dan)]).toEqual([true, true]);
  const configs = [{ name: JAAS, configOperation: 0, value: jaasOf('user_cy="changed" user_dan="d"') }];
  const resources = [{ resourceType: 4, resourceName: String(nodeId), configs }];
  expect(await cy.request(nodeId, incrementalAlterConfigs, { resources })).toMatchObject({
    responses: [{ errorCode: 0 }],
  });
  expect([await isServed(cy), await isServed(dan)]).toEqual([false, true]);
  await eventually("the end of the token", async () => (await ownersOf(admin)).join() === "User:dan");
});

it("the SCRAM users of Bitnami's variables follow them by the time that the node is ready", async () => {
  const cwd = temporaryDirectory();
  const port = await findBasePort();
  const whileRunning = async (variables: Record<string, string>, check: () => Promise<unknown>) => {
    const env = {
      KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONFIGS["listener.security.protocol.map"],
      KAFKA_CFG_SASL_ENABLED_MECHANISMS: CONFIGS["sasl.enabled.mechanisms"],
      ...variables,
    };
    const node = new ChronikProcess(["start", "--port", String(port), "--admin-port", "0"], { cwd, env });
    try {
      await node.prints("startup 7/7");
      await check();
    } finally {
      node.signal("SIGTERM");
      await node.exited();
    }
  };
  const expectUsers = async () => {
    for (const mechanism of SCRAM_MECHANISMS) {
      const users = await listUsers(connect(port, "ada:changed", mechanism));
      expect(users.map(({ user }) => user)).toEqual(["ada", "cy", "own"]);
    }
  };
  await whileRunning({ KAFKA_CLIENT_USERS: "ada,ben", KAFKA_CLIENT_PASSWORDS: "a,b" }, () =>
    upsertUser(connect(port, "ben:b"), "own", { password: "o" }),
  );
  await whileRunning({ KAFKA_CLIENT_USERS: "ada,cy", KAFKA_CLIENT_PASSWORDS: "changed,c" }, expectUsers);
  await whileRunning({}, expectUsers);
});

it("the PLAIN password of Bitnami's variables ends with the SCRAM password, also after a restart", async () => {
  const cwd = temporaryDirectory();
  const port = await findBasePort();
  const env = {
    KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONFIGS["listener.security.protocol.map"],
    KAFKA_CLIENT_USERS: "admin,ada,ben",
    KAFKA_CLIENT_PASSWORDS: "one,a,b",
  };
  const start = async () => {
    const node = new ChronikProcess(["start", "--port", String(port), "--admin-port", "0"], { cwd, env });
    const stop = async () => {
      node.signal("SIGTERM");
      await node.exited();
    };
    onTestFinished(stop);
    await node.prints("startup 7/7");
    return stop;
  };
  const clients = () => ["admin:one", "ada:a", "ben:b"].map((login) => connect(port, login, "PLAIN"));
  const served = (all: readonly Cluster[]) => Promise.all(all.map((client) => isServed(client)));

  const stop = await start();
  const open = clients();
  expect(await served(open)).toEqual([true, true, true]);
  expect(await upsertUser(open[0]!, "ada", { password: "changed" })).toBeNull();
  expect(await deleteUser(open[0]!, "ben", SCRAM_MECHANISMS)).toBeNull();
  expect(await served(open)).toEqual([true, false, false]);
  await stop();

  await start();
  expect(await served(clients())).toEqual([true, false, false]);
  expect(await upsertUser(connect(port, "admin:one"), "ada", { password: "a" })).toBeNull();
  expect(await served(clients())).toEqual([true, true, false]);
});

it("chronik users fails if a user keeps another password in a JAAS setting", async () => {
  const users = jaasOf('user_ada="a" user_ben="b"');
  const configs = { ...CONFIGS, "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256", [JAAS]: users };
  const kafka = await startNode({ memory: true, configs });
  onTestFinished(() => kafka.close());
  const env = {
    CHRONIK_BOOTSTRAP_SERVER: `127.0.0.1:${kafka.port}`,
    CHRONIK_SASL_USERNAME: "admin",
    CHRONIK_SASL_PASSWORD: "one",
  };
  const run = async (args: string) => {
    const command = new ChronikProcess(["users", ...args.split(" ")], { cwd: tmpdir(), env });
    return `${await command.exited()} ${command.stderr}`;
  };
  const admin = connect(kafka.port, "admin:one");
  for (const user of ["ada", "ben"]) expect(await upsertUser(admin, user, { password: "first" })).toBeNull();
  expect(await run("update ada --password other")).toMatch(/^1 .*but the PLAIN password of user ada still works/s);
  expect(await run("update ada --password a")).toMatch(/^0 /);
  expect(await run("delete ada ben --yes")).toMatch(/^1 .*user ada still works.*user ben still works/s);
  expect((await listUsers(admin)).map(({ user }) => user)).toEqual(["admin"]);
});

it("the schema registry follows the dynamic stores of its listener, also after a restart", async () => {
  const [before, after] = ["before", "after"].map((name) => {
    const ca = issue({ subject: [`CN=${name}`], isAuthority: true });
    const [server, client] = ["localhost", "client"].map((cn) => issue({ subject: [`CN=${cn}`], issuer: ca }));
    const stores = {
      "listener.name.tls.ssl.keystore.key": server!.key,
      "listener.name.tls.ssl.keystore.certificate.chain": server!.certificate,
      "listener.name.tls.ssl.truststore.certificates": ca.certificate,
    };
    return { ca, client: client!, stores };
  });
  const configs = {
    listeners: "PLAINTEXT://127.0.0.1:0,TLS://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
    "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,TLS:SSL,CONTROLLER:PLAINTEXT",
    "ssl.client.auth": "required",
    "ssl.keystore.type": "PEM",
    "ssl.truststore.type": "PEM",
    ...before!.stores,
  };
  const dataDir = temporaryDirectory();
  const start = async () => {
    const kafka = await startNode({ dataDir, schemaRegistry: true, configs });
    onTestFinished(() => kafka.close());
    const accepts = (ca: Holder, { key, certificate: cert }: Holder) =>
      new Promise<boolean>((resolve) => {
        const options = { agent: false, servername: "localhost", ca: ca.certificate, key, cert };
        const request = get(`${kafka.schemaRegistryUrl}/subjects`, options);
        request.on("response", (response) => resolve(response.resume().statusCode === 200));
        request.on("error", () => resolve(false));
      });
    return { kafka, accepts };
  };

  const { kafka, accepts } = await start();
  expect(await accepts(before!.ca, before!.client)).toBe(true);
  const admin = new Cluster([{ host: "127.0.0.1", port: kafka.port }]);
  onTestFinished(() => admin.close());
  const changes = Object.entries(after!.stores).map(([name, value]) => ({ name, configOperation: 0, value }));
  const resources = [{ resourceType: 4, resourceName: String(kafka.nodeId), configs: changes }];
  expect(await admin.request(kafka.nodeId, incrementalAlterConfigs, { resources })).toMatchObject({
    responses: [{ errorCode: 0 }],
  });
  await eventually("the new stores", () => accepts(after!.ca, after!.client));
  expect(await accepts(after!.ca, before!.client)).toBe(false);
  await kafka.close();

  const restarted = await start();
  expect(await restarted.accepts(after!.ca, before!.client)).toBe(false);
  expect(await restarted.accepts(after!.ca, after!.client)).toBe(true);
});
