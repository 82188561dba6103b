import { expect, test } from "vitest";
import { MetadataBarrier } from "./metadata-barrier.ts";

function setup() {
  const reads: ((isCurrent: boolean) => void)[] = [];
  const retries: (() => void)[] = [];
  const passed: string[] = [];
  const set = (_delayMs: number, callback: () => void) => {
    retries.push(callback);
    return { cancel: () => {} };
  };
  const barrier = new MetadataBarrier((done) => reads.push(done), { set });
  const wait = (name: string) => {
    const waiter = () => void passed.push(name);
    barrier.wait(waiter);
    return waiter;
  };
  return { barrier, reads, retries, passed, wait };
}

test("waiters that arrive during a read share the next one", () => {
  const { reads, passed, wait } = setup();
  for (const name of ["a", "b", "c"]) wait(name);
  expect(reads).toHaveLength(1);
  reads[0]!(true);
  expect(passed).toEqual(["a"]);
  reads[1]!(true);
  expect(passed).toEqual(["a", "b", "c"]);
  expect(reads).toHaveLength(2);
});

test("a failed read is repeated only while there are waiters", () => {
  const { barrier, reads, retries, passed, wait } = setup();
  const waiter = wait("a");
  reads[0]!(false);
  retries[0]!();
  reads[1]!(false);
  barrier.cancel(waiter);
  retries[1]!();
  expect(reads).toHaveLength(2);
  wait("b");
  reads[2]!(true);
  expect(passed).toEqual(["b"]);
});
