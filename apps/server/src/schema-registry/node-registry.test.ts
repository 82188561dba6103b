import { Worker } from "node:worker_threads";
import { expect, it, onTestFinished, vi } from "vitest";
import { holdPort } from "../adapters/held-port.ts";
import { silentLogger } from "../embedded/silent-logger.ts";
import { NodeRegistry, REGISTRY_PURPOSE } from "./node-registry.ts";
import { onWorker, type StartThread } from "./registry-thread.ts";

async function plan(port: number, isPortOptional: boolean, startThread?: StartThread): Promise<NodeRegistry> {
  const address = { host: "127.0.0.1", port };
  const registry = await NodeRegistry.plan({
    clusterId: "test",
    config: { address, isPortOptional, security: null, saslListener: null, allowsAnonymous: true },
    logger: silentLogger,
    broker: () => undefined,
    guards: [],
    hasAcls: false,
    connectionsMax: 8,
    ...(startThread && { startThread }),
  });
  onTestFinished(() => registry.close());
  return registry;
}

it("takes another port only if its port is optional", async () => {
  const taken = await holdPort({ host: "127.0.0.1", port: 0 }, REGISTRY_PURPOSE);
  onTestFinished(() => taken.release());
  await expect(plan(taken.port, false)).rejects.toThrow(`schema registry: port ${taken.port} is in use`);
  const registry = await plan(taken.port, true);
  await registry.listen();
  expect(new URL(registry.url!).port).not.toBe(String(taken.port));
});

it("restarts a failed thread on the same port", { tags: "long" }, async () => {
  const load = `import(${JSON.stringify(new URL("./registry-worker.ts", import.meta.url).href)})`;
  const workers: Worker[] = [];
  const registry = await plan(0, false, (...rest) => {
    workers.push(new Worker(load, { eval: true, execArgv: ["--conditions=source"] }));
    return onWorker(workers.at(-1)!, ...rest);
  });
  await registry.listen();
  await workers[0]!.terminate();
  await expect(registry.counts()).rejects.toThrow("the schema registry's thread failed");
  const url = `${registry.url}/schemas/types`;
  await vi.waitFor(async () => expect(await (await fetch(url)).text()).not.toBe(""), { timeout: 100_000 });
  expect(registry.restarts).toBe(1);
});
