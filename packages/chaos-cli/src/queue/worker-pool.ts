import { type ChildProcess, fork } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { within } from "../wait-for.ts";
import { type JournalEntry, readJournal } from "./journal.ts";

/** Relative to the bundle's directory. */
const PROGRAM = fileURLToPath(new URL("./worker-process.js", import.meta.url));
const TIMEOUT_MS = 120_000;

export interface WorkerProcessOptions {
  readonly brokers: readonly string[];
  readonly topic: string;
  readonly journalFile: string;
}

/** A progress report. The audit does not use these, because a killed worker may not have sent its last ones. */
export type WorkerMessage =
  | { readonly kind: "ready" | "lockLost" }
  | { readonly kind: "completed"; readonly partition: number }
  | { readonly kind: "error"; readonly message: string };

export interface WorkerPoolOptions extends Omit<WorkerProcessOptions, "journalFile"> {
  /** Directory for the journals. */
  readonly directory: string;
  readonly signal: AbortSignal;
  onCompleted(partition: number): void;
}

interface WorkerProcess {
  readonly child: ChildProcess;
  readonly ended: Promise<void>;
  /** How the process was told to end, if it was. */
  expectedEnd?: "SIGKILL" | "exit code 0";
}

/** The worker processes of a queue. */
export class WorkerPool {
  /** A description of each process that exited on its own, or failed to close. */
  readonly unexpectedExits: string[] = [];
  /** Counts by message. */
  readonly errors = new Map<string, number>();
  lostLocks = 0;
  readonly #options: WorkerPoolOptions;
  readonly #running = new Set<WorkerProcess>();
  readonly #journalFiles: string[] = [];

  constructor(options: WorkerPoolOptions) {
    this.#options = options;
  }

  /** Starts another worker. Resolves when it has joined the group or has exited. */
  start(): Promise<void> {
    const { brokers, topic, directory, signal } = this.#options;
    signal.throwIfAborted();
    const name = `worker-${this.#journalFiles.length + 1}`;
    const options: WorkerProcessOptions = { brokers, topic, journalFile: join(directory, `${name}.jsonl`) };
    writeFileSync(options.journalFile, "");
    this.#journalFiles.push(options.journalFile);
    const child = fork(PROGRAM, [JSON.stringify(options)], { stdio: ["ignore", "ignore", "inherit", "ipc"] });
    const ended = new Promise<string>((resolve) => {
      child.once("exit", (code, killedBy) => resolve(killedBy ?? `exit code ${code}`));
      child.on("error", (error) => resolve(error.message));
    }).then((how) => {
      this.#running.delete(worker);
      if (how !== worker.expectedEnd) this.unexpectedExits.push(`${name} (${how})`);
    });
    const worker: WorkerProcess = { child, ended };
    this.#running.add(worker);
    const ready = new Promise<void>((resolve) => {
      child.on("message", (message: WorkerMessage) => (message.kind === "ready" ? resolve() : this.#note(message)));
    });
    return within({ what: `${name} to join its group`, timeoutMs: TIMEOUT_MS, signal }, Promise.race([ready, ended]));
  }

  /** Sends SIGKILL to a worker, counted from the oldest. Resolves when it has exited. */
  async kill(index: number): Promise<void> {
    const worker = [...this.#running][index];
    if (worker === undefined) throw new Error(`workers exited on their own: ${this.unexpectedExits.join(", ")}`);
    await kill(worker);
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.#running].map(kill));
  }

  /** Closes all workers gracefully, and returns the journals of all processes that were ever started. */
  async close(): Promise<JournalEntry[]> {
    const exits = [...this.#running].map((worker) => {
      worker.expectedEnd = "exit code 0";
      worker.child.send("close");
      return worker.ended;
    });
    const { signal } = this.#options;
    await within({ what: "the workers to close", timeoutMs: TIMEOUT_MS, signal }, Promise.all(exits));
    return this.#journalFiles.flatMap((file) => readJournal(file));
  }

  #note(message: WorkerMessage): void {
    if (message.kind === "completed") this.#options.onCompleted(message.partition);
    else if (message.kind === "error") this.errors.set(message.message, (this.errors.get(message.message) ?? 0) + 1);
    else this.lostLocks++;
  }
}

function kill(worker: WorkerProcess): Promise<void> {
  worker.expectedEnd = "SIGKILL";
  worker.child.kill("SIGKILL");
  return worker.ended;
}
