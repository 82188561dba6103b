import { readFileSync } from "node:fs";
import type { AnyApi, RequestInputOf } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import type { AccessChange } from "../../metadata/access.ts";
import { topicNamed } from "../../metadata/image.ts";
import { createTopic } from "../../metadata/testing/cluster.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { type Acl, writeAcl } from "./acls.ts";
import { OPEN_ID, SECRET_ID } from "./testing/case.ts";
import { aclsFor, type KafkaCodes, outcomeOf, SETTINGS, titledCases } from "./testing/kafka-codes.ts";

/** See `testing/generated/README.md`. */
const kafkaCodes: KafkaCodes = JSON.parse(
  readFileSync(new URL("testing/generated/kafka-4.4.0.json", import.meta.url), "utf8"),
);

const acls = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: false };
const sim = new SimNode({ seed: 12, options: { acls } });
sim.start();
const client = new SimClient(sim);
const { metadata } = assemblyOf(sim.node)!.log;

const TOPICS = { open: OPEN_ID, secret: SECRET_ID };

function prepare(wanted: readonly Acl[]): void {
  const gone = [...metadata.image.access.acls.keys()].map((key): AccessChange => ({ kind: "acls", key, value: null }));
  const added = wanted.map(writeAcl).map((key): AccessChange => ({ kind: "acls", key, value: key }));
  let pending = 1;
  const propose = (command: Parameters<typeof metadata.propose>[0]) => {
    pending++;
    metadata.propose(command, { timeoutMs: 1000 }, () => pending--);
  };
  propose({ kind: "alterAccess", changes: [...gone, ...added] });
  // An earlier allowed request may have created or deleted topics.
  for (const { name, topicId } of metadata.image.topics.values()) {
    if (!(name in TOPICS || name.startsWith("__"))) propose({ kind: "deleteTopic", topicId });
  }
  for (const [name, topicId] of Object.entries(TOPICS)) {
    if (topicNamed(metadata.image, name) === undefined) propose(createTopic({ name, topicId }));
  }
  sim.until(() => pending === 1);
}

describe("clients get the same error codes as from Apache Kafka", () => {
  const cases = titledCases();
  it.each(Object.entries(kafkaCodes))("%s", (title, codes) => {
    const { api, version = api.versionMax, request } = cases.get(title)!;
    const outcomes = SETTINGS.map((setting) => {
      prepare(aclsFor(setting, cases.get(title)!));
      const response = client.ask(api as AnyApi, request as RequestInputOf<AnyApi>, { version });
      return [setting, outcomeOf(response)];
    });
    expect(Object.fromEntries(outcomes)).toEqual(codes);
  });
});
