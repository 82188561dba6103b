/** The clients inside the leader's process. `hashicorp/load.go` is the same in Go. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { KEY_BYTES } from "./chronik-machine.ts";
import { type Load, type LoadResult, WRITE_BYTES } from "./protocol.ts";

const KEYS = 10_000;

/** Starts writing, and returns the function that stops. */
export function startLoad(load: Load, submit: (command: Uint8Array) => Promise<unknown>): () => Promise<LoadResult> {
  const template = randomBytes(WRITE_BYTES);
  const startMs = performance.now();
  const totals = { writes: 0, failures: 0, longestPauseMs: 0 };
  let acknowledgedMs = startMs;
  let sent = 0;
  let isStopped = false;

  async function write(): Promise<void> {
    const command = Buffer.from(template);
    command.write(String(sent++ % KEYS).padStart(KEY_BYTES, "0"), "latin1");
    try {
      await submit(command);
    } catch (error) {
      if (totals.failures++ === 0) console.error(error);
      // An immediate rejection must not keep the event loop from reading the request to stop.
      return sleep(1);
    }
    const nowMs = performance.now();
    totals.writes++;
    totals.longestPauseMs = Math.max(totals.longestPauseMs, nowMs - acknowledgedMs);
    acknowledgedMs = nowMs;
  }

  async function runClient(): Promise<void> {
    while (!isStopped) await write();
  }

  async function runAtRate(perSecond: number): Promise<void> {
    while (!isStopped) {
      while (sent < ((performance.now() - startMs) * perSecond) / 1000) void write();
      await sleep(1);
    }
    while (totals.writes + totals.failures < sent) await sleep(1);
  }

  const running = "clients" in load ? Array.from({ length: load.clients }, runClient) : [runAtRate(load.perSecond)];
  return async () => {
    isStopped = true;
    await Promise.all(running);
    return { ...totals, seconds: (performance.now() - startMs) / 1000 };
  };
}
