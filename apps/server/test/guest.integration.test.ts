import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const programNamed = (name: string) => fileURLToPath(new URL(`guest/${name}.ts`, import.meta.url));

interface Seen {
  readonly before: object;
  readonly after: object;
  readonly changed: string[];
}

/** @returns The program's report, its output and its exit code. */
async function runGuestOf<Report>(program: string, ...how: string[]) {
  const TMPDIR = mkdtempSync(join(tmpdir(), "guest-"));
  const host = fork(programNamed(program), how, {
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    execArgv: [],
    env: { ...process.env, TMPDIR },
  });
  try {
    const report: Report[] = [];
    host.on("message", (message) => report.push(message as Report));
    const [[exitCode], ...printed] = await Promise.all([once(host, "close"), text(host.stdout!), text(host.stderr!)]);
    return { seen: report[0], printed, exitCode };
  } finally {
    host.kill("SIGKILL");
    rmSync(TMPDIR, { recursive: true });
  }
}

test.each(["import", "require"])("embedding Kafka leaves the host process unchanged: %s", async (how) => {
  const { seen, printed, exitCode } = await runGuestOf<Seen>("host", how);
  expect(printed).toEqual(["", ""]);
  expect(exitCode).toBe(0);
  expect(seen?.after).toEqual(seen?.before);
  expect(seen?.changed).toEqual([]);
});

test("fake timers in a test do not stall its broker", async () => {
  const { seen, printed, exitCode } = await runGuestOf("frozen");
  expect(printed).toEqual(["", ""]);
  expect(exitCode).toBe(0);
  expect(seen).toEqual({ values: ["tea"], kept: [] });
});
