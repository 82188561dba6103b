import { type Step, type Task, wait } from "./task.ts";

/** Like {@link wait}, but after the timeout it cancels the operation and returns `timeoutValue`. */
export function waitAtMost<Value>(timeoutMs: number, timeoutValue: Value, step: Step<Value>): Task<Value> {
  return wait((done, scope) => {
    const timer = scope.timers.set(timeoutMs, () => {
      cancelStep();
      done(timeoutValue);
    });
    const cancel = step((result) => {
      timer.cancel();
      done(result);
    }, scope);
    function cancelStep(): void {
      if (typeof cancel === "function") cancel();
    }
    return () => {
      timer.cancel();
      cancelStep();
    };
  });
}
