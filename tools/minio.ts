// Runs MinIO on the loopback interface, as the S3 server of examples and benchmarks.
import { spawnSync } from "node:child_process";
import { CREDENTIALS, type S3Server, startS3Server } from "./s3-server.ts";

export const NO_MINIO = "minio is not on the PATH; install the package minio-server from conda-forge";

export function hasMinio(): boolean {
  return spawnSync("minio", ["--version"]).status === 0;
}

/** See {@link startS3Server}. */
export function startMinio(directory: string, { niceness = 0 } = {}): Promise<S3Server> {
  return startS3Server(directory, {
    name: "MinIO",
    commandOf: (address) => [
      "nice",
      "-n",
      `${niceness}`,
      "minio",
      "server",
      directory,
      "--address",
      address,
      "--quiet",
    ],
    env: {
      ...process.env,
      MINIO_UPDATE: "off",
      MINIO_BROWSER: "off",
      MINIO_ROOT_USER: CREDENTIALS.AWS_ACCESS_KEY_ID,
      MINIO_ROOT_PASSWORD: CREDENTIALS.AWS_SECRET_ACCESS_KEY,
    },
    isReady: (endpoint) => fetch(`${endpoint}/minio/health/cluster`).then(({ ok }) => ok),
  });
}
