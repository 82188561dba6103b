// Runs `rclone serve s3` on the loopback interface, as a second S3 server that shares no code with MinIO's.
import { spawnSync } from "node:child_process";
import { CREDENTIALS, type S3Server, startS3Server } from "./s3-server.ts";

export const NO_RCLONE = "rclone is not on the PATH; install the package rclone from conda-forge";

export function hasRclone(): boolean {
  return spawnSync("rclone", ["--version"]).status === 0;
}

/** See {@link startS3Server}. rclone has no telemetry, and looks for updates only on request. */
export function startRclone(directory: string): Promise<S3Server> {
  const key = `${CREDENTIALS.AWS_ACCESS_KEY_ID},${CREDENTIALS.AWS_SECRET_ACCESS_KEY}`;
  // It reads neither the user's configuration file nor the user's RCLONE_ variables.
  const flags = ["--auth-key", key, "--config", "", "--quiet"];
  return startS3Server(directory, {
    name: "rclone",
    commandOf: (address) => ["rclone", "serve", "s3", directory, "--addr", address, ...flags],
    env: { PATH: process.env.PATH, HOME: directory },
    isReady: (endpoint) => fetch(endpoint).then(() => true),
  });
}
