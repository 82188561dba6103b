/** @module-tag long */

import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

const TOPIC = "latest";
const KEYS = 20;
const VERSIONS = 60;
const VALUE_BYTES = 5_000;
/** Several segments of 1 MiB. */
const WRITTEN_BYTES = KEYS * VERSIONS * VALUE_BYTES;

let cwd: string;
let chronik: ChronikProcess | null = null;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-compaction-"));
});
afterEach(async () => {
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  rmSync(cwd, { recursive: true });
});

/** Returns the size of the topic's segments. The cleaner may delete one between the listing and the stat. */
function storedBytes(): number {
  const directory = join(cwd, "data", `${TOPIC}-0`);
  const segments = readdirSync(directory).filter((name) => name.endsWith(".log"));
  const sizes = segments.map((name) => statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0);
  return sizes.reduce((sum, size) => sum + size, 0);
}

async function start(base: number): Promise<void> {
  const overrides = {
    "log.dirs": join(cwd, "data"),
    "log.segment.bytes": "1048576",
    "log.cleaner.backoff.ms": "200",
    "log.cleanup.policy": "compact",
  };
  const flags = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  const settings = Object.entries(overrides).flatMap(([name, value]) => ["--override", `${name}=${value}`]);
  chronik = new ChronikProcess(["start", ...flags, ...settings], { cwd });
  await chronik.prints("node is ready");
}

describe("a compacted topic", () => {
  it("shrinks to the last value of each key, and stays that way after a restart", async () => {
    const base = await findBasePort();
    await start(base);
    const client = new KafkaClient(base);
    await eventually("the topic", () => client.findTopic(TOPIC));
    const newest = new Map<string, string>();
    for (let version = 0; version < VERSIONS; version++) {
      const records = Array.from({ length: KEYS }, (_, key) => {
        const value = `${version} of k${key}`.padEnd(VALUE_BYTES, ".");
        newest.set(`k${key}`, value);
        return { key: `k${key}`, value };
      });
      expect(await client.produceAll(TOPIC, records)).toBe(0);
    }
    // Cleaned segments are installed at a checkpoint, which a clean shutdown guarantees.
    chronik!.signal("SIGTERM");
    expect(await chronik!.exited()).toBe(0);
    await start(base);
    await eventually("a smaller log", () => Promise.resolve(storedBytes() < WRITTEN_BYTES / 2));
    const read = async () => new Map((await client.consumeAll(TOPIC)).map(({ key, value }) => [key, value]));
    expect(await read()).toEqual(newest);
    chronik!.signal("SIGKILL");
    await chronik!.exited();
    await start(base);
    expect(await read()).toEqual(newest);
    expect(await client.produce(TOPIC, "without a key")).toBe(87);
  });
});
