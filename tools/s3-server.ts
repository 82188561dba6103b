// Runs a program that serves the S3 API on the loopback interface.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "./docs/examples/ports.ts";

const READY_MS_MAX = 60_000;

export const CREDENTIALS = { AWS_ACCESS_KEY_ID: "chronik", AWS_SECRET_ACCESS_KEY: "not-a-secret" };

export interface S3Server {
  /** The value for `remote.storage.url`. */
  readonly url: string;
  readonly endpoint: string;
  /** The variables that its clients need. */
  readonly environment: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

interface S3Program {
  readonly name: string;
  readonly commandOf: (address: string) => [string, ...string[]];
  readonly env: NodeJS.ProcessEnv;
  readonly isReady: (endpoint: string) => Promise<boolean>;
}

/** Starts a server that has a bucket for each subdirectory, with the bucket `backups`. */
export async function startS3Server(
  directory: string,
  { name, commandOf, env, isReady }: S3Program,
): Promise<S3Server> {
  mkdirSync(join(directory, "backups"), { recursive: true });
  const [port] = await freePorts(1);
  const endpoint = `http://127.0.0.1:${port}`;
  const [program, ...args] = commandOf(`127.0.0.1:${port}`);
  const child = spawn(program, args, { env, stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(child, "close");
  const stop = async () => {
    child.kill("SIGKILL");
    await ended;
  };
  for (const startMs = Date.now(); !(await isReady(endpoint).catch(() => false)); await sleep(100)) {
    if (child.exitCode === null && Date.now() - startMs < READY_MS_MAX) continue;
    await stop();
    throw new Error(`${name} did not start`);
  }
  const environment = { ...CREDENTIALS, AWS_EC2_METADATA_DISABLED: "true" };
  return { url: `s3://backups/chronik?endpoint=${endpoint}`, endpoint, environment, stop };
}
