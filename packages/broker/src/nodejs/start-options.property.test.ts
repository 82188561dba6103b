import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runs, SEED } from "@chronik/testkit/test-size";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { BrokerPorts } from "../ports.ts";
import { nodePorts } from "./node-ports.ts";
import { oneNodeOptions } from "./one-node-options.ts";
import { startBroker } from "./start-broker.ts";

let parent: string;
let dataDir: string;
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), "chronik-broker-"));
  dataDir = join(parent, "data");
});
afterEach(() => rmSync(parent, { recursive: true }));

const IDS = { clusterId: "c", directoryId: "d", incarnation: "1".repeat(32), dataDir: "/data" };
const authorizer = { allows: () => false, allowsAny: () => false };
const acls = { superUsers: new Set(), allowsEveryoneWithoutAcl: false };

async function expectRejected(init: object, message: string): Promise<void> {
  await expect(startBroker({ dataDir, ...init })).rejects.toThrow(message);
  expect(existsSync(dataDir)).toBe(false);
}

it.each([
  [{ dataDir: "" }, 'dataDir must be a non-empty string, but it is the string ""'],
  [{ port: Number.NaN }, "port must be an integer from 0 to 65535, but it is NaN"],
  [{ host: null }, "host must be a string"],
  [{ onFatal: true }, "onFatal must be a function"],
  [{ authorizer }, "authorizer has no effect in the top-level argument; move it to ports"],
  [{ acls }, "move it to options"],
  [{ option: { acls } }, "did you mean options?"],
  [{ ssl: true }, "ssl has no effect in the top-level argument; to authenticate clients"],
  [{ options: { authorizer } }, "authorizer has no effect in options; move it to ports"],
  [{ options: { port: 9092 } }, "move it to the top-level argument"],
  [{ options: { acl: acls } }, "did you mean acls?"],
  [{ options: { "super.users": "User:admin" } }, "Kafka's configuration names do not apply here"],
  [{ options: new Map() }, "options must be an object, but it is a Map"],
  [{ options: { nodeId: "1" } }, 'but it is the string "1"; convert it with Number()'],
  [{ options: { acls: { ...acls, superUsers: ["User:a"] } } }, "options.acls.superUsers must be a Set"],
  [{ options: { acls: { ...acls, allowsEveryoneWithoutAcl: "false" } } }, "must be true or false"],
  [{ options: { topicDefaults: { retentionMS: 1 } } }, "did you mean retentionMs?"],
  [{ options: { delegationTokens: { secretKey: 1234 } } }, "must be a non-empty string, but its type is number"],
  [{ options: { foundingUsers: [] } }, "foundingUsers is not an option; rename it to bootstrapUsers"],
  [{ options: { dataFolder: "/data" } }, "dataFolder is not an option; rename it to dataDir"],
  [{ options: { alcs: acls } }, "did you mean acls?"],
  [{ options: { superUsers: acls.superUsers } }, "superUsers has no effect in options; move it to options.acls"],
  [{ security: { sasl: {} } }, "sasl has no effect in security of the top-level argument"],
  [{ options: { security: { acls } } }, "acls has no effect in security of options"],
  [{ options: { voters: [2] } }, "options.voters is [2], but startBroker runs node 1 alone"],
  [{ options: { voters: [1, 2] } }, "options.voters is [1,2]"],
  [{ options: { bootstrapPolicy: "never" } }, 'options.bootstrapPolicy is "never"'],
  [{ options: { electionTimeoutMs: 399 } }, "options.electionTimeoutMs must be a finite number of at least 400"],
  [{ ports: { authoriser: authorizer } }, "did you mean authorizer?"],
  [{ ports: { authorizer: { ...authorizer, allows: async () => false } } }, "allows is an async function"],
  [{ ports: { logger: console.log } }, "ports.logger must be an object with the method debug"],
])("startBroker rejects case %# before it creates the directory", expectRejected);

/** Returns the path of every number and boolean in the options. */
function leavesOf(value: unknown): string[][] {
  if (typeof value === "number" || typeof value === "boolean") return [[]];
  if (value?.constructor !== Object) return [];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner).map((path) => [key, ...path]));
}

const leaf = fc.constantFrom(...leavesOf(oneNodeOptions(IDS)));
const nest = (path: readonly string[], value: unknown) => path.reduceRight((inner, key) => ({ [key]: inner }), value);

