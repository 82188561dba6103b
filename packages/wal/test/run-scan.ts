import { ManualTime } from "@chronik/testkit";
import { nextTurn, Scope, type Task } from "../src/tasks/index.ts";

/**
 * Runs a scan to its end, one read at a time.
 *
 * @param settle Called after each read has started, with its size. It must complete an asynchronous read.
 */
export function finishScan<Result>(scan: Task<Result>, settle: (sizeBytes: number) => void = () => {}): Result {
  const time = new ManualTime();
  const results: Result[] = [];
  let sizeBytes = 0;
  function* pacer<Value>(cost: number, read: Task<Value>): Task<Value> {
    sizeBytes = cost;
    const result = yield* read;
    yield* nextTurn();
    return result;
  }
  new Scope(time, { pacer }).run(scan, (result) => results.push(result));
  while (results.length === 0) {
    settle(sizeBytes);
    if (!time.next()) throw new Error("a read of the scan has not completed");
  }
  return results[0]!;
}
