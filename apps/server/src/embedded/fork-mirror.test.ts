/** @module-tag long */
import { cpSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describeMirror, promoteMirror, startMirror } from "@chronik/kafka-protocol/internal";
import { expect, test, vi } from "vitest";
import { askController } from "../../test/embedded-client.ts";
import { startCluster, startNode } from "./start.ts";
import type { RunningKafka } from "./types.ts";

const WAIT = { timeout: 30_000, interval: 100 };

/** Starts a source, and returns the settings of a node that may mirror it. */
async function prepare() {
  const stack = new AsyncDisposableStack();
  const { path } = stack.use(mkdtempDisposableSync(join(tmpdir(), "fork-mirror-")));
  const source = stack.use(await startNode({ memory: true, topics: [{ name: "orders", records: ["copied"] }] }));
  writeFileSync(join(path, "client.properties"), "client.id=standby\n");
  const configs = {
    "chronik.mirror.bootstrap.servers": source.bootstrapServers,
    "chronik.mirror.command.config": join(path, "client.properties"),
  };
  return Object.assign(stack, { path, source, configs });
}

async function mirror(kafka: RunningKafka): Promise<void> {
  expect(await askController(kafka, startMirror, { dryRun: false })).toMatchObject({ isStarted: true });
  await vi.waitFor(async () => expect(await kafka.records("orders")).toHaveLength(1), WAIT);
}

/** Call this once the original has stopped, so that any request at the source is from the clone. */
async function expectDetached(clone: RunningKafka, source: RunningKafka): Promise<void> {
  await source.produce("orders", ["later"]);
  await vi.waitFor(async () => {
    const { topics } = await askController(clone, describeMirror, {});
    expect(topics).toMatchObject([{ state: "failing", reason: expect.stringContaining("has no source") }]);
  }, WAIT);
  const requestCount = source.requests().length;
  await expect(clone.produce("orders", ["own"])).rejects.toThrow("read-only mirror");
  const promoted = await askController(clone, promoteMirror, { force: true, dryRun: false });
  expect(promoted).toMatchObject({ errorCode: 0, topics: [{ name: "orders" }] });
  await vi.waitFor(() => clone.produce("orders", ["own"]), WAIT);
  expect((await clone.records("orders")).map(({ value }) => value)).toEqual(["copied", "own"]);
  expect(source.requests()).toHaveLength(requestCount);
}

test("the fork of a cluster that mirrors has no source, and can be promoted with force", async () => {
  await using setup = await prepare();
  await using original = await startCluster({ memory: true, configs: setup.configs });
  await mirror(original);
  await using fork = await original.fork();
  await original.close();
  await expectDetached(fork, setup.source);
});

test("a node on a copy of the data directory has no source, unless it is configured again", async () => {
  await using setup = await prepare();
  const [dataDir, copy] = [join(setup.path, "original"), join(setup.path, "copy")];
  await using original = await startNode({ dataDir, configs: setup.configs });
  await mirror(original);
  await original.close();
  cpSync(dataDir, copy, { recursive: true });
  await using clone = await startNode({ dataDir: copy });
  await expectDetached(clone, setup.source);

  await using configured = await startNode({ dataDir, configs: setup.configs });
  expect(await configured.untilRecords("orders", 2)).toMatchObject([{ value: "copied" }, { value: "later" }]);
});
