import { type ChildProcess, spawn } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { INTEGRATION_WORKERS } from "./integration-workers.ts";

const CHRONIK = fileURLToPath(new URL("../dist/chronik.js", import.meta.url));
const WAIT_MS_MAX = 60_000;
/** Keeps the nodes' receipts out of the developer's home directory. */
const STATE_HOME = join(tmpdir(), "chronik-test-state");

/** Runs the built CLI as a child process. */
export class ChronikProcess {
  readonly #child: ChildProcess;
  readonly #exited: Promise<number | null>;
  stdout = "";
  stderr = "";

  /** @param options `openFilesMax`: `ulimit -n`. */
  constructor(args: readonly string[], options: { cwd: string; env?: Record<string, string>; openFilesMax?: number }) {
    if (!existsSync(CHRONIK)) throw new Error(`${CHRONIK} does not exist: build the package first`);
    const env = { ...process.env, XDG_STATE_HOME: STATE_HOME, ...options.env };
    const { openFilesMax } = options;
    const [program = "", ...rest] = [
      ...(openFilesMax === undefined ? [] : ["sh", "-c", `ulimit -n ${openFilesMax}; exec "$0" "$@"`]),
      process.execPath,
      CHRONIK,
      ...args,
    ];
    this.#child = spawn(program, rest, {
      cwd: options.cwd,
      env,
      stdio: ["ignore", "pipe", "pipe"],
    });
    this.#child.stdout?.on("data", (bytes) => {
      this.stdout += bytes;
    });
    this.#child.stderr?.on("data", (bytes) => {
      this.stderr += bytes;
    });
    this.#exited = new Promise((resolve) => this.#child.once("close", (code) => resolve(code)));
  }

  get pid(): number {
    return this.#child.pid!;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Closes the read end of its stdout. */
  closeOutput(): void {
    this.#child.stdout?.destroy();
  }

  /** Resolves with the exit code, or null if it was killed by a signal. */
  exited(): Promise<number | null> {
    return this.#exited;
  }

  /** Resolves when stdout contains the text. */
  async prints(text: string | RegExp): Promise<void> {
    const has = () => (typeof text === "string" ? this.stdout.includes(text) : text.test(this.stdout));
    await eventually(String(text), () => Promise.resolve(has())).catch((error) => {
      throw new Error(`${error.message} in:\n${this.stdout}\n${this.stderr}`);
    });
  }
}

/** Resolves when the condition holds. Throws on timeout. */
export async function eventually(what: string, condition: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    if (performance.now() > deadlineMs) throw new Error(`timed out waiting for ${what}`);
    await sleep(20);
  }
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** Process ids of the nodes that the command runs. */
export function childrenOf(parent: ChronikProcess | undefined): number[] {
  if (parent === undefined) return [];
  return readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => parentOf(pid) === parent.pid)
    .map(Number);
}

function parentOf(pid: string): number | undefined {
  try {
    return Number(/^PPid:\s+(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]);
  } catch {
    return undefined;
  }
}

/** Below the ephemeral port range. */
const PORTS = { from: 11_000, count: 19_000 };
/** Test files run in parallel, so each worker has its own range. Otherwise two could pick the same free ports. */
const PORTS_OF_WORKER = Math.floor(PORTS.count / INTEGRATION_WORKERS);
const FIRST_PORT = PORTS.from + ((Number(process.env.VITEST_POOL_ID ?? 1) - 1) % INTEGRATION_WORKERS) * PORTS_OF_WORKER;

/** A test may ask twice before it binds the first ports, which then still look free. */
const reservedPorts = new Set<number>();

/** Finds a base port such that `count` ports `step` apart are free, as are those 100 and 200 above them. */
export async function findBasePort(step = 1, count = 3): Promise<number> {
  for (;;) {
    const base = FIRST_PORT + Math.floor(Math.random() * (PORTS_OF_WORKER - 300));
    const ports = [0, 100, 200].flatMap((above) =>
      Array.from({ length: count }, (_, index) => base + above + index * step),
    );
    if (ports.some((port) => reservedPorts.has(port))) continue;
    for (const port of ports) reservedPorts.add(port);
    const free = await Promise.all(ports.map(isFree));
    if (free.every(Boolean)) return base;
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}
