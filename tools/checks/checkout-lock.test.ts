import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, test } from "vitest";

const directory = mkdtempSync(join(tmpdir(), "checkout-lock-"));
afterAll(() => rmSync(directory, { recursive: true }));

function runLocked(work: string): Promise<unknown> {
  const program = `import { appendFileSync } from "node:fs";
    import { withLock } from "${new URL("../../scripts/checkout-lock.ts", import.meta.url)}";
    withLock("lock", () => { ${work} });`;
  return promisify(execFile)(process.execPath, ["--input-type=module", "-e", program], { cwd: directory });
}

test("concurrent builds run one after the other", async () => {
  const build = `appendFileSync("log", "(");
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
    appendFileSync("log", ")");`;
  await Promise.all([runLocked(build), runLocked(build)]);
  expect(readFileSync(join(directory, "log"), "utf8")).toBe("()()");
});

test("a killed or failed build does not block the next one", async () => {
  await expect(runLocked("process.kill(process.pid, 'SIGKILL')")).rejects.toThrow();
  await expect(runLocked("process.exit(3)")).rejects.toMatchObject({ code: 3 });
  expect(existsSync(join(directory, "lock"))).toBe(false);
});
