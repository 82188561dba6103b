/** The clients inside a node's process. `hashicorp/load.go` is the same in Go. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { KEY_BYTES, type Load, type LoadResult } from "./protocol.ts";

export interface KeyValueStore {
  /** @param record A key followed by its value. */
  write(record: Buffer): Promise<unknown>;
  /** Reads linearizably. */
  read(key: string): Promise<unknown>;
}

export function keyOf(number: number): string {
  return String(number).padStart(KEY_BYTES, "0");
}

/** Starts the calls, and returns the function that stops. */
export function startLoad(load: Load, store: KeyValueStore): () => Promise<LoadResult> {
  const template = randomBytes(load.bytes);
  const startMs = performance.now();
  const totals = { successes: 0, failures: 0, longestPauseMs: 0 };
  let acknowledgedMs = startMs;
  let sent = 0;
  let isStopped = false;

  function write(key: string): Promise<unknown> {
    const record = Buffer.from(template);
    record.write(key, "latin1");
    return store.write(record);
  }

  async function call(): Promise<void> {
    const key = keyOf(sent++ % load.keys);
    try {
      await (load.kind === "write" ? write(key) : store.read(key));
    } catch (error) {
      if (totals.failures++ === 0) console.error(error);
      // An immediate rejection must not keep the event loop from reading the request to stop.
      return sleep(1);
    }
    const nowMs = performance.now();
    totals.successes++;
    totals.longestPauseMs = Math.max(totals.longestPauseMs, nowMs - acknowledgedMs);
    acknowledgedMs = nowMs;
  }

  async function runClient(): Promise<void> {
    while (!isStopped) await call();
  }

  async function runAtRate(perSecond: number): Promise<void> {
    while (!isStopped) {
      while (sent < ((performance.now() - startMs) * perSecond) / 1000) void call();
      await sleep(1);
    }
    while (totals.successes + totals.failures < sent) await sleep(1);
  }

  const running = "clients" in load ? Array.from({ length: load.clients }, runClient) : [runAtRate(load.perSecond)];
  return async () => {
    isStopped = true;
    await Promise.all(running);
    return { ...totals, seconds: (performance.now() - startMs) / 1000 };
  };
}
