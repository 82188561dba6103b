/** @module-tag long */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ChronikProcess } from "./chronik-process.ts";

const CHRONIK = fileURLToPath(new URL("../dist/chronik.js", import.meta.url));
const SHELL_SYNTAX = "billing;touch ran $(touch ran) `touch ran` !! 'a' \"b\" c\\d e:f g=h {i,j} * #k";
const ESCAPES = "audit\u001b[2J\u009b2J\nforged";
const ESCAPED = "audit\\u001b[2J\\u009b2J";

let directory: string;
let node: ChronikProcess;
let servers: string;
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "chronik-client-text-"));
  // Records the arguments of `groups describe`, and passes everything else to the real command.
  const wrapper = `#!/bin/sh
if [ "$1" = groups ]; then shift 4; printf '%s\\n' "$@" > arguments; exit; fi
exec '${process.execPath}' '${CHRONIK}' "$@"
`;
  writeFileSync(join(directory, "chronik"), wrapper, { mode: 0o755 });
  const words = ["start", "--port", "0", "--ephemeral", "--print", "json", "--topic", "orders"];
  node = new ChronikProcess(words, { cwd: directory, env: { TMPDIR: directory } });
  await node.prints("\n");
  servers = JSON.parse(node.stdout).bootstrapServers;
  const kafka = new Kafka({ brokers: [servers], logLevel: logLevel.NOTHING });
  const [admin, producer] = [kafka.admin(), kafka.producer()];
  await Promise.all([admin.connect(), producer.connect()]);
  for (const groupId of [SHELL_SYNTAX, ESCAPES]) {
    await admin.setOffsets({ groupId, topic: "orders", partitions: [{ partition: 0, offset: "0" }] });
  }
  await producer.send({ topic: "orders", messages: [{ value: ESCAPES }] });
  await Promise.all([admin.disconnect(), producer.disconnect()]);
});
afterAll(async () => {
  node.signal("SIGKILL");
  await node.exited();
  rmSync(directory, { recursive: true, force: true });
});

function chronik(...words: string[]): string {
  const { stdout, stderr } = spawnSync(process.execPath, [CHRONIK, ...words, "-b", servers], { encoding: "utf8" });
  return stdout + stderr;
}

/** Runs a command on a pseudoterminal. */
function onTerminal(command: string) {
  const env = { HOME: directory, PATH: `${directory}:${process.env.PATH}`, TERM: "dumb", SHELL: "/bin/sh" };
  const child = spawn("script", ["-qec", command, "/dev/null"], { cwd: directory, env, timeout: 100_000 });
  let shown = "";
  child.stdout.setEncoding("utf8").on("data", (text) => {
    shown += text;
  });
  return { type: (keys: string) => child.stdin.write(keys), shown: () => shown, closed: once(child, "close") };
}

const has = (...programs: string[]) => programs.every((program) => spawnSync(program, ["--version"]).status === 0);

it("escapes control characters of a group id in tables, JSON and errors", () => {
  expect(chronik("groups", "list")).toContain(`${ESCAPED}\\nforged`);
  expect(chronik("groups", "list", "--json")).toContain(`"${ESCAPED}\\nforged"`);
  expect(chronik("groups", "describe", ESCAPES)).toContain(`group ${ESCAPED}\\nforged:`);
  expect(chronik("groups", "describe", `${ESCAPES}2`)).toContain(ESCAPED);
});

it("writes the exact bytes of records to a pipe", () => {
  expect(chronik("consume", "orders")).toBe(`${ESCAPES}\n`);
});

it.runIf(has("script"))("escapes control characters of records on a terminal (needs util-linux)", async () => {
  const terminal = onTerminal(`chronik consume orders -b ${servers}`);
  await terminal.closed;
  expect(terminal.shown()).toBe(`${ESCAPED}\r\nforged\r\n`);
});

for (const [shell, flags, setup] of [
  ["bash", "--norc", "source <(chronik completion bash)"],
  ["zsh", "-f", "autoload -U compinit; compinit -uD; source <(chronik completion zsh)"],
  ["fish", "--no-config", "chronik completion fish | source"],
] as const) {
  const title = `${shell} completes shell syntax as one argument (needs ${shell})`;
  it.runIf(has("script", shell))(title, async () => {
    const recorded = join(directory, "arguments");
    const terminal = onTerminal(`${shell} ${flags} -i`);
    terminal.type(`${setup}; printf 'set%s\\n' up\n`);
    await expect.poll(terminal.shown, { timeout: 60_000 }).toContain("setup");
    // Completion gives up after a second, which a busy machine can exceed: the argument then stays as it was typed.
    const complete = async () => {
      rmSync(recorded, { force: true });
      terminal.type(`chronik groups describe -b ${servers} billing\\;\t\n`);
      await expect
        .poll(() => existsSync(recorded) && readFileSync(recorded, "utf8"), { timeout: 30_000 })
        .toMatch(/\n/);
      return readFileSync(recorded, "utf8");
    };
    await expect.poll(complete, { timeout: 60_000 }).not.toBe("billing;\n");
    terminal.type("exit\n");
    await terminal.closed;
    expect(readFileSync(recorded, "utf8")).toBe(`${SHELL_SYNTAX}\n`);
    expect(existsSync(join(directory, "ran"))).toBe(false);
  });
}
