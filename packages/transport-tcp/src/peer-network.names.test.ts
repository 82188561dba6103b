import dns from "node:dns";
import { afterEach, expect, test, vi } from "vitest";
import { eventually, turns } from "../test/eventually.ts";
import { FakeTimers } from "../test/fake-timers.ts";
import { closeAll, nodeOf } from "../test/fixtures.ts";
import { lookUpOnce } from "./node-sockets.ts";

type LookupCallback = (error: Error | null, found: { address: string; family: number }[]) => void;

afterEach(async () => {
  await closeAll();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test("with slow DNS, the name is resolved once and the connection timeout starts afterwards", async () => {
  const asked: LookupCallback[] = [];
  const timers = new FakeTimers();
  const [a, b] = [await nodeOf({ nodeId: 1, timers }), await nodeOf({ nodeId: 2 })];
  vi.spyOn(dns, "lookup").mockImplementation(((_host: string, _options: object, respond: LookupCallback) => {
    asked.push(respond);
  }) as unknown as typeof dns.lookup);
  b.onPeerRequest = (request, respond) => respond(request);
  b.network.setPeers(new Map([[1, a.address]]));
  const address = { host: "two.test", port: b.port };
  a.network.setPeers(new Map([[2, address]]));
  a.network.start();
  const responses: unknown[] = [];
  a.network.ask(address, Uint8Array.of(7), (response) => responses.push(response));
  await turns();
  timers.advance(6000);
  await turns();
  expect(asked).toHaveLength(1);
  expect(a.logged(/its host name is not resolved yet/).map(({ level }) => level)).toEqual(["warn", "warn"]);

  asked[0]!(null, [{ address: "127.0.0.1", family: 4 }]);
  await eventually(() => a.canReach(2) && responses.length === 1);
  expect(responses).toEqual([Uint8Array.of(7)]);
});

test("a lookup that does not return, as when all threads wait for a disk, falls back on the previous result", () => {
  vi.useFakeTimers();
  const asked: LookupCallback[] = [];
  vi.spyOn(dns, "lookup").mockImplementation(((_host: string, _options: object, respond: LookupCallback) => {
    asked.push(respond);
  }) as unknown as typeof dns.lookup);
  const found: unknown[] = [];
  const lookUp = () => lookUpOnce("stuck.test", { all: true }, (_, addresses) => found.push(addresses));
  const [before, after] = [[{ address: "127.0.0.1", family: 4 }], [{ address: "127.0.0.2", family: 4 }]];
  lookUp();
  asked[0]!(null, before);
  lookUp();
  vi.advanceTimersByTime(1000);
  expect(found).toEqual([before, before]);
  lookUp();
  asked[1]!(null, after);
  vi.advanceTimersByTime(1000);
  expect(found).toEqual([before, before, after]);
});

test("a name is resolved again after a failure, and while frequent requests keep a connection busy", async () => {
  const timers = new FakeTimers();
  const sender = await nodeOf({ nodeId: 1, timers, limits: { pingIntervalMs: 10, pingTimeoutMs: 100_000 } });
  const other = await nodeOf({ nodeId: 2 });
  other.onPeerRequest = (request, respond) => respond(request);
  let found: string | null = null;
  const lookup = vi.spyOn(dns, "lookup").mockImplementation(((_host: string, _: object, respond: LookupCallback) => {
    const error = found === null ? Object.assign(new Error("not found"), { code: "ENOTFOUND" }) : null;
    process.nextTick(respond, error, found === null ? [] : [{ address: found, family: 4 }]);
  }) as unknown as typeof dns.lookup);
  const address = { host: "moved.test", port: other.port };
  const ask = () => new Promise((done) => sender.network.ask(address, Uint8Array.of(7), done, { moreFollow: true }));
  expect(String(await ask())).toContain("ENOTFOUND");

  found = "127.0.0.1";
  for (let tick = 0; tick < 100; tick++) {
    expect(await ask()).toEqual(Uint8Array.of(7));
    timers.advance(10);
  }
  // The failure, the first connection, and the one that has replaced it although it was never idle.
  expect(lookup).toHaveBeenCalledTimes(3);
});

test("a brief outage of a peer is not logged as a fault, but a lasting one is", async () => {
  const timers = new FakeTimers();
  const [a, b] = [await nodeOf({ nodeId: 1, timers }), await nodeOf({ nodeId: 2 })];
  const { address } = b;
  await b.network.close();
  a.network.setPeers(new Map([[2, address]]));
  a.network.start();
  const levels = () => a.logged(/^cannot reach node 2 at .* \(ECONNREFUSED\)$/).map(({ level }) => level);
  await eventually(() => levels().length === 2);
  expect(levels()).toEqual(["info", "info"]);
  for (let step = 0; step < 50; step++) {
    timers.advance(100);
    await eventually(() => a.network.status()[0]!.channels.raft.outgoing === "waiting");
  }
  expect(levels()).toEqual(["info", "info", "warn", "warn"]);
});
