import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The heap of `connect-mirror-maker.sh`. */
const JAVA_FLAGS = ["-Xms256m", "-Xmx2g"];
const MAIN_CLASS = "org.apache.kafka.connect.mirror.MirrorMaker";

export interface MirrorMakerOptions {
  /** Directory of Apache Kafka's jars. */
  readonly libs: string;
  /** Its configuration file and its log go here. */
  readonly directory: string;
  /** The text of its `mm2.properties`. */
  readonly properties: string;
}

export interface MirrorMaker {
  readonly pid: number;
  /** Aborts when the process exits, so that a caller can stop waiting for the copy. */
  readonly exited: AbortSignal;
  /** Resolves when the process has exited. */
  kill(): Promise<void>;
}

/** Starts MirrorMaker 2. Resolves when the process has been spawned, before it copies records. */
export async function startMirrorMaker({ libs, directory, properties }: MirrorMakerOptions): Promise<MirrorMaker> {
  if (!readdirSync(libs).some((name) => name.startsWith("connect-mirror-"))) {
    throw new Error(`no connect-mirror jar in ${libs}; docs/internals/client-checks.md explains how to get it`);
  }
  mkdirSync(directory, { recursive: true });
  const config = join(directory, "mm2.properties");
  writeFileSync(config, properties, { mode: 0o600 });
  const logFile = join(directory, "mirror-maker.log");
  const log = openSync(logFile, "a");
  const args = [...JAVA_FLAGS, "-cp", join(libs, "*"), MAIN_CLASS, config];
  const child = spawn("java", args, { stdio: ["ignore", log, log] });
  closeSync(log);
  const exit = new AbortController();
  child.once("exit", (code, signal) => {
    exit.abort(new Error(`MirrorMaker exited with ${signal ?? `code ${code}`}; its log is ${logFile}`));
  });
  await once(child, "spawn");
  return {
    pid: child.pid!,
    exited: exit.signal,
    async kill() {
      if (child.kill("SIGKILL")) await once(child, "exit");
    },
  };
}
