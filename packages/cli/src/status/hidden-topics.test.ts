import type { Cluster, HealthReport } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { expect, test, vi } from "vitest";
import { checkHiddenTopics } from "./hidden-topics.ts";
import type { LogDirs } from "./log-dirs.ts";

async function check(stored: readonly string[], health?: HealthReport) {
  const describe = vi.fn(async (names: string[]) => ({
    topics: names.map((name) => {
      const isHidden = name.startsWith("hidden");
      return { name, errorCode: errorCodes[isHidden ? "TOPIC_AUTHORIZATION_FAILED" : "UNKNOWN_TOPIC_OR_PARTITION"] };
    }),
  }));
  const sizes = new Map(stored.map((topic) => [`${topic}-0`, 0]));
  const logDirs: LogDirs = { disk: null, isCordoned: false, sizes, ...(health && { health }) };
  const findings = await checkHiddenTopics({ describe } as unknown as Cluster, [{ topic: "open" }], [logDirs, null]);
  return { findings, requested: describe.mock.calls.flatMap(([names]) => names) };
}

test("hidden topics are a problem only if no node checks them", async () => {
  expect((await check(["hidden"])).findings).toMatchObject([{ kind: "hiddenTopics", isProblem: true }]);
  expect((await check(["hidden"], {} as HealthReport)).findings).toMatchObject([{ isProblem: false }]);
});

test("does not take the remaining replica of a deleted topic for a hidden one", async () => {
  expect((await check(["open", "deleted"])).findings).toEqual([]);
  expect((await check(["deleted", "hidden"])).findings).toHaveLength(1);
});

test("causes one denial rather than one for each hidden topic", async () => {
  expect((await check(["open", "hidden-a", "hidden-b"])).requested).toEqual(["hidden-a"]);
});
