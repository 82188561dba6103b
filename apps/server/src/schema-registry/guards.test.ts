/** Tests what the registry asks of its node, with a real listener and a substitute for the broker. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { Agent, get } from "node:https";
import { setImmediate as nextTurn } from "node:timers/promises";
import type { TLSSocket } from "node:tls";
import { nodeClock } from "@chronik/common";
import { STORES } from "@chronik/credentials/testing";
import { MemorySchemaLog } from "@chronik/schema-registry";
import { type ListenerSecurity, openListenerGuard } from "@chronik/security";
import { expect, it, onTestFinished, vi } from "vitest";
import { NodeRegistry, type NodeRegistryOptions } from "./node-registry.ts";
import { SUBJECTS_PER_CALL } from "./request-guards.ts";

const ALICE = { principal: "User:alice", host: "127.0.0.1" };
const SOON = { interval: 2 };

async function start(options: Partial<NodeRegistryOptions> = {}, security: ListenerSecurity | null = null) {
  const log = new MemorySchemaLog();
  const lines: string[] = [];
  const write = (message: string, fields?: object) => void lines.push(`${message} ${JSON.stringify(fields)}`);
  const broker = {
    allowsSubject: vi.fn((_client: unknown, _operation: unknown, _subject: string | null) => true),
    schemaLog: {
      read: (offset: number, done: (page: unknown) => void) => void log.read(offset).then(done),
      append: vi.fn((records, expected, done) => void log.append(records, expected).then(done)),
    },
  };
  const address = { host: "127.0.0.1", port: 0 };
  const registry = await NodeRegistry.plan({
    clusterId: "test",
    config: { address, isPortOptional: true, security, saslListener: null, allowsAnonymous: security === null },
    logger: { debug() {}, info: write, warn: write, error: write },
    broker: () => broker as never,
    guards: [],
    hasAcls: true,
    connectionsMax: 64,
    ...options,
  });
  onTestFinished(() => registry.close());
  await registry.listen();
  return { registry, broker, log, lines };
}

it("checks the ACLs of long lists in slices, between which other work runs", async () => {
  const { registry, broker, log } = await start();
  const subjects = Array.from({ length: 4 * SUBJECTS_PER_CALL }, (_, at) => `s${1000 + at}`);
  const records = subjects.map((subject) => ({
    key: Buffer.from(JSON.stringify({ keytype: "SCHEMA", subject, version: 1, magic: 1 })),
    value: Buffer.from(JSON.stringify({ subject, version: 1, id: 1, schema: '"int"', deleted: false })),
  }));
  await log.append(records, { logId: (await log.read(0)).logId, offset: 0 });
  let checks = 0;
  broker.allowsSubject = ((_client: unknown, _operation: unknown, subject: string) => {
    // Each slice uses up the time of a turn.
    if (checks++ % SUBJECTS_PER_CALL === 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3);
    return subject.endsWith("7");
  }) as never;
  const listings = Array.from({ length: 6 }, () => registry.request({ method: "GET", path: "/subjects" }, ALICE));
  let mostPerTurn = 0;
  for (let before = 0; checks < listings.length * subjects.length; before = checks) {
    await nextTurn();
    mostPerTurn = Math.max(mostPerTurn, checks - before);
  }
  expect(mostPerTurn).toBe(SUBJECTS_PER_CALL);
  const readable = subjects.filter((subject) => subject.endsWith("7"));
  for (const { body } of await Promise.all(listings)) expect(JSON.parse(body)).toEqual(readable);
});

it("logs changes from inside the process, even if the registry stops during the write", async () => {
  const { registry, broker, lines } = await start({ hasAcls: false });
  const setMode = (subject: string) =>
    registry.request({ method: "PUT", path: `//mode/${subject}`, body: '{"mode":"READONLY"}' }, "node");
  await setMode("a");
  broker.schemaLog.append.mockImplementation(() => void registry.close());
  await expect(setMode("b")).rejects.toThrow("stopped");
  await vi.waitFor(() => expect(lines).toHaveLength(2), SOON);
  expect(lines[0]).toMatch(/^admin change .*"schema registry PUT \/mode\/a","changed":"subject a: set mode=READONLY"/);
  expect(lines[1]).toMatch(/^admin change .*"outcome":"unknown","changed":"subject b: /);
});

it("does not let one client's repeated denials hide those of others", async () => {
  const { registry, broker, lines } = await start();
  broker.allowsSubject.mockReturnValue(false);
  for (const principal of [...Array(12).fill("User:alice"), "User:bob"]) {
    await registry.request({ method: "DELETE", path: "/subjects/a" }, { ...ALICE, principal });
  }
  const denials = ["alice", "bob"].map((user) => expect.stringMatching(`^permission denied .*${user}.*/subjects/a`));
  await vi.waitFor(() => expect(lines).toEqual(denials), SOON);
});

it.each(["TLSv1.2", "TLSv1.3"] as const)(
  "rejects a certificate that a Kafka listener revokes, on open connections and resumed %s sessions",
  async (maxVersion) => {
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
    onTestFinished(() => void vi.useRealTimers());
    const pemOf = (name: string) => readFileSync(`${STORES}${name}.pem`, "utf8");
    const withList = pemOf("truststore-revocations");
    const ca = withList.slice(0, withList.indexOf("-----BEGIN X509 CRL"));
    const trusting = (truststore: string): ListenerSecurity => ({
      protocol: "SSL",
      settings: new Map([
        ["ssl.client.auth", "required"],
        ["ssl.keystore.location", `${STORES}keystore.pem`],
        ["ssl.truststore.type", "PEM"],
        ["ssl.truststore.certificates", truststore],
      ]),
    });
    const logger = { debug() {}, info() {}, warn() {}, error() {} };
    const kafka = await openListenerGuard({ name: "SSL", security: trusting(ca) }, { clock: nodeClock, logger });
    const { registry, lines } = await start({ guards: [kafka] }, trusting(ca));
    const clientOf = (name: string, keepAlive: boolean) => {
      const agent = new Agent({
        ca,
        key: pemOf(name),
        cert: pemOf(name),
        servername: "localhost",
        maxVersion,
        keepAlive,
      });
      onTestFinished(() => agent.destroy());
      return async () => {
        const [response] = await once(get(`${registry.url}/subjects`, { agent }), "response");
        const socket: TLSSocket = response.socket;
        const result = { status: response.statusCode, isResumed: socket.isSessionReused(), socket };
        await once(response.resume(), "end");
        return result;
      };
    };
    const [open, resuming] = [clientOf("revoked", true), clientOf("revoked", false)];
    const { socket } = await open();
    await resuming();
    expect(await resuming()).toMatchObject({ status: 200, isResumed: true });

    await kafka.tls!.reload(trusting(withList).settings);
    vi.advanceTimersByTime(1000);
    await once(socket, "close");
    for (const client of [open, resuming, resuming]) {
      expect(await client()).toMatchObject({ status: 401, isResumed: false });
    }
    expect(await clientOf("keystore", false)()).toMatchObject({ status: 200 });
    expect(lines.join()).toContain("certificate was revoked");
  },
);
