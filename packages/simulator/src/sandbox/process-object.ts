/** Makes the `process` object act on the simulated process that calls it. */

import { replace } from "./intercept.ts";
import { mainGlobal } from "./realms.ts";
import { execution } from "./virtual-process.ts";

const ERROR_EVENTS: ReadonlySet<unknown> = new Set(["uncaughtException", "unhandledRejection"]);
const RELATED_EVENTS: ReadonlySet<unknown> = new Set(["uncaughtExceptionMonitor", "rejectionHandled"]);

export function installProcessObject(): void {
  // Test runners listen for these events and would fail the test, so the events must not reach any listener.
  replace(mainGlobal.process, "emit", {
    apply(target, self, args) {
      const process = execution.running && (execution.storage.getStore() ?? execution.running);
      if (process === undefined || !(ERROR_EVENTS.has(args[0]) || RELATED_EVENTS.has(args[0]))) {
        return Reflect.apply(target, self, args);
      }
      if (ERROR_EVENTS.has(args[0])) process.exit({ kind: "threw", error: args[1] });
      return true;
    },
  });
}
