/** Captures the console output of simulated processes, because hundreds of runs would flood the test's output. */
import { format } from "node:util";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";

export function installOutput(): void {
  for (const { console } of GLOBALS) {
    for (const method of ["log", "info", "warn", "error", "debug"]) {
      intercept(console, method, ({ process, args }) => {
        if (!process.isDead) process.environment.onOutput(format(...args));
      });
    }
  }
}
