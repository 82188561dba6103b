/** @module-tag long */

import { execFile, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ChronikProcess } from "./chronik-process.ts";

const CHRONIK = fileURLToPath(new URL("../dist/chronik.js", import.meta.url));

const SHELL_MS_MAX = 100_000;

let directory: string;
let node: ChronikProcess;
let servers: string;
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "chronik-completion-"));
  writeFileSync(join(directory, "chronik"), `#!/bin/sh\nexec '${process.execPath}' '${CHRONIK}' "$@"\n`, {
    mode: 0o755,
  });
  writeFileSync(join(directory, "server.properties"), "");
  const words = ["--port", "0", "--ephemeral", "--print", "json", "--topic", "orders", "--topic", "payments"];
  node = new ChronikProcess(["start", ...words], { cwd: directory, env: { TMPDIR: directory } });
  await node.prints("\n");
  servers = JSON.parse(node.stdout).bootstrapServers;
});
afterAll(async () => {
  node.signal("SIGKILL");
  await node.exited();
  rmSync(directory, { recursive: true });
});

async function run(shell: string, args: readonly string[], script: string): Promise<string> {
  const env = { ...process.env, HOME: directory, PATH: `${directory}:${process.env.PATH}` };
  return (await promisify(execFile)(shell, [...args, "-c", script], { cwd: directory, env, timeout: SHELL_MS_MAX }))
    .stdout;
}

/** Tests for a missing shell are skipped. Their titles name the package to install. */
const isInstalled = (shell: string) => spawnSync(shell, ["--version"]).error === undefined;

it.runIf(isInstalled("bash"))(
  "bash completes topics of the cluster, options and files (needs the package bash)",
  async () => {
    const complete = (...words: string[]) => {
      const typed = ["chronik", ...words].map((word) => `'${word}'`).join(" ");
      const call = `COMP_WORDS=(${typed}); COMP_CWORD=${words.length}; _chronik chronik '${words.at(-1)}' x`;
      return run("bash", ["--norc"], `source <(chronik completion bash); ${call}; printf '%s\\n' "\${COMPREPLY[@]}"`);
    };
    const [host, port] = servers.split(":");
    expect(await complete("topics", "describe", "-b", host!, ":", port!, "")).toBe("orders\npayments\n");
    expect(await complete("status", "--w")).toBe("--wait\n--watch\n");
    expect(await complete("start", "ser")).toBe("server.properties\n");
  },
);

it.runIf(isInstalled("fish"))(
  "fish completes topics of the cluster, options and files (needs the package fish)",
  async () => {
    const complete = async (line: string) => {
      const found = await run("fish", ["--no-config"], `chronik completion fish | source; complete -C '${line}'`);
      return found.split("\n").map((each) => each.split("\t")[0]);
    };
    expect(await complete(`chronik topics describe -b ${servers} `)).toEqual(["orders", "payments", ""]);
    expect(await complete("chronik status --w")).toEqual(["--wait", "--watch", ""]);
    expect(await complete("chronik start ser")).toEqual(["server.properties", ""]);
  },
);

it.runIf(isInstalled("zsh"))(
  "zsh completes topics of the cluster, options and files (needs the package zsh)",
  async () => {
    // Stubs for zsh's completion system, which print their arguments.
    const describe = `_describe() { print -rl -- "\${(@)\${(@P)2}%%:*}" }`;
    const system = `compdef() {}; _files() { print files }; ${describe}`;
    const complete = (...words: string[]) => {
      const typed = ["chronik", ...words].map((word) => `'${word}'`).join(" ");
      const call = `words=(${typed}); CURRENT=${words.length + 1}; _chronik`;
      return run("zsh", ["-f"], `${system}; source <(chronik completion zsh); ${call}`);
    };
    expect(await complete("topics", "describe", "-b", servers, "")).toBe("orders\npayments\n");
    expect(await complete("status", "--w")).toBe("--wait\n--watch\n");
    expect(await complete("start", "ser")).toBe("files\n");
  },
);