it("startBroker names any option that has the wrong type", async () => {
  const wrong = fc.constantFrom<unknown[]>("1", "false", Number.NaN, 1n, [1], Promise.resolve(1), () => 1);
  await fc.assert(
    fc.asyncProperty(leaf, fc.record({ value: wrong }), (path, { value }) =>
      expectRejected({ options: nest(path, value) }, `options.${path.join(".")} must be`),
    ),
    { seed: SEED, numRuns: runs(600) },
  );
});

it("oneNodeOptions completes partial groups, and treats undefined as the default", () => {
  const { diskFreeWarningPercent: _, ...standard } = oneNodeOptions(IDS);
  fc.assert(
    fc.property(leaf, (path) => {
      expect(oneNodeOptions({ ...IDS, ...(nest(path, undefined) as object) })).toMatchObject(standard);
    }),
    { seed: SEED, numRuns: runs(300) },
  );
});

it("an explicit undefined turns off only what is optional", () => {
  const ports = nodePorts({ logger: undefined, hashing: undefined } as never);
  expect([ports.logger, ports.hashing]).toEqual([nodePorts().logger, undefined]);
  expect(oneNodeOptions({ ...IDS, scrubber: undefined } as never).scrubber).toBeUndefined();
});

it("startBroker accepts a port as digits, partial groups and unrelated properties", async () => {
  const init = { dataDir, port: "0", options: { topicDefaults: { retentionMs: 1000 } }, description: "a test" };
  const broker = await startBroker(init as never);
  expect(broker.node.status()).toMatchObject({ nodeId: 1 });
  await broker.stop();
});

it("startBroker accepts null for what is optional, and unrelated names that are close to known ones", async () => {
  const nulls = { scrubber: null, acls: null, topicDefaults: { compression: null }, logCleaner: null };
  const options = { ...nulls, rack: "a", track: 1, node: 1, acks: 1, electionTimeoutMs: 400, electionTimeout: 1 };
  const ports = { onEvent: null, authorizer: null, subjects: null, clientTime: null };
  const broker = await startBroker({ dataDir, port: null, root: "/", security: { level: 1 }, options, ports } as never);
  expect(broker.node.allowsSubject(...([] as unknown as Parameters<typeof broker.node.allowsSubject>))).toBe(true);
  await broker.stop();
  await (await startBroker({ dataDir, options: { bootstrapPolicy: "never" } })).stop();
});

/** Returns ports that track their pending timers and open files, and that can fail the nth asynchronous sync. */
function trackedPorts(failingSync = Number.POSITIVE_INFINITY) {
  const { timers, disk } = nodePorts();
  const open = new Set<unknown>();
  let syncs = 0;
  const set: BrokerPorts["timers"]["set"] = (delayMs, callback) => {
    const mark = new Error(`a timer of ${delayMs} ms`);
    open.add(mark);
    const timer = timers.set(delayMs, () => {
      open.delete(mark);
      callback();
    });
    return {
      cancel() {
        open.delete(mark);
        timer.cancel();
      },
    };
  };
  const openFile: BrokerPorts["disk"]["open"] = (path, ...rest) => {
    const file = disk.open(path, ...rest);
    const mark = new Error(path);
    open.add(mark);
    const [close, datasync] = [file.close.bind(file), file.datasync.bind(file)];
    file.close = () => {
      open.delete(mark);
      close();
    };
    if (!path.includes("raft")) return file;
    file.datasync = (done) => datasync((error) => done(++syncs === failingSync ? new Error("disk failure") : error));
    return Object.assign(file, { writeDurably: undefined });
  };
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  return {
    open,
    ports: { logger, timers: { ...timers, set }, disk: Object.assign(Object.create(disk), { open: openFile }) },
  };
}

it.each([1, 2])(
  "startBroker leaves no timer or file open if sync %i of the metadata log fails",
  async (failingSync) => {
    const { open, ports } = trackedPorts(failingSync);
    await expect(startBroker({ dataDir, ports })).rejects.toThrow("disk failure");
    await expect.poll(() => [...open], { timeout: 10_000 }).toEqual([]);
    await (await startBroker({ dataDir })).stop();
  },
);

it("startBroker leaves no timer or file open if a component cannot be built", async () => {
  const { open, ports } = trackedPorts();
  const setDirectoryStarts = () => {
    throw new Error("from the network");
  };
  const network = { ...nodePorts().network, setDirectoryStarts };
  await expect(startBroker({ dataDir, ports: { ...ports, network } })).rejects.toThrow("from the network");
  await expect.poll(() => [...open], { timeout: 10_000 }).toEqual([]);
});
