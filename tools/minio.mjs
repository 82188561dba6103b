// Runs MinIO on the loopback interface, as the S3 server of examples and benchmarks.
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "./docs/examples/ports.mjs";

const READY_MS_MAX = 60_000;
const CREDENTIALS = { AWS_ACCESS_KEY_ID: "chronik", AWS_SECRET_ACCESS_KEY: "not-a-secret" };

export const NO_MINIO = "minio is not on the PATH; install the package minio-server from conda-forge";

export function hasMinio() {
  return spawnSync("minio", ["--version"]).status === 0;
}

/** Starts a server with the bucket `backups`. `environment` has the variables that its clients need. */
export async function startMinio(directory, { niceness = 0 } = {}) {
  mkdirSync(join(directory, "backups"), { recursive: true });
  const [port] = await freePorts(1);
  const endpoint = `http://127.0.0.1:${port}`;
  const env = {
    ...process.env,
    MINIO_UPDATE: "off",
    MINIO_BROWSER: "off",
    MINIO_ROOT_USER: CREDENTIALS.AWS_ACCESS_KEY_ID,
    MINIO_ROOT_PASSWORD: CREDENTIALS.AWS_SECRET_ACCESS_KEY,
  };
  const args = ["server", directory, "--address", `127.0.0.1:${port}`, "--quiet"];
  const child = spawn("nice", ["-n", `${niceness}`, "minio", ...args], { env, stdio: ["ignore", "ignore", "inherit"] });
  const ended = once(child, "close");
  const stop = async () => {
    child.kill("SIGKILL");
    await ended;
  };
  const isReady = () => fetch(`${endpoint}/minio/health/cluster`).then(({ ok }) => ok);
  for (const startMs = Date.now(); !(await isReady().catch(() => false)); await sleep(100)) {
    if (child.exitCode === null && Date.now() - startMs < READY_MS_MAX) continue;
    await stop();
    throw new Error("MinIO did not start");
  }
  const environment = { ...CREDENTIALS, AWS_EC2_METADATA_DISABLED: "true" };
  return { url: `s3://backups/chronik?endpoint=${endpoint}`, endpoint, environment, stop };
}
