/** The history of the clients' operations, and its check by Porcupine. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

const CHECK_SECONDS_MAX = 120;
/** The distance between written values, so that increments do not make two of them equal. */
export const VALUE_STEP = 1_000_000;

/** Every key holds an integer, initially 0. Every operation returns the value that the key had before it. */
export type Input =
  | { readonly kind: "get" | "increment"; readonly key: string }
  | { readonly kind: "put"; readonly key: string; readonly value: number }
  | { readonly kind: "compareAndSet"; readonly key: string; readonly value: number; readonly expected: number };

export interface Output {
  /** Null for a put whose outcome is unknown. It may take effect after `returnNs`, or never. */
  readonly result: number | null;
  /** The `index` with which a write was applied. */
  readonly index?: number;
  /** The `version` under which a write was applied, which is also the step of an increment. */
  readonly version?: number;
}

/** An operation lasts from its first attempt to the response to its last. */
export type Operation = Input &
  Output & {
    readonly client: number;
    readonly callNs: number;
    readonly returnNs: number;
  };

/** Writes `history.json` to the directory, and `history.html` if the history is not linearizable. */
export async function isLinearizable(
  history: readonly Operation[],
  { porcupine, directory, signal }: { porcupine: string; directory: string; signal: AbortSignal },
): Promise<boolean> {
  const file = join(directory, "history.json");
  writeFileSync(file, JSON.stringify(withDecidedPuts(history)));
  const args = [file, String(CHECK_SECONDS_MAX), join(directory, "history.html")];
  const verdict = (await promisify(execFile)(porcupine, args, { signal })).stdout.trim();
  if (verdict === "Ok" || verdict === "Illegal") return verdict === "Ok";
  throw new Error(`Porcupine reached no verdict on ${file} in ${CHECK_SECONDS_MAX} s`);
}

/**
 * Decides the puts whose outcome is unknown, because Porcupine's time is exponential in the number of open operations.
 * Values are unique, and every operation returns the value before it. A put therefore took effect before the first
 * response that shows its value, and one whose value is never shown has no influence on any result.
 */
function withDecidedPuts(history: readonly Operation[]): Operation[] {
  return history.flatMap((operation) => {
    if (operation.result !== null || operation.kind !== "put") return [operation];
    const { value, callNs } = operation;
    const first = history.find(({ result }) => result !== null && result - (result % VALUE_STEP) === value);
    return first === undefined ? [] : [{ ...operation, returnNs: Math.max(first.returnNs, callNs) }];
  });
}
