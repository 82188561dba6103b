import { wait } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { pointKey } from "../bucket/catalog.ts";
import { emptyChain } from "../bucket/chain.ts";
import { BackupError } from "../error.ts";
import { backupScope } from "../task-errors.ts";
import { verifyPoint } from "./verify.ts";

const name = { round: 1, timeMs: 0, object: "1-0123456789ab", isComplete: true };

/** Verifies a point whose only object, which has two spans, is missing. */
function verify(listed: string[]) {
  const given = (value: unknown) => wait<never>((done) => done(value as never));
  const bucket = { list: () => given(listed), read: () => given(new BackupError("OBJECT_MISSING", "a is missing")) };
  const spans = [0, 3].map((baseOffset) => ({ object: "a", size: 1, baseOffset, endOffset: baseOffset + 3 }));
  const point = { chain: () => ({ ...emptyChain(0), endOffset: 6, spans }) };
  const topics = [{ name: "clicks", topicId: "id", partitions: [{ partition: 0 }] }];
  const task = verifyPoint({ bucket, name, point, topics } as never, () => {});
  return new Promise((done) => backupScope(nodeTimers).runCatching(task, done));
}

it("names all offsets that need a missing object", async () => {
  const message = "a is missing; offsets 0 to 5 need it";
  expect(await verify([pointKey(name)])).toEqual([{ topic: "clicks", partition: 0, message }]);
});

it("does not report damage in a point that has expired meanwhile", async () => {
  expect(await verify([])).toMatchObject({ message: expect.stringContaining("has just expired") });
});
