import { expect, test } from "vitest";
import { makeCases } from "./cases.ts";
import { CLIENTS, type ClientName } from "./clients.ts";
import type { Materials } from "./materials.ts";
import { compare, readRecording } from "./outcomes.ts";

const FILES = { certificate: "", key: "", keyStore: "" };
const MATERIALS: Materials = {
  trusted: "",
  otherCa: "",
  jwks: "",
  server: FILES,
  otherHost: FILES,
  client: FILES,
  expiredClient: FILES,
  untrustedClient: FILES,
  tokens: { good: "", expired: "", forged: "", unsigned: "", forOthers: "" },
};

test("an Apache Kafka outcome is recorded for every case and client", () => {
  const names = makeCases(MATERIALS).map(({ name }) => name);
  const { outcomes } = readRecording();
  expect(Object.keys(outcomes)).toEqual([...new Set(names)]);
  for (const [name, byClient] of Object.entries(outcomes)) {
    expect(Object.keys(byClient).sort(), name).toEqual(Object.keys(CLIENTS).sort());
  }
});

test("a changed or unrecorded outcome is a difference", () => {
  const client: ClientName = "kafkajs";
  const ok = { outcome: "ok", detail: "" };
  const outcomes = new Map(["same", "other", "new"].map((name) => [name, ok]));
  const table = { same: { kafkajs: "ok" }, other: { kafkajs: "authentication failed", java: "ok" } };
  expect(compare(client, outcomes, table).map((difference) => difference.case)).toEqual(["other", "new"]);
});
