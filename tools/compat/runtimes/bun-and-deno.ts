// The commands that run a file on Bun and Deno, with the packages that are installed and no others.
import { installBun, installDeno } from "../../../scripts/runtimes.ts";

/** Turns off crash reports and update checks. */
export const OFFLINE = { DO_NOT_TRACK: "1", DENO_NO_UPDATE_CHECK: "1", NO_COLOR: "1" };

export const bunCommand = (): string[] => [installBun(), "--no-install"];

export const denoCommand = (): string[] => [
  installDeno(),
  ...["run", "--allow-all", "--no-config", "--no-lock", "--no-remote", "--node-modules-dir=manual"],
];
