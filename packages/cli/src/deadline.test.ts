import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { confirm } from "./confirm.ts";
import { deadlineMsOf, underDeadline } from "./deadline.ts";
import { showStatus } from "./status/status.ts";
import { listTopics } from "./topics/topic-commands.ts";
import { readConnection } from "./with-cluster.ts";

function propertiesFile(text: string): string {
  const directory = mkdtempSync(join(tmpdir(), "chronik-deadline-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, "client.properties");
  writeFileSync(file, text);
  return file;
}

test("the default deadline allows for one request, and the property must be valid", async () => {
  const deadlineOf = async (text: string) =>
    deadlineMsOf(await readConnection({ commandConfig: propertiesFile(text) }));
  expect(await deadlineOf("request.timeout.ms=5000")).toBe(60_000);
  expect(await deadlineOf("request.timeout.ms=90000")).toBe(90_000);
  await expect(deadlineOf("default.api.timeout.ms=0")).rejects.toThrow(/default.api.timeout.ms.*positive integer/);
});

test.each([listTopics, showStatus])("$name ends at its deadline if the broker is silent", async (command) => {
  const server = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const bootstrapServer = [{ host: "127.0.0.1", port: (server.address() as AddressInfo).port }];
  const flags = { bootstrapServer, commandConfig: propertiesFile("default.api.timeout.ms=50") };
  await expect(command(flags, {} as never)).rejects.toMatchObject({
    code: "TIMED_OUT",
    message: "the command did not finish within 0.05 s (default.api.timeout.ms)",
  });
});

test("the deadline is suspended at a prompt, and then starts again", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const input = Object.assign(new PassThrough(), { isTTY: true });
  const failed = vi.fn();
  const confirmed = confirmThenStall();
  function confirmThenStall(): Promise<void> {
    return new Promise((resolve) => {
      underDeadline(1000, async () => {
        await confirm("Delete?", {}, { terminal: { input, output: new PassThrough() } });
        resolve();
        await new Promise(() => {});
      }).catch(failed);
    });
  }
  await vi.advanceTimersByTimeAsync(5000);
  input.write("y\n");
  await confirmed;
  await vi.advanceTimersByTimeAsync(999);
  expect(failed).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(1);
  expect(failed).toHaveBeenCalledWith(expect.objectContaining({ code: "TIMED_OUT" }));
});
