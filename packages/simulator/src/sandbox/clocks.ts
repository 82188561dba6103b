/** Gives simulated processes the simulated time. */
import os from "node:os";
import { performance } from "node:perf_hooks";
import { WALL_START_MS } from "../machine/sim-clock.ts";
import { hasFakeClocks } from "./fake-timers.ts";
import { type Call, intercept, ownersOf, replace } from "./intercept.ts";
import { GLOBALS, sharedState } from "./realms.ts";
import { currentProcess, type VirtualProcess } from "./virtual-process.ts";
import { countOperation } from "./watchdog.ts";

type Global = typeof globalThis;

/** The methods of `Temporal.Now`, each with the method that derives its result from a `ZonedDateTime`. */
const TEMPORAL_NOW = {
  instant: "toInstant",
  plainDateISO: "toPlainDate",
  plainDateTimeISO: "toPlainDateTime",
  plainTimeISO: "toPlainTime",
  zonedDateTimeISO: null,
};

/** How long the host has been up when a run starts, in seconds. */
const HOST_UPTIME_START = 3600;

const replacedDates = sharedState("dates", () => new WeakSet<object>());

export function installClocks(): void {
  for (const global of GLOBALS) {
    // A fake may share its prototype with the real class. `simulate()` installs again once the fake is gone.
    if (hasFakeClocks(global)) continue;
    installDate(global);
    installIntl(global);
    installTemporal(global);
    intercept(global.process.hrtime, "bigint", ({ process }) => nanoseconds(process));
    intercept(global.process, "hrtime", ({ process, args: [[seconds, rest] = [0, 0]] }) => {
      const elapsed = nanoseconds(process) - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
      return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
    });
    intercept(global.process, "uptime", ({ process }) => uptimeMs(process) / 1000);
  }
  intercept(os, "uptime", ({ process }) => HOST_UPTIME_START + read(process).nowMs / 1000);
  const prototype = Object.getPrototypeOf(performance);
  for (const owner of ownersOf(performance, "now")) intercept(owner, "now", ({ process }) => uptimeMs(process));
  interceptGetter(prototype, "timeOrigin", ({ process }) => WALL_START_MS + process.nowMs - process.uptimeMs);
}

function installDate(global: Global): void {
  intercept(global.Date, "now", ({ process }) => wallMs(process));
  // Only once, because libraries compare constructors with the `Date` that they saw when they were loaded.
  if (replacedDates.has(global.Date)) return;
  replace(global, "Date", {
    construct: (target, args, newTarget) => Reflect.construct(target, args.length > 0 ? args : nowArgs(), newTarget),
    apply: (target) => String(Reflect.construct(target, nowArgs())),
  });
  global.Date.prototype.constructor = global.Date;
  replacedDates.add(global.Date);
}

function installIntl(global: Global): void {
  const { prototype } = global.Intl.DateTimeFormat;
  intercept(prototype, "formatToParts", ({ process, args: [date = wallMs(process)], original }) => original(date));
  interceptGetter(prototype, "format", ({ original }) => {
    const format = original() as (date: unknown) => string;
    return (date: unknown = nowArgs()[0]) => format(date);
  });
}

function installTemporal(global: Global): void {
  const { Now, Instant } = Reflect.get(global, "Temporal") ?? {};
  // Missing in builds of Node.js that use the system's ICU, such as Homebrew's and conda-forge's.
  if (Now === undefined) return;
  for (const [name, convert] of Object.entries(TEMPORAL_NOW)) {
    intercept(Now, name, ({ process, args: [timeZone = Now.timeZoneId()] }) => {
      const now = Instant.fromEpochMilliseconds(wallMs(process)).toZonedDateTimeISO(timeZone);
      return convert === null ? now : now[convert]();
    });
  }
}

function interceptGetter(owner: object, key: string, handler: (call: Call) => unknown): void {
  const descriptor = Object.getOwnPropertyDescriptor(owner, key)!;
  intercept(descriptor, "get", handler);
  Object.defineProperty(owner, key, descriptor);
}

/** Returns the arguments for which a function that defaults to the real time uses the caller's time. */
function nowArgs(): number[] {
  const process = currentProcess();
  return process === undefined ? [] : [wallMs(process)];
}

export function wallMs(process: VirtualProcess): number {
  return Math.floor(WALL_START_MS + read(process).nowMs);
}

export function uptimeMs(process: VirtualProcess): number {
  return read(process).uptimeMs;
}

function nanoseconds(process: VirtualProcess): bigint {
  return BigInt(Math.floor(read(process).nowMs * 1e6));
}

/** Counts a clock read, and throws to end a busy wait, during which the clock would never advance. */
function read(process: VirtualProcess): VirtualProcess {
  const error = countOperation();
  if (error !== undefined) throw error;
  return process;
}
