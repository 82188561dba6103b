import { describe, expect, test } from "vitest";
import { makeBatch } from "../test/kafka-batch.ts";
import { WalFixture } from "../test/wal-fixture.ts";
import { readAll, WAL_DIRECTORY } from "../test/wal-rig.ts";
import type { PartitionLog } from "./log/partition-log.ts";

const ID = (digit: string) => digit.repeat(32);

function create(fixture: WalFixture, topic: string, topicId: string): PartitionLog {
  const log = fixture.wal.createPartition({ topicId, topic, partition: 0 });
  log.appendAsLeader([makeBatch({ baseOffset: 0, fill: topic.charCodeAt(0) })], () => {});
  fixture.settle();
  return log;
}

/** Returns the fill character of a log's only record. */
const fillOf = (log: PartitionLog | undefined) => String.fromCharCode(readAll(log!)[0]!.bytes.at(-1)!);

const directoriesOf = (fixture: WalFixture) => fixture.disk.list(WAL_DIRECTORY).filter((name) => /-\d/.test(name));

test("logs that may share a name keep their records separate", () => {
  const fixture = new WalFixture();
  const keyOf = (id: string) => ({ topicId: ID(id), topic: "orders", partition: 0 });
  create(fixture, "orders", ID("a"));
  const log = fixture.wal.createPartition({ ...keyOf("b"), mayShareName: true });
  log.appendAsLeader([makeBatch({ baseOffset: 0, fill: "b".charCodeAt(0) })], () => {});
  fixture.settle();
  fixture.cutPower(1);
  expect(["a", "b"].map((id) => fillOf(fixture.wal.partition(keyOf(id))))).toEqual(["o", "b"]);
  fixture.wal.deletePartition(keyOf("a"));
  expect(() => fixture.wal.createPartition(keyOf("c"))).toThrow("already exists");
});

describe("topics whose names differ only in case", () => {
  test("keep their records separate on a case-insensitive disk, across every kind of restart", () => {
    const fixture = new WalFixture();
    fixture.disk.ignoresCase = true;
    fixture.close();
    fixture.open();
    const read = () => ["a", "b"].map((id) => fillOf(fixture.wal.partition({ topicId: ID(id), partition: 0 })));
    create(fixture, "Orders", ID("a"));
    create(fixture, "orders", ID("b"));
    expect(directoriesOf(fixture)).toEqual(["Orders-0", "orders-0.2"]);
    expect(read()).toEqual(["O", "o"]);
    fixture.kill();
    expect(read()).toEqual(["O", "o"]);
    fixture.checkpoint();
    fixture.cutPower(1);
    expect(read()).toEqual(["O", "o"]);
    fixture.close();
    fixture.open();
    expect(read()).toEqual(["O", "o"]);
    fixture.wal.deletePartition({ topicId: ID("a"), partition: 0 });
    fixture.kill();
    expect(fillOf(fixture.wal.partition({ topicId: ID("b"), partition: 0 }))).toBe("o");
    expect(fixture.faults).toEqual([]);
  });

  test("use Kafka's directory names on a case-sensitive disk", () => {
    const fixture = new WalFixture();
    create(fixture, "Orders", ID("a"));
    create(fixture, "orders", ID("b"));
    expect(directoriesOf(fixture)).toEqual(["Orders-0", "orders-0"]);
  });

  test("that an earlier version put in one directory no longer overwrite each other", () => {
    const fixture = new WalFixture();
    create(fixture, "Orders", ID("a"));
    create(fixture, "orders", ID("b"));
    fixture.checkpoint();
    // That version left a single directory, belonging to the topic created last.
    fixture.close();
    fixture.disk.remove(`${WAL_DIRECTORY}/Orders-0`);
    fixture.disk.ignoresCase = true;
    fixture.open();
    const [first, second] = ["a", "b"].map((id) => fixture.wal.partition({ topicId: ID(id), partition: 0 })!);
    expect([first!.state, fillOf(second)]).toEqual(["quarantined", "o"]);
    first!.resetTo(0, () => {});
    fixture.settle();
    expect(fillOf(second)).toBe("o");
  });
});

describe("names of 249 characters, Kafka's maximum", () => {
  const topic = "t".repeat(249);

  test("can be reused after the topic is deleted", () => {
    const fixture = new WalFixture();
    create(fixture, topic, ID("a"));
    fixture.wal.deletePartition({ topicId: ID("a"), partition: 0 });
    create(fixture, topic, ID("b"));
    fixture.scheduler.advance(60_000);
    expect(directoriesOf(fixture)).toEqual([`${topic}-0`]);
    expect(fixture.faults).toEqual([]);
  });

  test("work with partition numbers that make the directory name too long", () => {
    const fixture = new WalFixture();
    const key = { topicId: ID("a"), partition: 1_000_000 };
    fixture.wal.createPartition({ ...key, topic });
    fixture.settle();
    fixture.kill();
    expect(fixture.wal.partition(key)).toMatchObject({ state: "online", topic, partition: 1_000_000 });
  });
});

describe("directories from a container image, which cannot be renamed", () => {
  test("are removed with their topic, so that the name can be reused", () => {
    const fixture = new WalFixture();
    create(fixture, "orders", ID("a"));
    fixture.disk.renamesFolders = false;
    fixture.wal.deletePartition({ topicId: ID("a"), partition: 0 });
    expect(fillOf(create(fixture, "orders", ID("b")))).toBe("o");
    fixture.scheduler.advance(60_000);
    expect(directoriesOf(fixture)).toEqual(["orders-0"]);
    expect(fixture.faults).toEqual([]);
  });

  test("are set aside with their contents if they are unknown", () => {
    const fixture = new WalFixture();
    fixture.disk.renamesFolders = false;
    fixture.disk.makeFolder(`${WAL_DIRECTORY}/orders-0/below`);
    fixture.disk.place(`${WAL_DIRECTORY}/orders-0/below/precious`, Uint8Array.of(1));
    expect(fillOf(create(fixture, "orders", ID("a")))).toBe("o");
    expect(fixture.disk.contents(`${WAL_DIRECTORY}/orders-0.1-stray/below/precious`)).toEqual(Uint8Array.of(1));
  });
});
