import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { PersistentMap } from "../../metadata/persistent-map.ts";
import type { Authorizer, BrokerPorts, ResourceOperation, ResourceType } from "../../ports.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { AclAuthorizer } from "./acl-authorizer.ts";
import { type Acl, OPERATION, PATTERN, PERMISSION, RESOURCE_TYPE, writeAcl } from "./acls.ts";
import { authorized } from "./authorized.ts";
import { type Case, stubHandler } from "./testing/case.ts";
import { CLUSTER_CASES } from "./testing/cluster-cases.ts";
import { CONFIG_CASES } from "./testing/config-cases.ts";
import { DenyingNode } from "./testing/denying-node.ts";
import { GROUP_CASES } from "./testing/group-cases.ts";
import { OPERATION_CASES } from "./testing/operation-cases.ts";
import { TOKEN_CASES } from "./testing/token-cases.ts";
import { TOPIC_CASES } from "./testing/topic-cases.ts";
import { TRANSACTION_CASES } from "./testing/transaction-cases.ts";

const CASES = [
  CLUSTER_CASES,
  CONFIG_CASES,
  TOPIC_CASES,
  GROUP_CASES,
  TRANSACTION_CASES,
  TOKEN_CASES,
  OPERATION_CASES,
].flat();
const CLUSTER = "kafka-cluster";
const { metadata } = new DenyingNode();

/** Ways to build ACLs for an action such as `read topic secret`, `write any topic` or `alter cluster`. */
const WAYS: readonly [string, isAllowed: boolean, (words: string) => Acl[]][] = [
  ["no ACL", false, () => []],
  ["an ACL that allows it", true, (words) => [aclFor(words)]],
  [
    "another one that denies it",
    false,
    (words) => [aclFor(words), { ...aclFor(words), permissionType: PERMISSION.deny }],
  ],
  ["an ACL for a prefix", true, (words) => [prefixed(aclFor(words))]],
];

function aclFor(words: string): Acl {
  const [operation, second, third] = words.split(" ") as [ResourceOperation, string, string?];
  const isAny = second === "any";
  const [type, resourceName] = isAny ? [third, "something"] : [second, third ?? CLUSTER];
  return {
    resourceType: RESOURCE_TYPE[type as ResourceType],
    patternType: PATTERN.literal,
    resourceName,
    principal: "User:alice",
    host: "*",
    operation: OPERATION[operation],
    permissionType: PERMISSION.allow,
  };
}

function prefixed(acl: Acl): Acl {
  return { ...acl, patternType: PATTERN.prefixed, resourceName: acl.resourceName.slice(0, 1) };
}

/** Returns what reaches the handler and what the client receives. */
function outcome(one: Case, authorizer: Authorizer) {
  const { api, version = api.versionMax, request } = one;
  const requests: unknown[] = [];
  const handler = stubHandler(one, requests);
  const clock = { monotonicMs: () => 0, nowMs: () => 0 };
  const ports = { authorizer, clock, logger: new RecordingLogger() } as Partial<BrokerPorts>;
  const services = { ports, image: () => metadata.image, options: { autoCreateTopics: true } };
  const table = authorized(new Map([[api.key, handler]]), services as unknown as Services);
  return { requests, response: call(table.get(api.key)!, version, request).response };
}

/** ACLs decide the actions under test. Alice may do everything else. */
function authorizerOf(refused: readonly string[], acls: readonly Acl[]): Authorizer {
  const entries = acls.map(writeAcl).map((one) => [one, one] as const);
  const byAcls = new AclAuthorizer(
    () => ({ superUsers: new Set(), allowsEveryoneWithoutAcl: false }),
    () => PersistentMap.of(entries),
  );
  const alice = { principal: "User:alice", clientHost: "/10.0.0.1", listener: "PLAINTEXT" };
  return {
    allows: (_client, operation, type, name) => {
      const words = type === "cluster" ? `${operation} cluster` : `${operation} ${type} ${name}`;
      return !refused.includes(words) || byAcls.allows(alice, operation, type, name);
    },
    allowsAny: (_client, operation, type) =>
      !refused.includes(`${operation} any ${type}`) || byAcls.allowsAny(alice, operation, type),
  };
}

describe.each(WAYS)("with %s", (_way, isAllowed, aclsFor) => {
  const cases = CASES.map((one) => ({ one, title: `${one.api.name}: ${one.denied.join(", ")}` }));
  it.each(cases)("$title", ({ one }) => {
    const given = outcome(one, authorizerOf(one.denied, one.denied.flatMap(aclsFor)));
    if (isAllowed) expect(given).toEqual(outcome(one, authorizerOf([], [])));
    else {
      expect(given.response).toMatchObject(one.response);
      expect(given.requests).toMatchObject(one.handled === undefined ? [] : [one.handled]);
    }
  });
});
