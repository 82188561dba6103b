import { describe, expect, it } from "vitest";
import { PersistentMap } from "../../metadata/persistent-map.ts";
import { AclAuthorizer } from "./acl-authorizer.ts";
import { type Acl, ALL_OPERATIONS, OPERATION, PATTERN, PERMISSION, RESOURCE_TYPE, writeAcl } from "./acls.ts";
import { SubjectAuthorizer, type SubjectOperation } from "./subject-authorizer.ts";

const alice = { principal: "User:alice", clientHost: "/10.0.0.1", listener: "SASL_SSL" };
const OPERATIONS: readonly SubjectOperation[] = ["read", "write", "delete", "describeConfigs", "alterConfigs"];
const PREFIXED = { patternType: PATTERN.prefixed };
const DENY = { permissionType: PERMISSION.deny };

function acl(resourceName: string, operation: number, more: Partial<Acl> = {}): string {
  const kind = { resourceType: RESOURCE_TYPE.topic, patternType: PATTERN.literal, permissionType: PERMISSION.allow };
  return writeAcl({ ...kind, resourceName, operation, principal: "User:alice", host: "*", ...more });
}

function stored(acls: readonly string[]): () => PersistentMap<string> {
  const map = PersistentMap.of(acls.map((each) => [each, each] as const));
  return () => map;
}

function allowed(acls: readonly string[], subject: string | null, allowsEveryoneWithoutAcl = false): string[] {
  const authorizer = new SubjectAuthorizer(() => ({ superUsers: new Set(), allowsEveryoneWithoutAcl }), stored(acls));
  return OPERATIONS.filter((operation) => authorizer.allows(alice, operation, subject));
}

describe("SubjectAuthorizer", () => {
  it("lets the key and value subjects follow their topic", () => {
    expect(allowed([acl("orders", OPERATION.read)], "orders-key")).toEqual(["read", "describeConfigs"]);
    expect(allowed([acl("orders", OPERATION.write)], "orders-value")).toEqual(["read", "write", "describeConfigs"]);
    expect(allowed([acl("orders", ALL_OPERATIONS)], "orders")).toEqual([]);
    expect(allowed([acl("orders", ALL_OPERATIONS, { host: "10.0.0.2" })], "orders-value")).toEqual([]);
  });

  it("does not apply a wildcard or a prefix for topics to other subjects", () => {
    const acls = [acl("*", ALL_OPERATIONS), acl("S", ALL_OPERATIONS, PREFIXED), acl("com", ALL_OPERATIONS, PREFIXED)];
    expect(allowed(acls, "com.example.Order")).toEqual([]);
    expect(allowed(acls, null)).toEqual([]);
  });

  it("prefers the ACLs of the subject to those of its topic", () => {
    const denied = [acl("orders", OPERATION.write), acl("Subject:orders-value", OPERATION.write, DENY)];
    expect(allowed(denied, "orders-value")).toEqual(["read", "describeConfigs"]);
    const granted = [acl("*", ALL_OPERATIONS, DENY), acl("Subject:", OPERATION.delete, PREFIXED)];
    expect(allowed(granted, "orders-value")).toEqual(["delete"]);
  });

  it("locks out a client that is denied everything on the cluster and on all topics", () => {
    const cluster = acl("kafka-cluster", ALL_OPERATIONS, { ...DENY, resourceType: RESOURCE_TYPE.cluster });
    const open = [cluster, acl("Subject:", ALL_OPERATIONS, { ...PREFIXED, principal: "User:*" })];
    for (const subject of ["orders-value", "com.example.Money"]) {
      expect(allowed(open, subject)).toEqual(OPERATIONS);
      expect(allowed([...open, acl("*", ALL_OPERATIONS, { ...DENY, host: "10.0.0.2" })], subject)).toEqual(OPERATIONS);
      expect(allowed([...open, acl("*", ALL_OPERATIONS, DENY)], subject)).toEqual([]);
      expect(allowed([cluster, acl("*", ALL_OPERATIONS, DENY)], subject, true)).toEqual([]);
    }
  });

  it("allows everyone only if neither the subject nor its topic has an ACL", () => {
    const bob = { principal: "User:bob" };
    expect(allowed([], "orders-value", true)).toEqual(OPERATIONS);
    expect(allowed([acl("orders", OPERATION.read, bob)], "orders-value", true)).toEqual([]);
    expect(allowed([acl("Subject:orders-value", OPERATION.read, bob)], "orders-value", true)).toEqual([]);
  });

  it("checks the global configuration against the cluster", () => {
    const acls = [acl("kafka-cluster", OPERATION.alterConfigs, { resourceType: RESOURCE_TYPE.cluster })];
    expect(allowed(acls, null)).toEqual(["describeConfigs", "alterConfigs"]);
  });

  it("does not count as permission to write to any topic", () => {
    const options = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: false };
    const authorizer = new AclAuthorizer(() => options, stored([acl("Subject:orders-value", OPERATION.write)]));
    expect(authorizer.allowsAny(alice, "write", "topic")).toBe(false);
  });
});
