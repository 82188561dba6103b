import { expect, test } from "vitest";
import { RegistryState } from "../state/registry-state.ts";
import { SchemaParser } from "../state/schema-parser.ts";
import { SubjectTurn } from "./subject-turn.ts";

test("a client that disconnects while it waits loses its turn to the next", async () => {
  const ends = new Map();
  const parser = new SchemaParser({ state: new RegistryState(() => {}) }, () => expect.unreachable());
  const requests = [false, true, false].map((destroyed) => {
    const turn = new SubjectTurn(ends, { destroyed });
    return parser.settle(() => turn.acquire("a")).finally(() => turn.release());
  });
  const outcomes = await Promise.allSettled(requests);
  expect(outcomes.map(({ status }) => status)).toEqual(["fulfilled", "rejected", "fulfilled"]);
  expect(ends.size).toBe(0);
});
