import { setTimeout as sleep } from "node:timers/promises";
import { afterEach, describe, expect, it, vi } from "vitest";
import { WALL_START_MS } from "../machine/sim-clock.ts";
import { simulate } from "../service/simulate.ts";
import { assertRealTimers } from "./fake-timers.ts";
import { installSandbox } from "./install.ts";
import { runProcess } from "./testing/run-process.ts";

const NOW_MS = WALL_START_MS + 1500;

const dateMs = (date = new Date()) => date.getTime();

async function readLater<Result>(read: () => Result): Promise<Result | undefined> {
  return (await runProcess(() => sleep(1500).then(read))).result;
}

describe("clocks in a simulated process", () => {
  it("include Date and its subclasses", async () => {
    installSandbox();
    class Timestamp extends Date {}
    const result = await readLater(() => [Date.now(), dateMs(), +new Timestamp(), Date(), +new Date(7)]);
    expect(result).toEqual([NOW_MS, NOW_MS, NOW_MS, String(new Date(NOW_MS)), 7]);
    expect(await readLater(() => new Timestamp())).toBeInstanceOf(Timestamp);
  });

  it("include the monotonic clocks", async () => {
    const result = await readLater(() => [
      performance.now(),
      performance.timeOrigin,
      process.uptime(),
      process.hrtime([0, 600_000_000]),
      process.hrtime.bigint(),
    ]);
    expect(result).toEqual([1500, WALL_START_MS, 1.5, [0, 900_000_000], 1_500_000_000n]);
  });

  it("include Intl.DateTimeFormat", async () => {
    const format = new Intl.DateTimeFormat("en", { dateStyle: "full", timeStyle: "full" });
    const result = await readLater(() => [format.format(), format.formatToParts(), format.format(0)]);
    expect(result).toEqual([format.format(NOW_MS), format.formatToParts(NOW_MS), format.format(0)]);
  });

  it.runIf("Temporal" in globalThis)("include Temporal.Now", async () => {
    const { Now } = Reflect.get(globalThis, "Temporal");
    const result = await readLater(() => [Now.instant().epochMilliseconds, `${Now.plainDateTimeISO("UTC")}00Z`]);
    expect(result).toEqual([NOW_MS, new Date(NOW_MS).toISOString()]);
  });

  it("leave Date real and unchanged for other code", () => {
    installSandbox();
    const saved = Date;
    installSandbox();
    expect(Date).toBe(saved);
    expect(new Date().constructor).toBe(Date);
    expect(Math.abs(dateMs() - performance.timeOrigin - performance.now())).toBeLessThan(60_000);
    expect(Math.abs(Date.parse(Date()) - Date.now())).toBeLessThan(60_000);
  });
});

describe("fake timers", () => {
  afterEach(() => vi.useRealTimers());

  it.each([
    ["all", () => vi.useFakeTimers()],
    ["Date", () => vi.setSystemTime(0)],
    ["setInterval", () => vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] })],
    ["performance", () => vi.useFakeTimers({ toFake: ["performance"] })],
  ])("are rejected while they are installed (%s)", async (_name, install) => {
    install();
    const options = { topics: {}, processes: { idle: () => {} }, check: () => {} };
    await expect(simulate(options)).rejects.toThrow("simulate() cannot run while fake timers");
    vi.useRealTimers();
    assertRealTimers();
    expect(await readLater(() => [dateMs(), performance.now()])).toEqual([NOW_MS, 1500]);
  });

  it("work if the sandbox is installed while they are active", async () => {
    vi.useFakeTimers({ now: 0 });
    installSandbox();
    const callback = vi.fn();
    setTimeout(callback, 10);
    vi.advanceTimersByTime(10);
    expect([Date.now(), callback.mock.calls.length]).toEqual([10, 1]);
    vi.useRealTimers();
    expect(await readLater(() => dateMs())).toBe(NOW_MS);
    expect(new Date().constructor).toBe(Date);
  });
});
