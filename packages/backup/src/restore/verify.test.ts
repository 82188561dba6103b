import { wait } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { expect, it } from "vitest";
import { pointKey } from "../bucket/catalog.ts";
import { emptyChain, type Span } from "../bucket/chain.ts";
import { filler } from "../bucket/chain-reader.ts";
import { BackupError } from "../error.ts";
import { backupScope } from "../task-errors.ts";
import { type VerifyProgress, verifyLogs } from "./verify.ts";

const name = { round: 1, timeMs: 0, object: "1-0123456789ab", isComplete: true };

/**
 * Verifies a partition that has one span of three offsets for each character of `objects`. The object "." is intact,
 * the store fails to read "!", and any other is missing.
 */
function verify(objects: string, { listed = [pointKey(name)], progress = new Map() as VerifyProgress } = {}) {
  const given = (value: unknown) => wait<never>((done) => done(value as never));
  const read = ({ object, baseOffset, endOffset }: Span) => {
    if (object === ".") return given(filler(baseOffset, endOffset, 0).bytes);
    return given(new BackupError(object === "!" ? "STORE_FAILED" : "OBJECT_MISSING", `${object} is missing`));
  };
  const get = (key: string) => given(listed.includes(key) ? new Uint8Array() : new BackupError("OBJECT_MISSING", key));
  const bucket = { get, read };
  const spans = [...objects].map((object, at) => {
    return { object, size: 1, dataBytes: 10, baseOffset: 3 * at, endOffset: 3 * at + 3 };
  });
  const chain = { ...emptyChain(0), endOffset: 3 * spans.length, spans };
  const logs = [{ topic: "clicks", partition: 0, point: name, chain }];
  const task = verifyLogs({ bucket, name } as never, logs as never, () => {}, progress);
  return new Promise((done) => backupScope(nodeTimers).runCatching(task, done));
}

it("names all offsets that need a missing object", async () => {
  const message = "a is missing; offsets 0 to 5 need it";
  expect(await verify("aa")).toEqual([{ topic: "clicks", partition: 0, firstOffset: 0, endOffset: 6, message }]);
});

it("reports every damaged range of a partition, and merges adjacent ones", async () => {
  expect(await verify(".abbc.d.")).toMatchObject([
    { message: "a is missing; offsets 3 to 14 need it and 2 more damaged objects" },
    { message: "d is missing; offsets 18 to 20 need it" },
  ]);
});

it("resumes where the store failed, and keeps the damage that it found before", async () => {
  const progress: VerifyProgress = new Map();
  expect(await verify(".a.!.b", { progress })).toMatchObject({ code: "STORE_FAILED" });
  const copy: VerifyProgress = new Map(JSON.parse(JSON.stringify([...progress])));
  expect(await verify("!!!..b", { progress: copy })).toEqual(await verify(".a...b"));
  expect(copy.get("clicks-0")).toMatchObject({ offset: 18, readBytes: 40 });
});

it("does not report damage in a point that has expired meanwhile", async () => {
  expect(await verify("aa", { listed: [] })).toMatchObject({ message: expect.stringContaining("has just expired") });
});
