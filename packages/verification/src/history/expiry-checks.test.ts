import { expect, test } from "vitest";
import type { Evidence, Expiry } from "./evidence.ts";
import { HistoryBuilder } from "./testing/history-builder.ts";

function expired(kind: Expiry["kind"], name: string, atMs: number, periodMs = 1): Partial<Evidence> {
  const all = [{ kind, name, ...(kind === "offset" && { partition: 0 }), writtenAtMs: atMs, committedAtMs: atMs }];
  return { expiry: { offsetsMs: periodMs, transactionalIdMs: periodMs, all } };
}

test("offsets and transactional ids expire only after their period", () => {
  const history = new HistoryBuilder().commit(1, 0).transaction("x/0", "ok");
  expect(history.names(expired("offset", "g", 90, 100))).toEqual(["early-expiry"]);
  expect(history.names(expired("offset", "g", 110, 100))).toEqual([]);
  expect(history.names(expired("transactionalId", "x", 90, 100))).toEqual(["early-expiry"]);
  expect(history.names(expired("transactionalId", "x", 110, 100))).toEqual([]);
});

test("an offset is missing if and only if it has expired since the commit", () => {
  const read = (offset: number) => new HistoryBuilder().commit(1, 5).committed(null, offset);
  expect(read(-1).names(expired("offset", "g", 2.5))).toEqual([]);
  expect(read(-1).names(expired("offset", "other", 2.5))).toEqual(["lost-commit"]);
  expect(read(-1).names(expired("offset", "g", 0.5))).toEqual(["lost-commit"]);
  expect(read(5).names(expired("offset", "g", 2.5))).toEqual(["phantom-commit"]);
});

test("a generation is used again only after the group has expired", () => {
  const history = new HistoryBuilder().assigned("a", 1).assigned("b", 1);
  expect(history.names(expired("group", "g", 1.5))).toEqual([]);
  expect(history.names(expired("group", "g", 2.5))).toEqual(["two-owners"]);
});
