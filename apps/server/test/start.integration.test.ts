import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KAFKA_SERVER_PROPERTIES } from "./kafka-server-properties.ts";

let cwd: string;
const running: ChronikProcess[] = [];
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-start-"));
});
afterEach(async () => {
  for (const chronik of running.splice(0)) {
    chronik.signal("SIGKILL");
    await chronik.exited();
  }
  rmSync(cwd, { recursive: true });
});

function run(args: readonly string[], env: Record<string, string> = {}): ChronikProcess {
  const chronik = new ChronikProcess(args, { cwd, env });
  running.push(chronik);
  return chronik;
}

/** Runs a command that fails early, and returns its exit code and stderr. */
async function fails(args: readonly string[], env?: Record<string, string>): Promise<[number | null, string]> {
  const chronik = run(args, env);
  return [await chronik.exited(), chronik.stderr];
}

async function ports(): Promise<{ base: number; flags: string[] }> {
  const base = await findBasePort();
  const flags = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  return { base, flags };
}

describe("chronik", () => {
  it("prints its version and its help", async () => {
    const version = run(["--version"]);
    expect(await version.exited()).toBe(0);
    expect(version.stdout).toMatch(/^\d+\.\d+\.\d+\n$/);
    const help = run(["--help"]);
    expect(await help.exited()).toBe(0);
    for (const word of ["start", "cluster", "localhost:9092", "KAFKA_*"]) expect(help.stdout).toContain(word);
  });

  it("suggests a command for an unknown one", async () => {
    const expected = "error: unknown command 'strat'\n(Did you mean start?)\n(add --help for usage)\n";
    expect(await fails(["strat"])).toEqual([2, expected]);
  });
});

