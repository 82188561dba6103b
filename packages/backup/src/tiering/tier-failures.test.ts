import { expect, test } from "vitest";
import { BackupError, rejected } from "../error.ts";
import { TierFailures } from "./tier-failures.ts";

function fixture() {
  let nowMs = 0;
  const ports = { clock: { monotonicMs: () => nowMs }, logger: { warn: () => {} } };
  const failures = new TierFailures({ host: { nodeId: 1, ports }, describe: ({ message }: Error) => message } as never);
  const partition = {
    topic: "clicks",
    key: { partition: 0 },
    leadingEpoch: 0,
    logStart: { isTiered: true },
    replica: { logStartOffset: 100 },
  };
  return {
    partition,
    failures,
    check: (error: Error | null) => failures.checked(partition as never, error),
    findingsLater() {
      nowMs += 240_000;
      return [...failures.findings()].map(({ message }) => message);
    },
  };
}

test("a failed retention check is reported until one succeeds", () => {
  const { check, findingsLater, failures, partition } = fixture();
  check(rejected("a follower has no access"));
  failures.add(partition as never, new BackupError("STORE_FAILED", "a read timed out"));
  failures.succeeded(partition as never, 0);
  expect(findingsLater()).toEqual([expect.stringContaining("clicks-0: a follower has no access")]);
  check(null);
  expect(findingsLater()).toEqual([]);
});

test.each([{ leadingEpoch: undefined }, { logStart: { isTiered: false } }])("the report ends with %o", (change) => {
  const { check, findingsLater, partition } = fixture();
  check(rejected("a follower has no access"));
  Object.assign(partition, change);
  expect(findingsLater()).toEqual([]);
});

test("the report of an outage of the store expires before the next check", () => {
  const { check, findingsLater } = fixture();
  check(new BackupError("STORE_FAILED", "timed out"));
  expect(findingsLater()).toEqual([]);
});

test.each([
  [0, 50, "49"],
  [0, 300, "99"],
  [100, 300, undefined],
])("the advice for damaged offsets %i to %i names no record that is on disk", (baseOffset, endOffset, expected) => {
  const { failures, check } = fixture();
  check(new BackupError("OBJECT_MISSING", "data/1 is missing", { baseOffset, endOffset }));
  const [finding] = failures.findings();
  expect(/offsets 0 to (\d+) need/.exec(finding!.advice)?.[1]).toBe(expected);
});

test("damage is reported until the damaged records have been read", () => {
  const { failures, partition, check } = fixture();
  check(new BackupError("OBJECT_MISSING", "data/1 is missing", { baseOffset: 10, endOffset: 50 }));
  const counts = [9, 50, 10].map((offset) => {
    failures.succeeded(partition as never, offset);
    return [...failures.findings()].length;
  });
  expect(counts).toEqual([1, 1, 0]);
});

test("damage is no longer reported once its records have been trimmed", () => {
  const { failures, partition, check } = fixture();
  check(new BackupError("OBJECT_MISSING", "data/1 is missing", { baseOffset: 10, endOffset: 50 }));
  const counts = [49, 50].map((startOffset) => {
    Object.assign(partition, { startOffset });
    return [...failures.findings()].length;
  });
  expect(counts).toEqual([1, 0]);
});
