/**
 * Watches the asynchronous resources that simulated processes create. Timers are adopted. Anything else would complete
 * in real time, so it fails the run. This catches what no replaced function does, such as native addons.
 */
import { AsyncResource, createHook } from "node:async_hooks";
import { adoptComputation } from "./thread-pool.ts";
import { adoptImmediate, adoptTimeout } from "./timers.ts";
import { currentProcess } from "./virtual-process.ts";

const hook = createHook({
  init(_id, type, _triggerId, resource) {
    if (type === "PROMISE" || type === "TickObject" || resource instanceof AsyncResource) return;
    const process = currentProcess();
    if (process === undefined) return;
    if (type === "Timeout") adoptTimeout(process, resource);
    else if (type === "Immediate") adoptImmediate(process, resource);
    else if (!adoptComputation(process, type, resource))
      process.escape(`started an operation that is not simulated (${type})`, "Replace it with a function.");
  },
});

let watchers = 0;

/** Watches while `body` runs. The hook slows promises down, so it is disabled otherwise. */
export async function watchingResources<Result>(body: () => Promise<Result>): Promise<Result> {
  if (watchers++ === 0) hook.enable();
  try {
    return await body();
  } finally {
    if (--watchers === 0) hook.disable();
  }
}