describe("chronik start", () => {
  it("reports every configuration problem on its own line", async () => {
    expect(await fails(["start", "--override", "authorizer.class.name=x"], { KAFKA_NUM_PARTITIONS: "many" })).toEqual([
      1,
      expect.stringMatching(
        /^chronik: --override: authorizer.class.name=x is not supported: .*\nchronik: KAFKA_NUM_PARTITIONS: num.partitions=many must be .*\n$/,
      ),
    ]);
  });

  it("logs seven startup steps, reports readiness over HTTP, and exits with code 0 on SIGTERM", async () => {
    const { base, flags } = await ports();
    const chronik = run(["start", ...flags]);
    await chronik.prints("startup 7/7");
    const steps = [...chronik.stdout.matchAll(/startup (\d)\/7/g)].map((match) => match[1]);
    expect(steps.join("")).toBe("1234567");
    const ready = await fetch(`http://127.0.0.1:${base + 200}/readyz`);
    expect([ready.status, await ready.text()]).toEqual([200, "ready\n"]);
    const status = (await (await fetch(`http://127.0.0.1:${base + 200}/status`)).json()) as object;
    expect(status).toMatchObject({ ready: true, nodeId: 1, raft: { role: "leader", leader: 1 }, peers: [] });
    chronik.signal("SIGTERM");
    expect(await chronik.exited()).toBe(0);
    expect(chronik.stderr).toBe("");
  });

  it("bootstraps a cluster from the server.properties of an Apache Kafka download", async () => {
    const { base } = await ports();
    // Use the test's ports and directory, and bind to loopback only.
    const text = KAFKA_SERVER_PROPERTIES.replace(/(:\/\/|localhost):909([23])/g, (_, before: string, port: string) => {
      return `${before}${before === "localhost" ? "" : "localhost"}:${port === "2" ? base : base + 100}`;
    }).replace("/tmp/kraft-combined-logs", join(cwd, "logs"));
    writeFileSync(join(cwd, "server.properties"), text);
    const chronik = run(["start", "server.properties", "--admin-port", `${base + 200}`]);
    await chronik.prints(`node is ready: PLAINTEXT://localhost:${base} peers=`);
    chronik.signal("SIGTERM");
    expect(await chronik.exited()).toBe(0);
  });

  it("runs next to another node with --port 0, and prints its ephemeral ports", async () => {
    const nodes = ["a", "b"].map((data) => run(["start", "--port", "0", "--data", data]));
    const ready = /node is ready: PLAINTEXT:\/\/localhost:(\d+) peers=(\d+) admin=(\d+)/;
    for (const node of nodes) await node.prints(ready);
    const ports = nodes.flatMap((node) => ready.exec(node.stdout)!.slice(1));
    expect(new Set(ports).size).toBe(6);
    expect((await fetch(`http://127.0.0.1:${ports[2]}/readyz`)).status).toBe(200);
    // Closing a terminal must not stop the nodes.
    for (const node of nodes) node.signal("SIGHUP");
    for (const node of nodes) node.signal("SIGTERM");
    for (const node of nodes) expect(await node.exited()).toBe(0);
    expect(nodes[0]!.stdout).toContain("stopping: SIGTERM");
  });

  it("restarts from the same directory after kill -9", async () => {
    const { flags } = await ports();
    const first = run(["start", ...flags]);
    await first.prints("startup 7/7");
    first.signal("SIGKILL");
    await first.exited();
    const second = run(["start", ...flags]);
    await second.prints("startup 7/7");
    second.signal("SIGINT");
    expect(await second.exited()).toBe(0);
  });

  it("rejects a directory that is in use or belongs to another node or cluster, and a port in use", {
    tags: "long",
  }, async () => {
    const { base, flags } = await ports();
    const holder = run(["start", ...flags]);
    await holder.prints("startup 7/7");
    const directory = join(cwd, ".chronik/node-1");
    expect(await fails(["start", ...flags])).toEqual([
      1,
      `chronik: the data directory ${directory} is in use by process ${holder.pid}; stop it, or choose another ` +
        "directory with log.dirs (--data)\n",
    ]);
    expect(await fails(["start", "--node-id", "2", "--port", `${base}`, "--admin-port", "0"])).toEqual([
      1,
      expect.stringMatching(
        /^chronik: (raft listener|Kafka listener PLAINTEXT): port \d+ is in use by another process .*; change .*, or free the address\n$/,
      ),
    ]);
    holder.signal("SIGTERM");
    await holder.exited();
    expect(await fails(["start", ...flags, "--node-id", "2", "--data", directory])).toEqual([
      1,
      `chronik: the data directory ${directory} belongs to node 1, but this is node 2; set node.id=1, or choose ` +
        "another directory with log.dirs (--data)\n",
    ]);
    const [code, sentence] = await fails(["start", ...flags, "--cluster-id", "other"]);
    expect(code).toBe(1);
    expect(sentence).toMatch(/belongs to cluster [\w-]{22}, but cluster\.id is other; correct cluster\.id/);
  });

  it("waits for a leader, reports that on /readyz, and can be stopped", async () => {
    const { base, flags } = await ports();
    const voters = `1@127.0.0.1:${base + 100},2@127.0.0.1:${base + 101},3@127.0.0.1:${base + 102}`;
    const chronik = run(["start", ...flags, "--voters", voters, "--cluster-id", "c"]);
    await chronik.prints("startup 4/7");
    const ready = await fetch(`http://127.0.0.1:${base + 200}/readyz`);
    expect(ready.status).toBe(503);
    // The reason follows once the first attempt to reach the other voters has failed.
    expect(await ready.text()).toMatch(
      /^startup 5\/7: waiting for a controller(: .* no response from node 2, 3\..*)?\n$/,
    );
    chronik.signal("SIGTERM");
    expect(await chronik.exited()).toBe(0);
  });

  it("logs one JSON object per line if requested", async () => {
    const { flags } = await ports();
    const chronik = run(["start", ...flags, "--log-format", "json"]);
    await chronik.prints("startup 7/7");
    chronik.signal("SIGTERM");
    await chronik.exited();
    const lines = chronik.stdout.trim().split("\n");
    for (const line of lines)
      expect(JSON.parse(line)).toMatchObject({ level: expect.any(String), msg: expect.any(String) });
  });
});

it("garbage on the Kafka port closes only that connection", async () => {
  const { base, flags } = await ports();
  const chronik = run(["start", ...flags]);
  await chronik.prints("startup 7/7");
  const polite = connect(base, "127.0.0.1");
  let politeEnded = false;
  polite.on("close", () => {
    politeEnded = true;
  });
  const rude = connect(base, "127.0.0.1");
  rude.on("error", () => {});
  rude.resume();
  rude.write(Buffer.alloc(64, 0x7f));
  await new Promise((resolve) => rude.once("close", resolve));
  // ApiVersions v0, correlation id 7, no client id.
  polite.write(Buffer.from("0000000a0012000000000007ffff", "hex"));
  let response = Buffer.alloc(0);
  polite.on("data", (bytes: Buffer) => {
    response = Buffer.concat([response, bytes]);
  });
  await eventually("a response", async () => response.length >= 10);
  expect(response.readInt32BE(4)).toBe(7);
  expect(politeEnded).toBe(false);
  polite.destroy();
});
