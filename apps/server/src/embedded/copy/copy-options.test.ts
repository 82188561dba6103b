import { expect, test, vi } from "vitest";
import { startCluster, startNode } from "../start.ts";
import { resolveCopyOptions } from "./copy-options.ts";

const FROM = { brokers: ["a:1", "b:2"], topics: ["orders"] };

test("a copy is bounded by default", () => {
  expect(resolveCopyOptions(FROM)).toMatchObject({ brokers: "a:1,b:2", sinceMs: null, bytesMax: 256 * 2 ** 20 });
});

test.each([
  ["1h", 6_400_000],
  ["100w", 0],
  [new Date(5), 5],
  [1_700_000_000_000, 1_700_000_000_000],
  ["1970-01-01T00:00:01Z", 1000],
])("since %j is a time", (since, sinceMs) => {
  using _ = vi.spyOn(Date, "now").mockReturnValue(10_000_000);
  expect(resolveCopyOptions({ ...FROM, since }).sinceMs).toBe(sinceMs);
});

test.each([
  [{ brokers: undefined }, "from.brokers must be a list"],
  [{ brokers: [] }, "from.brokers must be a list"],
  [{ brokers: "" }, "from.brokers: "],
  [{ brokers: "user:secret@a:1" }, /^from.brokers cannot contain credentials; use from.commandConfig$/],
  [{ topics: undefined }, "from.topics must list"],
  [{ topics: [] }, "from.topics must list"],
  [{ topics: "orders" }, "from.topics must list"],
  [{ since: "yesterday" }, 'from.since must be a duration like "1h"'],
  [{ since: new Date(Number.NaN) }, "from.since must be"],
  [{ since: 3_600_000 }, "lies before 1974"],
  [{ maxBytes: "1GB" }, "from.maxBytes must be an integer"],
  [{ commandConfig: { password: "secret" } }, /^from.commandConfig must be the path of a [\w ]+$/],
  [{ ssl: true }, "set from.commandConfig"],
  [{ sasl: {} }, "set from.commandConfig"],
  [{ url: "file:///backup" }, "has no option 'url'"],
])("%j is rejected", (from, message) => {
  expect(() => resolveCopyOptions({ ...FROM, ...from } as never)).toThrow(message);
});

test("options that contradict from are rejected before a node starts", async () => {
  const from = { brokers: "", topics: [] };
  const configs = { "chronik.mirror.bootstrap.servers": "" };
  await expect(startNode({ from, configs })).rejects.toThrow("cannot be combined with chronik.mirror");
  await expect(startCluster({ from, dataDir: "data" })).rejects.toThrow("cannot be combined with dataDir");
  await expect(startCluster({ from: { url: "file:///backup" } as never })).rejects.toThrow("use startNode()");
  await expect(startNode({ memory: true, from: { topics: [] } as never })).rejects.toThrow("or the brokers of a");
});
