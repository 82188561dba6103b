import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { PARTITIONS } from "./records.ts";

const WRITER = fileURLToPath(new URL("writer.ts", import.meta.url));
const WAIT_MS_MAX = 60_000;

/** A child process that appends, and the state that it has reported. */
export class WriterProcess {
  /** The acknowledged end offset of each partition. */
  readonly acked: number[] = new Array(PARTITIONS).fill(0);
  readonly ended: Promise<{ code: number | null; signal: string | null }>;
  acks = 0;
  rejections = 0;
  /** The reported failure, if any. */
  failure: string | null = null;
  errors = "";
  #ready = false;
  readonly #child: ChildProcess;
  readonly #waiting = new Set<() => void>();

  /** @param environment Added to this process's environment. */
  constructor(directory: string, environment: NodeJS.ProcessEnv = {}) {
    this.#child = spawn(process.execPath, [...process.execArgv, WRITER, directory], {
      stdio: ["ignore", "pipe", "pipe"],
      env: { ...process.env, ...environment },
    });
    this.#child.stderr!.on("data", (text: Buffer) => {
      this.errors += text;
    });
    createInterface({ input: this.#child.stdout! }).on("line", (line) => this.#onLine(line));
    this.ended = once(this.#child, "close").then(([code, signal]) => ({ code, signal }));
    void this.ended.then(() => this.#changed());
  }

  /** Waits for a condition. Throws if the process exits first, or after a minute. */
  async until(condition: (writer: this) => boolean, what: string): Promise<void> {
    const deadline = performance.now() + WAIT_MS_MAX;
    while (!condition(this)) {
      if (this.#child.exitCode !== null || this.#child.signalCode !== null) {
        throw new Error(`the writer exited before ${what}: ${this.failure ?? this.errors}`);
      }
      if (performance.now() > deadline) throw new Error(`timed out waiting until ${what}`);
      await new Promise<void>((resolve) => {
        this.#waiting.add(resolve);
        setTimeout(resolve, 100);
      });
    }
  }

  ready(): Promise<void> {
    return this.until(() => this.#ready, "it was ready");
  }

  kill(): Promise<unknown> {
    this.#child.kill("SIGKILL");
    return this.ended;
  }

  #onLine(line: string): void {
    const [word, ...rest] = line.split(" ");
    if (word === "ready") this.#ready = true;
    else if (word === "full") this.rejections++;
    else if (word === "failed") this.failure = rest.join(" ");
    else if (word === "ack") {
      const [partition, endOffset] = rest.map(Number) as [number, number];
      if (endOffset <= this.acked[partition]!) throw new Error(`acknowledged out of order: ${line}`);
      this.acked[partition] = endOffset;
      this.acks++;
    }
    this.#changed();
  }

  #changed(): void {
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}
