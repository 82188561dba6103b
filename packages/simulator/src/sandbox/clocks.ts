/** Gives simulated processes the simulated time. */
import { performance } from "node:perf_hooks";
import { WALL_START_MS } from "../machine/sim-clock.ts";
import { intercept, replace } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import { currentProcess, type VirtualProcess } from "./virtual-process.ts";

export function installClocks(): void {
  for (const global of GLOBALS) {
    intercept(global.Date, "now", ({ process }) => wallMs(process));
    replace(global, "Date", {
      construct(target, args, newTarget) {
        const process = args.length === 0 ? currentProcess() : undefined;
        return Reflect.construct(target, process === undefined ? args : [wallMs(process)], newTarget);
      },
      apply: () => new global.Date().toString(),
    });
    global.Date.prototype.constructor = global.Date;
    intercept(global.process.hrtime, "bigint", ({ process }) => nanoseconds(process));
    intercept(global.process, "hrtime", ({ process, args: [[seconds, rest] = [0, 0]] }) => {
      const elapsed = nanoseconds(process) - BigInt(seconds) * 1_000_000_000n - BigInt(rest);
      return [Number(elapsed / 1_000_000_000n), Number(elapsed % 1_000_000_000n)];
    });
    intercept(global.process, "uptime", ({ process }) => process.uptimeMs / 1000);
  }
  intercept(performance, "now", ({ process }) => process.uptimeMs);
}

function wallMs({ nowMs }: VirtualProcess): number {
  return Math.floor(WALL_START_MS + nowMs);
}

function nanoseconds({ nowMs }: VirtualProcess): bigint {
  return BigInt(Math.floor(nowMs * 1e6));
}
