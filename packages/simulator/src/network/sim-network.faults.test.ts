import type { StreamProbe as Probe } from "@chronik/transport-tcp/testing";
import { describe, expect, test } from "vitest";
import { isPrefix, NetworkRig, sequence } from "./testing/network-rig.ts";

const SENT = sequence(50_000);
const SEEDS = Array.from({ length: 60 }, (_, at) => at + 1);

describe("a reset", () => {
  test("delivers a random prefix of the in-flight bytes and notifies both sides", () => {
    const arrived: number[] = [];
    for (const seed of SEEDS) {
      const rig = new NetworkRig(seed);
      const { here, there } = rig.pair();
      const written = here.write([SENT]);
      there.write([SENT]);
      rig.until(() => written.count === 1);
      expect(rig.network.reset("server", "client")).toBe(1);
      // A side that has not seen the reset keeps writing, and none of that may arrive after a gap.
      here.write([sequence(1000, 5)]);
      rig.until(() => here.isClosed && there.isClosed);
      expect([here.error?.code, there.error?.code]).toEqual(["ECONNRESET", "ECONNRESET"]);
      expect(isPrefix(there.bytes, SENT) && isPrefix(here.bytes, SENT)).toBe(true);
      expect(rig.calls.violations).toEqual([]);
      arrived.push(there.byteCount);
    }
    expect(Math.min(...arrived)).toBeLessThan(5000);
    expect(Math.max(...arrived)).toBeGreaterThan(45_000);
    expect(new Set(arrived).size).toBeGreaterThan(50);
  });

  test("is seen at different times", () => {
    const rig = new NetworkRig(3);
    const { here, there } = rig.pair();
    rig.network.reset("client", "server", { skewMsMax: 10_000 });
    rig.until(() => here.isClosed || there.isClosed, 20_000);
    const firstMs = rig.queue.nowMs;
    rig.until(() => here.isClosed && there.isClosed, 20_000);
    expect(rig.queue.nowMs - firstMs).toBeGreaterThan(100);
  });

  test.each(["dialler", "acceptor"] as const)(
    "may notify only the %s, and the other side finds out when it writes",
    (side) => {
      for (const seed of SEEDS) {
        const rig = new NetworkRig(seed);
        const { here, there } = rig.pair();
        const [notified, other] = side === "dialler" ? [here, there] : [there, here];
        here.write([SENT]);
        there.write([SENT]);
        rig.network.reset("client", "server", { sides: side, skewMsMax: 5 });
        here.write([sequence(100)]);
        there.write([sequence(100)]);
        rig.until(() => notified.isClosed);
        rig.runFor(5000);
        if (!other.isClosed) other.write([sequence(1)]);
        rig.until(() => other.isClosed);
        expect([notified.error?.code, other.error?.code]).toEqual(["ECONNRESET", "ECONNRESET"]);
        expect(isPrefix(there.bytes, SENT) && isPrefix(here.bytes, SENT)).toBe(true);
        expect(rig.calls.violations).toEqual([]);
      }
    },
  );

  test("is detected by the other side even if its buffers were full or it writes much later", () => {
    for (const seed of SEEDS.slice(0, 20)) {
      const rig = new NetworkRig(seed, { bufferBytes: seed % 2 === 0 ? 1000 : 1 });
      const [full, quiet] = [rig.pair(), rig.pair()];
      full.there.pause();
      full.here.write([sequence(2000)]);
      rig.runFor(100);
      rig.network.reset("client", "server", { sides: "acceptor" });
      full.there.resume();
      rig.until(() => quiet.there.isClosed && full.here.isClosed);
      rig.runFor(5000);
      expect([quiet.there.error?.code, full.here.error?.code]).toEqual(["ECONNRESET", "ECONNRESET"]);
      expect(quiet.here.isClosed).toBe(false);
      quiet.here.write([sequence(1)]);
      rig.until(() => quiet.here.isClosed);
      expect(quiet.here.error?.code).toBe("ECONNRESET");
      expect(rig.calls.violations).toEqual([]);
    }
  });

  test("breaks only the connections between the two hosts", () => {
    const rig = new NetworkRig(4);
    const { here } = rig.pair();
    expect(rig.network.reset("client", "elsewhere")).toBe(0);
    rig.runFor(100);
    expect(here.isClosed).toBe(false);
  });

  test("is delayed while the link is blocked", () => {
    const rig = new NetworkRig(5);
    const { here, there } = rig.pair();
    const open = rig.network.block([["client", "server"]]);
    rig.network.reset("client", "server");
    rig.runFor(10_000);
    expect([here.isClosed, there.isClosed]).toEqual([true, false]);
    open();
    rig.until(() => there.isClosed);
  });
});

