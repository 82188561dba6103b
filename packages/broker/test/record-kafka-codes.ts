// Records Apache Kafka's responses under each set of ACLs; see src/security/authorization/testing/generated/README.md.

import { writeFileSync } from "node:fs";
import {
  createAcls,
  createTopics,
  deleteAcls,
  deleteTopics,
  describeAcls,
  findCoordinator,
  metadata,
  saslAuthenticate,
  saslHandshake,
} from "@chronik/kafka-protocol";
import type { Acl } from "../src/security/authorization/acls.ts";
import { OPEN_ID, SECRET_ID } from "../src/security/authorization/testing/case.ts";
import { aclsFor, outcomeOf, SETTINGS, titledCases } from "../src/security/authorization/testing/kafka-codes.ts";
import { SocketClient } from "../src/testing/socket-client.ts";

const OUTPUT = new URL("../src/security/authorization/testing/generated/kafka-4.4.0.json", import.meta.url);
const ALL_ACLS = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

/** A new broker has no coordinators until a client looks for them. */
async function findCoordinators(admin: SocketClient): Promise<void> {
  for (const keyType of [0, 1]) {
    for (let isKnown = false; !isKnown;) {
      const { coordinators } = await admin.ask(findCoordinator, { keyType, coordinatorKeys: ["g"] });
      isKnown = coordinators[0]!.errorCode === 0;
    }
  }
}

/** Ensures that `open` and `secret` are the only non-internal topics, and returns their ids. */
async function prepareTopics(admin: SocketClient): Promise<ReadonlyMap<string, string>> {
  const wanted = ["open", "secret"];
  const topics = wanted.map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  for (;;) {
    const known = (await admin.ask(metadata, { topics: null })).topics;
    const ready = known.filter(({ partitions }) => partitions.every(({ leaderId }) => leaderId >= 0));
    const ids = ready
      .filter(({ name }) => wanted.includes(name!))
      .map((topic) => [topic.name!, topic.topicId] as const);
    const others = known.filter(({ name, isInternal }) => !isInternal && !wanted.includes(name!));
    if (ids.length === wanted.length && others.length === 0) return new Map(ids);
    await admin.ask(deleteTopics, { topics: others.map(({ name }) => ({ name })), timeoutMs: 5000 });
    await admin.ask(createTopics, { topics, timeoutMs: 5000 });
  }
}

async function prepareAcls(admin: SocketClient, acls: readonly Acl[]): Promise<void> {
  await admin.ask(deleteAcls, { filters: [ALL_ACLS] });
  const creations = acls.map(({ patternType, ...acl }) => ({ ...acl, resourcePatternType: patternType }));
  const { results } = await admin.ask(createAcls, { creations });
  const rejected = results.find(({ errorCode }) => errorCode !== 0);
  if (rejected !== undefined) throw new Error(rejected.errorMessage ?? "an ACL was rejected");
  for (;;) {
    const { resources } = await admin.ask(describeAcls, ALL_ACLS);
    if (resources.flatMap((resource) => resource.acls).length === acls.length) return;
  }
}

/** Returns a deep copy with the given strings replaced. */
function translated(value: unknown, texts: ReadonlyMap<unknown, string>): unknown {
  if (Array.isArray(value)) return value.map((item) => translated(item, texts));
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return texts.get(value) ?? value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, translated(inner, texts)]));
}

const [clientPort, adminPort] = process.argv.slice(2).map(Number);
if (!clientPort || !adminPort)
  throw new Error("expected a client port and an admin port; see the README beside the recorded file");
using admin = new SocketClient(adminPort);
await admin.ask(saslHandshake, { mechanism: "PLAIN" });
const { errorMessage } = await admin.ask(saslAuthenticate, { authBytes: Buffer.from("\0admin\0admin") });
if (errorMessage) throw new Error(errorMessage);
await findCoordinators(admin);
const lines: string[] = [];
for (const [title, one] of titledCases()) {
  const outcomes: Record<string, readonly string[]> = {};
  for (const setting of SETTINGS) {
    const ids = await prepareTopics(admin);
    await prepareAcls(admin, aclsFor(setting, one));
    const open = ids.get("open")!;
    const secret = ids.get("secret")!;
    const there = new Map([
      [OPEN_ID, open],
      [SECRET_ID, secret],
    ]);
    const back = new Map([
      [open, OPEN_ID],
      [secret, SECRET_ID],
    ]);
    using client = new SocketClient(clientPort);
    const response = await client.ask(one.api, translated(one.request, there) as never, one.version);
    outcomes[setting] = outcomeOf(translated(response, back));
  }
  lines.push(`${JSON.stringify(title)}: ${JSON.stringify(outcomes)}`);
  console.log(title);
}
writeFileSync(OUTPUT, `{\n${lines.join(",\n")}\n}\n`);
