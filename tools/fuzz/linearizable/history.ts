/** The history of the clients' operations, and its check by Porcupine. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

const CHECK_SECONDS_MAX = 120;

/** Every key holds an integer, initially 0. Every operation returns the value that the key had before it. */
export type Input =
  | { readonly kind: "get" | "increment"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: number }
  | { readonly kind: "compareAndSet"; readonly key: string; readonly value: number; readonly expected: number };

/** An operation lasts from its first attempt to the response to its last. */
export type Operation = Input & {
  readonly client: number;
  readonly result: number;
  readonly callNs: number;
  readonly returnNs: number;
};

/** Writes `history.json` to the directory, and `history.html` if the history is not linearizable. */
export async function isLinearizable(
  history: readonly Operation[],
  { porcupine, directory, signal }: { porcupine: string; directory: string; signal: AbortSignal },
): Promise<boolean> {
  const file = join(directory, "history.json");
  writeFileSync(file, JSON.stringify(history));
  const args = [file, String(CHECK_SECONDS_MAX), join(directory, "history.html")];
  const verdict = (await promisify(execFile)(porcupine, args, { signal })).stdout.trim();
  if (verdict === "Ok" || verdict === "Illegal") return verdict === "Ok";
  throw new Error(`Porcupine reached no verdict on ${file} in ${CHECK_SECONDS_MAX} s`);
}