describe("a severed connection", () => {
  test("delivers nothing and notifies neither side", () => {
    const rig = new NetworkRig(6);
    const { here, there } = rig.pair();
    here.write([sequence(100)]);
    expect(rig.network.sever("client", "server")).toBe(1);
    there.write([sequence(100)]);
    rig.runFor(600_000);
    expect([here.byteCount, there.byteCount, here.isClosed, there.isClosed]).toEqual([0, 0, false, false]);
    here.destroy();
    rig.until(() => here.isClosed);
    rig.runFor(600_000);
    expect(there.isEnded || there.isClosed).toBe(false);
    const again = rig.pair();
    again.here.write([sequence(5)]);
    rig.until(() => again.there.byteCount === 5);
  });
});

describe("a killed process", () => {
  test("sends a FIN or reset after some of its bytes, and receives nothing more", () => {
    const outcomes = new Set<string>();
    for (const seed of SEEDS) {
      const rig = new NetworkRig(seed);
      const { here, there } = rig.pair();
      there.write([SENT]);
      if (seed % 2 === 0) rig.runFor(0.1);
      here.write([SENT]);
      const received = there.byteCount;
      rig.server.end("killed");
      rig.until(() => here.isEnded || here.isClosed);
      expect(isPrefix(here.bytes, SENT)).toBe(true);
      outcomes.add(`${here.isEnded ? "end" : here.error?.code} after ${here.byteCount === 0 ? "nothing" : "bytes"}`);
      rig.runFor(1000);
      expect([there.byteCount, there.isClosed]).toEqual([received, false]);
      expect(rig.calls.violations).toEqual([]);
    }
    expect([...outcomes].sort()).toEqual([
      "ECONNRESET after bytes",
      "ECONNRESET after nothing",
      "end after bytes",
      "end after nothing",
    ]);
  });

  test("does not send a second FIN", () => {
    for (const seed of SEEDS) {
      const rig = new NetworkRig(seed);
      const { here, there } = rig.pair();
      there.end();
      rig.until(() => here.isEnded);
      rig.server.end("killed");
      rig.runFor(1000);
      expect(rig.calls.violations).toEqual([]);
    }
  });

  test("resets a peer that keeps writing to it", () => {
    const rig = new NetworkRig(7);
    const { here } = rig.pair();
    rig.server.end("killed");
    rig.until(() => here.isEnded || here.isClosed);
    if (!here.isClosed) here.write([sequence(10)]);
    rig.until(() => here.isClosed);
    expect(here.error?.code).toBe("ECONNRESET");
  });

  test("immediately frees its ports for the next incarnation, which does not inherit its connections", () => {
    const rig = new NetworkRig(8);
    const { here } = rig.pair();
    rig.server.end("exited");
    const refused = rig.dial();
    rig.until(() => refused.isClosed);
    expect(refused.error?.code).toBe("ECONNREFUSED");
    rig.restartServer();
    const { there } = rig.pair();
    here.write([sequence(10)]);
    rig.runFor(1000);
    expect(there.byteCount).toBe(0);
  });

  test("must exit before another process starts on its host", () => {
    const rig = new NetworkRig(9);
    expect(() => rig.restartServer()).toThrow("a process is already running on server");
  });

  test("can no longer use its sockets", () => {
    const rig = new NetworkRig(10);
    const { there } = rig.pair();
    const { sockets } = rig.server;
    rig.server.end("killed");
    const written = there.write([sequence(10)]);
    there.end();
    there.destroy();
    sockets.connect({ host: "client", port: 1 });
    rig.listen();
    rig.runFor(1000);
    expect(written.count).toBe(0);
    expect(sockets.openCount).toBe(0);
    const refused = rig.dial();
    rig.until(() => refused.isClosed);
    expect(refused.error?.code).toBe("ECONNREFUSED");
  });
});

