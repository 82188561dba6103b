/** A node whose configuration secures only its clients protects its other ports too. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, childrenOf, eventually, findBasePort, isAlive } from "./chronik-process.ts";
import { Browser } from "./console/browser.ts";

const PASSWORD = "a-password-of-this-test";
const SECURED = [
  "listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
  "sasl.enabled.mechanisms=SCRAM-SHA-256",
  `chronik.bootstrap.users=SCRAM-SHA-256=[name=admin,password=${PASSWORD}]`,
];
const READY = "node is ready";
const LONG = { tags: "long" };

let cwd: string;
let base: number;
let processes: ChronikProcess[];
beforeEach(async () => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-secured-"));
  base = await findBasePort(1, 11);
  processes = [];
});
afterEach(async () => {
  const pids = processes.flatMap(childrenOf);
  for (const each of processes) each.signal("SIGKILL");
  await Promise.all(processes.map((each) => each.exited()));
  await eventually("the nodes to exit", async () => !pids.some(isAlive));
  rmSync(cwd, { recursive: true });
});

function run(args: readonly string[], settings: readonly string[] = []): ChronikProcess {
  processes.push(new ChronikProcess([...args, ...settings.flatMap((each) => ["--override", each])], { cwd }));
  return processes.at(-1)!;
}

function start(nodeId: number, settings: readonly string[], ...args: string[]): ChronikProcess {
  const port = base + nodeId - 1;
  const own = [`node.id=${nodeId}`, "cluster.id=shop", `log.dirs=node-${nodeId}`, `chronik.admin.port=${port + 200}`];
  const listeners = `listeners=PLAINTEXT://127.0.0.1:${port},CONTROLLER://127.0.0.1:${port + 100}`;
  return run(["start", ...args], [...own, listeners, ...settings]);
}

async function stop(node: ChronikProcess): Promise<void> {
  node.signal("SIGTERM");
  expect(await node.exited()).toBe(0);
}

async function asAdmin(...args: string[]): Promise<string> {
  const command = run([...args, "--bootstrap-server", `127.0.0.1:${base}`, "--user", "admin", "--password", PASSWORD]);
  expect(await command.exited(), command.stdout + command.stderr).toBe(0);
  return command.stdout;
}

async function request(path: string, init: RequestInit = {}): Promise<{ status: number; body: string }> {
  const response = await fetch(`http://127.0.0.1:${base + 200}${path}`, init);
  return { status: response.status, body: await response.text() };
}

/** Starts an open node without a secret, and waits until the first node has rejected it. */
async function expectGuestIsRejected(): Promise<void> {
  const guest = start(6, [], "--join", `127.0.0.1:${base + 100}`);
  await guest.prints(/accepts only encrypted connections.*a copy of the file cluster-secret in its data directory/);
  await stop(guest);
}

it("only a node with a copy of the generated secret joins, and the first node keeps it", LONG, async () => {
  const joins = ["--join", `127.0.0.1:${base + 100}`];
  const first = start(1, SECURED);
  await first.prints(READY);
  await expectGuestIsRejected();
  const unprepared = start(2, SECURED, ...joins);
  expect(await unprepared.exited()).not.toBe(0);
  expect(unprepared.stderr).toMatch(/secret: must be set.*a copy of the file cluster-secret/);

  await start(2, [...SECURED, "chronik.cluster.secret.file=node-1/cluster-secret"], ...joins).prints(READY);
  await stop(first);
  const restarted = start(1, SECURED);
  await restarted.prints(READY);
  expect(await asAdmin("status", "--wait", "60")).toContain("2 up");
  expect(restarted.stdout + first.stdout).not.toContain(
    readFileSync(join(cwd, "node-1/cluster-secret"), "utf8").trim(),
  );

  // A new secret would cut it off from the node that its configuration does not name.
  await stop(restarted);
  rmSync(join(cwd, "node-1/cluster-secret"));
  const grown = start(1, SECURED);
  expect(await grown.exited()).not.toBe(0);
  expect(grown.stderr).toContain("secret: must be set");
});

