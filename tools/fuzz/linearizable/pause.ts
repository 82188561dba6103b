import { spawn } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";

/**
 * Suspends a process with SIGSTOP for a while. A suspended node cannot notice that its parent has died, so a shell in
 * its own session sends the signals: it resumes the node when its input ends, which the parent's death also causes.
 */
export async function pause(pid: number, durationMs: number): Promise<void> {
  const script = 'kill -STOP "$0" || exit; read -r line; kill -CONT "$0"';
  const shell = spawn("sh", ["-c", script, String(pid)], { stdio: ["pipe", "ignore", "ignore"], detached: true });
  const [[code]] = await Promise.all([once(shell, "exit"), sleep(durationMs).then(() => shell.stdin.end())]);
  if (code !== 0) throw new Error(`could not suspend and resume process ${pid}`);
}
