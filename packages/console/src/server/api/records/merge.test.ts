import { expect, it } from "vitest";
import type { RecordView } from "../../../api.ts";
import { byPartition, pick, pickComplete } from "./merge.ts";

/** `partition:offset@time` */
function views(...texts: string[]): RecordView[] {
  return texts.map((text) => {
    const [partition, offset, time] = text.split(/[:@]/) as [string, string, string];
    return { partition: Number(partition), offset, timestampMs: Number(time), key: null, value: null, headers: [] };
  });
}

function positions(records: readonly RecordView[]): string {
  return records.map(({ partition, offset }) => `${partition}:${offset}`).join(" ");
}

it("picks the newest or oldest records across partitions by timestamp", () => {
  const lists = byPartition(views("0:1@10", "0:2@40", "1:5@20", "1:6@30", "2:9@5"));
  expect(positions(pick(lists, 3, "newest"))).toBe("1:5 1:6 0:2");
  expect(positions(pick(lists, 3, "oldest"))).toBe("2:9 0:1 1:5");
  expect(positions(pick(lists, 9, "newest"))).toBe("2:9 0:1 1:5 1:6 0:2");
});

it("preserves partition order regardless of producer timestamps", () => {
  const lists = byPartition(views("0:1@90", "0:2@10", "1:1@50"));
  expect(positions(pick(lists, 2, "newest"))).toBe("0:2 1:1");
  expect(positions(pick(lists, 2, "oldest"))).toBe("1:1 0:1");
});

it("ends the newest records where an unfinished partition has not been read", () => {
  const lists = byPartition(views("0:1@10", "0:2@40", "0:3@60", "1:5@50"));
  const complete = (...readBackToMs: [number, number][]) => positions(pickComplete(lists, 9, new Map(readBackToMs)));
  expect(complete()).toBe("0:1 0:2 1:5 0:3");
  expect(complete([1, 40])).toBe("0:2 1:5 0:3");
  expect(complete([0, 5], [1, 45])).toBe("1:5 0:3");
  expect(complete([2, 55])).toBe("0:3");
  expect(complete([2, 70])).toBe("");
});

it("alternates between partitions on equal timestamps", () => {
  const lists = byPartition(views("0:1@7", "0:2@7", "1:1@7", "1:2@7"));
  expect(positions(pick(lists, 2, "newest"))).toBe("1:2 0:2");
  expect(positions(pick(lists, 3, "oldest"))).toBe("0:1 1:1 0:2");
});