it("chronik status names a node that still accepts peers without its secret", async () => {
  const halfway = ["chronik.cluster.secret=a-secret-of-this-test", "chronik.cluster.plaintext=true"];
  await start(1, [...SECURED, ...halfway]).prints(READY);
  expect(await asAdmin("status", "--wait", "60")).toContain("node 1 has chronik.cluster.plaintext=true");
});

it("start --nodes shares a generated secret, also among nodes that have run without one", LONG, async () => {
  const open = start(1, [], "--nodes", "2");
  await open.prints("all nodes are ready");
  expect(existsSync(join(cwd, "node-1/cluster-secret"))).toBe(false);
  await stop(open);
  await start(1, SECURED, "--nodes", "2").prints("all nodes are ready");
  await expectGuestIsRejected();
});

it("chronik cluster shares a generated secret", LONG, async () => {
  await run(["cluster", "--base-port", `${base}`, "--no-schema-registry"], SECURED).prints("bootstrap servers: ");
  expect(await asAdmin("status", "--wait", "60")).toContain("3 up");
  await expectGuestIsRejected();
});

it("the admin port shows names and accepts changes only with credentials", async () => {
  const node = start(1, [...SECURED, "chronik.test.controls=true", "group.initial.rebalance.delay.ms=0"]);
  await node.prints(READY);
  const token = readFileSync(join(cwd, "node-1/admin-token"), "utf8").trim();
  const headers = { authorization: `Bearer ${token}` };
  const topic = { method: "POST", body: JSON.stringify({ name: "layoffs", records: ["confidential"] }) };
  expect(await request("/test/createTopic", topic)).toMatchObject({ status: 401 });
  expect(await request("/test/createTopic", { ...topic, headers })).toMatchObject({ status: 200 });
  await asAdmin("consume", "layoffs", "--group", "lawyers");
  await eventually("the group's metrics", async () =>
    (await request("/metrics", { headers })).body.includes("lawyers"),
  );
  expect((await request("/status", { headers })).body).toContain("layoffs");
  expect(await request("/api/timeline", { headers })).toMatchObject({ status: 200 });

  const paths = [
    "/metrics",
    "/readyz",
    "/in-sync",
    "/can-stop",
    "/api/session",
    "/status",
    "/api/timeline",
    "/api/topics",
  ];
  const statusesWith = async (init: RequestInit) => {
    const responses = await Promise.all(paths.map((path) => request(path, init)));
    for (const { body } of responses) expect(body).not.toMatch(/layoffs|lawyers|User:admin/);
    return responses.map(({ status }) => status);
  };
  expect(await statusesWith({})).toEqual([200, 200, 200, 200, 200, 401, 401, 401]);
  const proxied = { headers: { "x-forwarded-for": "192.0.2.1" } };
  expect(await statusesWith(proxied)).toEqual([200, 200, 200, 200, 403, 401, 403, 403]);
  expect((await request("/metrics")).body).toMatch(/^kafka_server_replicamanager_underreplicatedpartitions 0$/m);
  expect(await request("/metrics", { headers: { authorization: "Bearer wrong" } })).toMatchObject({ status: 401 });
  await node.prints("a scrape without the admin token gets no metrics that name topics");

  expect((await request("/can-stop")).body).toContain("no lease was taken");
  expect((await request("/can-stop", { headers })).body).toMatch(/^yes(?!.*no lease)/);
  expect(node.stdout).not.toContain(token);

  // The console needs a user's password, and no token.
  const browser = new Browser(`http://127.0.0.1:${base + 200}`);
  await browser.open();
  await browser.send("POST", "/api/session", { mechanism: "SCRAM-SHA-256", username: "admin", password: PASSWORD });
  expect(JSON.stringify((await browser.get("/api/topics")).body)).toContain("layoffs");
});
