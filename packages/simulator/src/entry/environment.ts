/** The `process.env` of one start, and the time zone that it selects. */
import { isMainThread } from "node:worker_threads";
import { mainGlobal, sharedState } from "../sandbox/realms.ts";
import { outside, ownerOfContext, type VirtualProcess } from "../sandbox/virtual-process.ts";

const UTC = /^(Etc\/)?(UTC|GMT)$/;

/** The time zone of the machine, which applies without `TZ`. */
let defaultZone: string | undefined;

export function createEnvironment(owner: VirtualProcess, initial: Readonly<Record<string, string>>): NodeJS.ProcessEnv {
  const variables: NodeJS.ProcessEnv = { ...initial };
  const real = outside(() => mainGlobal.process.env);
  const testZone = real.TZ;
  defaultZone ??= testZone ? undefined : outside(() => new Intl.DateTimeFormat().resolvedOptions().timeZone);
  const normalize = (zone: string | undefined): string | undefined => (zone ?? defaultZone)?.replace(UTC, "UTC");
  let isChanged = false;
  // Node.js has one time zone, so it is switched for each callback of a process that needs another one.
  const setZone = (zone: string | undefined): void => {
    if (!isChanged && normalize(zone) === normalize(testZone)) return;
    if (!isMainThread) {
      const advice = "A worker thread cannot change its time zone. Set TZ for the whole test, or run it in a process.";
      return void owner.escape(`has TZ=${zone}`, `${advice} In Vitest, that is \`pool: "forks"\`.`);
    }
    isChanged = zone !== testZone;
    if (zone === undefined) delete real.TZ;
    else real.TZ = zone;
  };
  owner.aroundCallbacks(() => {
    setZone(variables.TZ);
    return () => setZone(testZone);
  });
  const environment = new Proxy(variables, {
    set(target, key, value) {
      if (key === "TZ") setZone(`${value}`);
      return Reflect.set(target, key, `${value}`);
    },
  });
  sharedState("environments", forwardEnvironment).set(owner, environment);
  return environment;
}

/** Code that `Function` or `node:vm` compiles reaches the real `process`, whose `env` must not be that of the test. */
function forwardEnvironment(): WeakMap<VirtualProcess, NodeJS.ProcessEnv> {
  const byProcess = new WeakMap<VirtualProcess, NodeJS.ProcessEnv>();
  let real = mainGlobal.process.env;
  Object.defineProperty(mainGlobal.process, "env", {
    get: () => byProcess.get(ownerOfContext()!) ?? real,
    set(value) {
      if (byProcess.has(ownerOfContext()!)) byProcess.set(ownerOfContext()!, value);
      else real = value;
    },
  });
  return byProcess;
}

/** `process.loadEnvFile()`, which keeps the variables that are already set. */
export function loadEnvFile(variables: NodeJS.ProcessEnv, path: string | URL = ".env"): void {
  const text = mainGlobal.process.getBuiltinModule("node:fs").readFileSync(path, "utf8");
  const parsed = mainGlobal.process.getBuiltinModule("node:util").parseEnv(text);
  for (const [name, value] of Object.entries(parsed)) variables[name] ??= value;
}