describe("a host without power", () => {
  test("notifies no peer and does not respond", () => {
    for (const seed of SEEDS.slice(0, 20)) {
      const rig = new NetworkRig(seed);
      const { here, there } = rig.pair();
      there.write([SENT]);
      there.end();
      if (seed % 2 === 0) rig.runFor(0.1);
      rig.server.end("powerCut");
      here.write([sequence(10)]);
      const dialled = rig.dial();
      rig.runFor(100_000);
      expect([here.isClosed, here.isEnded, dialled.isConnected, dialled.isClosed]).toEqual([
        false,
        false,
        false,
        false,
      ]);
      expect(isPrefix(here.bytes, SENT)).toBe(true);
      rig.until(() => dialled.isClosed);
      expect(dialled.error?.code).toBe("ETIMEDOUT");
    }
  });

  test("forgets all connections when it is back on, and resets peers that write", () => {
    const rig = new NetworkRig(11);
    const [speaks, ends, spoke, silent] = Array.from({ length: 4 }, () => rig.pair().here) as [
      Probe,
      Probe,
      Probe,
      Probe,
    ];
    rig.server.end("powerCut");
    spoke.write([sequence(10)]);
    rig.runFor(5000);
    rig.restartServer(false);
    rig.until(() => spoke.isClosed, 2000);
    expect(spoke.error?.code).toBe("ECONNRESET");
    rig.runFor(10_000);
    expect([speaks, ends, silent].map(({ isClosed }) => isClosed)).toEqual([false, false, false]);
    speaks.write([sequence(10)]);
    ends.end();
    rig.until(() => speaks.isClosed && ends.isClosed);
    expect([speaks.error?.code, ends.error?.code]).toEqual(["ECONNRESET", "ECONNRESET"]);
    const refused = rig.dial();
    rig.until(() => refused.isClosed);
    expect(refused.error?.code).toBe("ECONNREFUSED");
    rig.listen();
    rig.pair();
    expect(silent.isClosed).toBe(false);
  });

  test("also forgets the connections of a suspended process with unread bytes", () => {
    const rig = new NetworkRig(12);
    const { here, there } = rig.pair();
    rig.server.pause();
    here.write([sequence(10)]);
    rig.runFor(100);
    expect(rig.server.parkedCount).toBe(1);
    rig.server.end("powerCut");
    rig.runFor(100);
    rig.restartServer();
    here.write([sequence(10)]);
    rig.until(() => here.isClosed);
    expect([here.error?.code, there.byteCount]).toEqual(["ECONNRESET", 0]);
  });
});

describe("a destroyed stream", () => {
  test("sends a reset if it has unread bytes, and a FIN otherwise", () => {
    const rig = new NetworkRig(20);
    const [unread, read] = [rig.pair(), rig.pair()];
    unread.there.pause();
    unread.here.write([sequence(10)]);
    read.here.write([sequence(10)]);
    rig.runFor(100);
    unread.there.destroy();
    read.there.destroy();
    rig.runFor(100);
    expect([unread.here.isEnded, unread.here.error?.code]).toEqual([false, "ECONNRESET"]);
    expect([read.here.isEnded, read.here.error]).toEqual([true, null]);
  });

  test("does not reset a peer that has closed in the meantime", () => {
    const rig = new NetworkRig(22);
    const { here, there } = rig.pair();
    rig.network.link("client", "server").impose({ latencyMs: 50 });
    here.destroy();
    there.end();
    rig.until(() => there.isClosed);
    expect([there.isEnded, there.error]).toEqual([true, null]);
  });

  test("receives none of the bytes that arrived while its process was suspended", () => {
    const rig = new NetworkRig(23);
    const { here, there } = rig.pair();
    rig.server.pause();
    rig.server.run(() => there.destroy());
    here.end();
    rig.runFor(1000);
    rig.server.resume();
    rig.until(() => there.isClosed);
    expect(rig.calls.violations).toEqual([]);
  });

  test("rejects in-flight bytes, even if it was not reading", () => {
    const rig = new NetworkRig(21, { latencyMs: 10 });
    const { here, there } = rig.pair();
    there.pause();
    here.write([sequence(10)]);
    rig.runFor(5);
    there.destroy();
    rig.runFor(100);
    expect(here.error?.code).toBe("ECONNRESET");
  });
});

describe("a suspended process", () => {
  test("buffers what fits and resumes where it stopped", () => {
    const rig = new NetworkRig(13, { bufferBytes: 10_000 });
    const { here, there } = rig.pair();
    rig.server.pause();
    const written = Array.from({ length: 5 }, (_, at) => here.write([sequence(4000, at * 4000)]));
    const late = rig.dial();
    late.write([sequence(3)]);
    rig.runFor(60_000);
    expect(written.map(({ count }) => count)).toEqual([1, 1, 0, 0, 0]);
    expect([late.isConnected, rig.accepted.length, there.byteCount]).toEqual([true, 1, 0]);
    rig.server.resume();
    rig.until(() => there.byteCount === 20_000 && rig.accepted[1]?.byteCount === 3);
    expect(there.bytes).toEqual(sequence(20_000));
    expect(rig.calls.violations).toEqual([]);
  });

  test("sees a reset after the bytes that preceded it", () => {
    const rig = new NetworkRig(14);
    const { here, there } = rig.pair();
    here.write([sequence(100)]);
    rig.runFor(100);
    rig.server.pause();
    here.write([sequence(50, 100)]);
    rig.runFor(100);
    here.destroy();
    rig.runFor(5000);
    rig.server.resume();
    rig.until(() => there.isEnded || there.error !== null);
    expect(there.bytes).toEqual(sequence(150));
  });
});

test("connecting, writing and ending each count as a side effect", () => {
  const rig = new NetworkRig(15);
  const before = rig.client.effects;
  const { here } = rig.pair();
  here.write([sequence(1), sequence(2)]);
  here.write([sequence(1)]);
  here.end();
  here.end();
  here.write([sequence(1)]);
  here.destroy();
  expect(rig.client.effects - before).toBe(4);
});
