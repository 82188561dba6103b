import { expect, test } from "vitest";
import { BackupError, rejected } from "../error.ts";
import { FollowerError } from "./store-probe.ts";
import { TierFailures } from "./tier-failures.ts";

function fixture() {
  let nowMs = 0;
  const ports = { clock: { monotonicMs: () => nowMs }, logger: { warn: () => {} } };
  const nodes = new Map([[2, { incarnation: "first" }]]);
  const host = { nodeId: 1, ports, image: () => ({ nodes }) };
  const failures = new TierFailures({ host, describe: ({ message }: Error) => message } as never);
  const partition = {
    topic: "clicks",
    key: { partition: 0 },
    leadingSinceEpoch: 0 as number | undefined,
    config: {},
    image: { isr: [1, 2] },
    logStart: { isTiered: true },
    replica: { logStartOffset: 100 },
  };
  return {
    partition,
    failures,
    check: (error: Error | null) => failures.checked(partition as never, error),
    nodes,
    findingsLater(ms = 240_000) {
      nowMs += ms;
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

const CHANGES = [
  { leadingSinceEpoch: undefined },
  { leadingSinceEpoch: 2 },
  { logStart: { isTiered: false } },
  { state: "closed" },
  { config: { isDeleted: true } },
];

test.each(CHANGES)("the report of a check and of a read ends at once with %o", (change) => {
  const { check, failures, findingsLater, partition } = fixture();
  check(rejected("a follower has no access"));
  failures.add(partition as never, new BackupError("OBJECT_MISSING", "data/1 is missing"));
  expect(findingsLater(0)).toHaveLength(1);
  Object.assign(partition, change);
  expect(findingsLater(0)).toEqual([]);
});

test("a follower reports its failed reads, but not the end of a check that it began as the leader", () => {
  const { check, failures, findingsLater, partition } = fixture();
  partition.leadingSinceEpoch = undefined;
  check(new BackupError("OBJECT_MISSING", "data/1 is missing"));
  expect(findingsLater(0)).toEqual([]);
  failures.add(partition as never, new BackupError("OBJECT_MISSING", "data/1 is missing"));
  expect(findingsLater(0)).toHaveLength(1);
});

test.each(["restarts", "leaves the ISR"])("a follower without access is reported until it %s", (change) => {
  const { check, findingsLater, partition, nodes } = fixture();
  check(new FollowerError(2, "first", "remote.storage.url is not set"));
  expect(findingsLater()).toHaveLength(1);
  if (change === "restarts") nodes.set(2, { incarnation: "second" });
  else partition.image.isr = [1];
  expect(findingsLater(0)).toEqual([]);
});

test("an outage is reported from the second check that it fails, and the report expires before the next", () => {
  const { check, findingsLater } = fixture();
  check(new BackupError("STORE_FAILED", "timed out"));
  expect([findingsLater(0), findingsLater()]).toEqual([[], []]);
  check(new BackupError("STORE_FAILED", "timed out"));
  expect([findingsLater(0), findingsLater()]).toEqual([[expect.stringContaining("timed out")], []]);
});

test("failed reads are reported once they have lasted for seconds, and until one succeeds", () => {
  const { failures, findingsLater, partition } = fixture();
  const fail = () => {
    failures.add(partition as never, new BackupError("STORE_FAILED", "timed out"));
    return findingsLater(1000).length;
  };
  expect([fail(), fail(), fail(), fail()]).toEqual([0, 0, 0, 1]);
  failures.succeeded(partition as never, 0);
  expect([findingsLater(0).length, fail()]).toEqual([0, 0]);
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
