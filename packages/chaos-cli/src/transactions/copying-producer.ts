import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";
import type { CopierEvent, CopierOptions } from "./copier.ts";
import type { ProducerRecord } from "./transaction-audit.ts";

/** Relative to the bundle's directory. */
const PROGRAM = fileURLToPath(new URL("./copier-process.js", import.meta.url));

/** A transactional producer that runs a `Copier` in a child process, and tracks its results across restarts. */
export class CopyingProducer {
  readonly #options: Omit<CopierOptions, "processCount">;
  readonly #committed = new Map<number, number>();
  readonly #partOffsets = new Map<number, readonly number[]>();
  readonly #errors = new Map<string, number>();
  #processCount = 0;
  #current: Process | undefined;
  #committedMs = performance.now();
  #longestGapMs = 0;
  #offset = 0;

  constructor(options: Omit<CopierOptions, "processCount">) {
    this.#options = options;
  }

  /** The transactional id, which is also the group id. */
  get id(): string {
    return this.#options.id;
  }

  /** The attempt whose commit was acknowledged, by input. */
  get committed(): ReadonlyMap<number, number> {
    return this.#committed;
  }

  /** The offsets of the parts of each acknowledged commit, by input. */
  get partOffsets(): ReadonlyMap<number, readonly number[]> {
    return this.#partOffsets;
  }

  /** Error counts by message. */
  get errors(): ReadonlyMap<string, number> {
    return this.#errors;
  }

  /** Returns the longest gap between commits since the last call, including the current gap. */
  takeLongestGapMs(): number {
    const gapMs = Math.max(this.#longestGapMs, performance.now() - this.#committedMs);
    this.#longestGapMs = 0;
    return gapMs;
  }

  /** Starts a process that takes over the transactional id. Its predecessor may still be alive. */
  start(): void {
    const options: CopierOptions = { ...this.#options, processCount: this.#processCount++ };
    this.#current = new Process(options, (event) => this.#onEvent(event));
  }

  /** The most recently started process. A caller can keep the handle to kill it after its successor has started. */
  get process(): Pick<Process, "kill" | "signal"> {
    return this.#current!;
  }

  /** Resolves when the last transaction has completed. @throws Error if the process exits abnormally. */
  async stop(): Promise<ProducerRecord> {
    await this.#current?.stop();
    return { committed: this.#committed, partOffsets: this.#partOffsets, offset: this.#offset };
  }

  #onEvent(event: CopierEvent): void {
    if (event.kind === "failed") this.#errors.set(event.error, (this.#errors.get(event.error) ?? 0) + 1);
    else if (event.kind === "stopped") this.#offset = event.offset;
    else {
      this.#committed.set(event.input, event.attempt);
      this.#partOffsets.set(event.input, event.offsets);
      const nowMs = performance.now();
      this.#longestGapMs = Math.max(this.#longestGapMs, nowMs - this.#committedMs);
      this.#committedMs = nowMs;
    }
  }
}

class Process {
  readonly #child: ChildProcess;
  readonly #ended: Promise<number | null>;

  constructor(options: CopierOptions, onEvent: (event: CopierEvent) => void) {
    this.#child = fork(PROGRAM, [JSON.stringify(options)], { stdio: ["ignore", "ignore", "inherit", "ipc"] });
    this.#child.on("message", (event) => onEvent(event as CopierEvent));
    // Messages sent before the exit may arrive after it.
    const disconnected = new Promise<void>((resolve) => this.#child.once("disconnect", () => resolve()));
    this.#ended = new Promise((resolve, reject) => {
      this.#child.once("close", (code) => void disconnected.then(() => resolve(code)));
      this.#child.once("error", reject);
    });
    // The rejection is handled in `stop` and `kill`.
    this.#ended.catch(() => {});
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Sends SIGKILL. Resolves when the process has exited. */
  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.#ended;
  }

  async stop(): Promise<void> {
    if (this.#child.connected) this.#child.send("stop");
    const code = await this.#ended;
    if (code !== 0) throw new Error(`a producer process exited unexpectedly (exit code ${code})`);
  }
}
