import { expect, test } from "vitest";
import { BackupError, rejected } from "../error.ts";
import { TierFailures } from "./tier-failures.ts";

function fixture() {
  let nowMs = 0;
  const ports = { clock: { monotonicMs: () => nowMs }, logger: { warn: () => {} } };
  const failures = new TierFailures({ host: { nodeId: 1, ports }, describe: ({ message }: Error) => message } as never);
  const partition = { topic: "clicks", key: { partition: 0 }, leadingEpoch: 0, logStart: { isTiered: true } };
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
  failures.endOutage(partition as never);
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
