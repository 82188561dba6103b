/** @module-tag long */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { bundle } from "@chronik/testkit/readme-example";
import { expect, onTestFinished, test } from "vitest";

const NODES = [1, 2, 3];
const WITH_FOURTH = [...NODES, 4];
const POLL = { timeout: 30_000, interval: 100 };

test("the counter survives kill -9 of its leader and of all nodes, and counts a retry once", async () => {
  const group = await Group.create();
  onTestFinished(() => group.dispose());
  for (const node of NODES) group.start(node);
  for (const node of NODES) await group.expectIncrement(node, node);
  await group.expectIncrement(1, 3);
  for (const node of NODES) await group.expectValue(node, 3);
  expect(await group.request(1, "POST", "/increment")).toBe("400 pass client and sequence");

  const leader = group.leader();
  const [survivor, other] = NODES.filter((node) => node !== leader) as [number, number];
  await group.kill(leader);
  for (let sequence = 4; sequence <= 25; sequence++) await group.expectIncrement(survivor, sequence);
  await group.expectValue(other, 25);

  group.start(leader);
  await group.expectValue(leader, 25);
  await expect.poll(() => group.output(leader), POLL).toMatch(/restored a snapshot at value [12]\d/);

  await group.kill(survivor);
  await group.kill(other);
  expect(await group.request(leader, "GET", "/value")).toMatch(/^503 rejected/);

  await group.kill(leader);
  for (const node of NODES) group.start(node);
  await group.expectIncrement(leader, 25);
  for (const node of NODES) await group.expectValue(node, 25);
});

test("a fourth node becomes a member only through the leader, and then counts toward the majority", async () => {
  const group = await Group.create();
  onTestFinished(() => group.dispose());
  for (const node of NODES) group.start(node);
  await group.expectIncrement(1, 1);
  expect(await group.request(1, "POST", "/members?kind=addLearner&node=4")).toMatch(/^400 node 4 has no address/);

  // There is no snapshot yet, so the `voters` option still applies at this restart.
  for (const node of NODES) await group.kill(node);
  for (const node of WITH_FOURTH) group.start(node, WITH_FOURTH);
  for (const node of NODES) await group.expectMembers(node, "voters [1,2,3], learners []");
  await group.expectMembers(4, "voters [], learners []");
  await group.expectValue(1, 1);

  const follower = NODES.find((node) => node !== group.leader())!;
  expect(await group.request(follower, "POST", "/members?kind=addLearner&node=4")).toBe("503 rejected: notLeader");
  await group.changeMembers("addLearner", 4);
  await group.expectValue(4, 1);
  await group.expectMembers(4, "voters [1,2,3], learners [4]");
  await group.changeMembers("addVoter", 4);
  await group.expectMembers(4, "voters [1,2,3,4], learners []");

  await group.kill(4);
  group.start(4, WITH_FOURTH);
  await group.kill(1);
  await group.expectIncrement(4, 2);
  await group.kill(2);
  expect(await group.request(4, "GET", "/value")).toMatch(/^503 rejected/);
});

test("a node whose disk is lost is removed, and then replaced by a node with a new id", async () => {
  const group = await Group.create();
  onTestFinished(() => group.dispose());
  for (const node of NODES) group.start(node);
  for (let sequence = 1; sequence <= 24; sequence++) await group.expectIncrement(1, sequence);
  await group.kill(3);
  await group.expectValue(1, 24);
  await group.changeMembers("remove", 3);
  await group.expectMembers(1, "voters [1,2], learners []");
  // Removing a non-member is accepted too.
  await group.changeMembers("remove", 3);

  for (const node of [1, 2]) {
    await group.kill(node);
    group.start(node, WITH_FOURTH);
    await group.expectValue(node, 24);
  }
  group.start(4, WITH_FOURTH);
  await group.changeMembers("addLearner", 4);
  await group.expectValue(4, 24);
  await group.changeMembers("addVoter", 4);
  await group.expectMembers(4, "voters [1,2,4], learners []");

  await group.kill(1);
  await group.expectIncrement(4, 25);
});

/** The processes of the example, in a temporary directory. */
class Group {
  readonly #directory = mkdtempSync(join(tmpdir(), "chronik-counter-"));
  readonly #nodes = new Map<number, { child: ChildProcess; closed: Promise<unknown>; output: string }>();
  #basePort = 0;

  static async create(): Promise<Group> {
    const group = new Group();
    const source = fileURLToPath(new URL("../examples/replicated-counter/server.ts", import.meta.url));
    await bundle(source, join(group.#directory, "server.mjs"));
    group.#basePort = await findBasePort();
    return group;
  }

  start(id: number, nodes: readonly number[] = NODES): void {
    const child = spawn(process.execPath, ["server.mjs", `${id}`], {
      cwd: this.#directory,
      env: { ...process.env, BASE_PORT: `${this.#basePort}`, NODES: `${nodes}` },
      stdio: ["ignore", "pipe", "inherit"],
    });
    const node = { child, closed: once(child, "close"), output: "" };
    child.stdout.on("data", (chunk) => {
      node.output += chunk;
    });
    this.#nodes.set(id, node);
  }

  async kill(id: number): Promise<void> {
    const { child, closed } = this.#nodes.get(id)!;
    child.kill("SIGKILL");
    await closed;
  }

  output(id: number): string {
    return this.#nodes.get(id)!.output;
  }

  /** Returns the leader that node 1 reported last. */
  leader(): number {
    return Number([...this.output(1).matchAll(/node (\d) leads/g)].at(-1)![1]);
  }

  async request(id: number, method: string, path: string): Promise<string> {
    const response = await fetch(`http://127.0.0.1:${this.#basePort + id}${path}`, { method });
    return `${response.status} ${(await response.text()).trim()}`;
  }

  /** There is one client, so the value after an increment is its sequence number. */
  async expectIncrement(id: number, sequence: number): Promise<void> {
    expect(await this.#retry(id, "POST", `/increment?client=alice&sequence=${sequence}`)).toBe(`200 ${sequence}`);
  }

  async expectValue(id: number, value: number): Promise<void> {
    expect(await this.#retry(id, "GET", "/value")).toBe(`200 ${value}`);
  }

  async expectMembers(id: number, members: string): Promise<void> {
    await expect.poll(() => this.request(id, "GET", "/members"), POLL).toBe(`200 ${members}, committed`);
  }

  async changeMembers(kind: string, node: number): Promise<void> {
    const change = () => this.request(this.leader(), "POST", `/members?kind=${kind}&node=${node}`);
    await expect.poll(change, POLL).toBe("202 accepted");
  }

  async dispose(): Promise<void> {
    await Promise.all([...this.#nodes.keys()].map((id) => this.kill(id)));
    rmSync(this.#directory, { recursive: true });
  }

  /** Retries only while the node is unavailable, so that a stale value fails the test. */
  async #retry(id: number, method: string, path: string): Promise<string> {
    let reply = "";
    await expect.poll(async () => (reply = await this.request(id, method, path)), POLL).not.toMatch(/^50[34]/);
    return reply;
  }
}

/** Searches below the ephemeral range, in which an outgoing connection could take the port of a killed node. */
async function findBasePort(): Promise<number> {
  for (let base = 31_800; base < 31_900; base += 20) {
    const ports = WITH_FOURTH.flatMap((node) => [base + node, base + 10 + node]);
    if ((await Promise.all(ports.map(isFree))).every(Boolean)) return base;
  }
  throw new Error("no free ports between 31800 and 31899");
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
