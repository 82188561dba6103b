import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { waitFor } from "../wait-for.ts";
import { runCommand } from "./run-command.ts";

const directory = mkdtempSync(join(tmpdir(), "chaos-command-"));
afterAll(() => rmSync(directory, { recursive: true }));
const options = { directory, logFile: join(directory, "log"), timeoutMs: 100_000 };

it("passes each argument unchanged, and quotes the output of a failure without control characters", async () => {
  const script = "console.log(process.argv[1], String.fromCharCode(27) + '[2J'); process.exit(3)";
  const running = runCommand([process.execPath, "-e", script, "$(touch x); *"], options);
  await expect(running).rejects.toThrow("exited with code 3: $(touch x); * [2J");
  expect(existsSync(join(directory, "x"))).toBe(false);
});

it("runs a command even if its log cannot be written", async () => {
  await runCommand(["touch", "started"], { ...options, logFile: join(directory, "missing", "log") });
  expect(existsSync(join(directory, "started"))).toBe(true);
});

it("leaves a late start running, because it may be the broker", async () => {
  const script = "until [ -e go ]; do sleep 0.05; done; echo alive > survivor";
  const running = runCommand(["sh", "-c", script], { ...options, timeoutMs: 1, survivesTimeout: true });
  await expect(running).rejects.toThrow("did not exit within 0.001 s, and is still running");
  await runCommand(["touch", "go"], options);
  const read = async () => readFileSync(join(directory, "survivor"), "utf8") || undefined;
  expect(await waitFor({ what: "the command", timeoutMs: 100_000 }, read)).toBe("alive\n");
});
