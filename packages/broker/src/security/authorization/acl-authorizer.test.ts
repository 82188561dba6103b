import { expect, it, vi } from "vitest";
import { PersistentMap } from "../../metadata/persistent-map.ts";
import type { ResourceOperation, ResourceType } from "../../ports.ts";
import { AclAuthorizer } from "./acl-authorizer.ts";
import { AclIndex } from "./acl-index.ts";
import { type Acl, OPERATION, PATTERN, PERMISSION, RESOURCE_TYPE, writeAcl } from "./acls.ts";

/** Parses `allow User:alice read topic orders* from 10.0.0.1`. `orders*` is a prefix, and `from` is optional. */
function acl(words: string): string {
  const [permission, principal, operation, type, name = "", , host = "*"] = words.split(" ");
  const isPrefix = name.length > 1 && name.endsWith("*");
  const entry: Acl = {
    resourceType: RESOURCE_TYPE[type as ResourceType],
    patternType: isPrefix ? PATTERN.prefixed : PATTERN.literal,
    resourceName: isPrefix ? name.slice(0, -1) : name,
    principal: principal!,
    host,
    operation: operation === "all" ? 2 : OPERATION[operation as ResourceOperation],
    permissionType: PERMISSION[permission as "allow" | "deny"],
  };
  return writeAcl(entry);
}

function cluster(acls: readonly string[], { superUsers = [] as string[], allowsEveryoneWithoutAcl = false } = {}) {
  const mapOf = (list: readonly string[]) => PersistentMap.of(list.map(acl).map((one) => [one, one] as const));
  let current = mapOf(acls);
  const authorizer = new AclAuthorizer(
    () => ({ superUsers: new Set(superUsers), allowsEveryoneWithoutAcl }),
    () => current,
  );
  const clientOf = (principal: string, host: string) => ({ principal, clientHost: `/${host}`, listener: "PLAINTEXT" });
  return {
    change: (list: readonly string[]) => {
      current = mapOf(list);
    },
    /** Checks an action such as `User:alice read topic orders`. */
    may: (words: string, host = "10.0.0.1") => {
      const [principal, operation, type, name] = words.split(" ");
      const asked = [clientOf(principal!, host), operation as ResourceOperation, type as ResourceType] as const;
      return name === undefined ? authorizer.allowsAny(...asked) : authorizer.allows(...asked, name);
    },
    reason: (words: string) => {
      const [principal, operation, type, name] = words.split(" ");
      const client = clientOf(principal!, "10.0.0.1");
      return authorizer.reason(client, operation as ResourceOperation, type as ResourceType, name!);
    },
  };
}

it.each<[string, string[], string[], string[]]>([
  ["everything is denied without an ACL", [], [], ["User:alice read topic orders"]],
  [
    "an ACL applies to one user, operation and name",
    ["allow User:alice write topic orders"],
    ["User:alice write topic orders"],
    ["User:bob write topic orders", "User:alice read topic orders", "User:alice write topic orders2"],
  ],
  [
    "prefixes and * match names, User:* matches all users, and ALL matches all operations",
    ["allow User:alice read topic app-*", "allow User:* read group *", "allow User:bob all topic x"],
    ["User:alice read topic app-1", "User:alice read topic app-", "User:eve read group any", "User:bob delete topic x"],
    ["User:alice read topic app", "User:alice read topic my-app-1", "User:eve write group any"],
  ],
  [
    "a deny overrides an allow, however general it is",
    [
      "allow User:alice read topic orders",
      "deny User:* read topic o*",
      "allow User:bob all topic *",
      "deny User:bob write topic *",
    ],
    ["User:bob read topic payments"],
    ["User:alice read topic orders", "User:bob read topic orders", "User:bob write topic payments"],
  ],
  [
    "an allow implies describe, but a deny does not deny it",
    [
      "allow User:a read topic t",
      "allow User:b alterConfigs topic t",
      "allow User:c describe topic t",
      "deny User:c read topic t",
    ],
    ["User:a describe topic t", "User:b describeConfigs topic t", "User:c describe topic t"],
    ["User:a describeConfigs topic t", "User:b describe topic t", "User:c read topic t"],
  ],
])("%s", (_title, acls, allowed, denied) => {
  const { may } = cluster(acls);
  expect(allowed.filter((words) => !may(words))).toEqual([]);
  expect(denied.filter((words) => may(words))).toEqual([]);
});

it("follows ACL changes and keeps no stale decisions", () => {
  const { may, change } = cluster(["allow User:alice read topic orders", "allow User:alice read topic pay*"]);
  expect(may("User:alice read topic orders")).toBe(true);
  change(["allow User:alice read topic pay*", "deny User:alice read topic payments"]);
  expect(may("User:alice read topic orders")).toBe(false);
  expect(may("User:alice read topic payments")).toBe(false);
  expect(may("User:alice read topic payroll")).toBe(true);
  change([]);
  expect(may("User:alice read topic payroll")).toBe(false);
});

it("matches clients by address", () => {
  const { may } = cluster([
    "allow User:alice read topic t from 10.0.0.0/8",
    "deny User:alice read topic t from 10.0.0.2",
  ]);
  const hosts = ["10.0.0.1", "10.0.0.2", "11.0.0.1", "10.9.9.9"];
  expect(hosts.filter((host) => may("User:alice read topic t", host))).toEqual(["10.0.0.1", "10.9.9.9"]);
});

it("super users may do everything", () => {
  const { may } = cluster(["deny User:* all topic *"], { superUsers: ["User:admin"] });
  expect([may("User:admin delete topic t"), may("User:admin write topic"), may("User:eve read topic t")]).toEqual([
    true,
    true,
    false,
  ]);
});

it("if resources without ACLs are open to all, one ACL closes a resource", () => {
  const { may, change } = cluster(["allow User:alice read topic t"], { allowsEveryoneWithoutAcl: true });
  expect(may("User:bob write topic other")).toBe(true);
  expect(may("User:bob read topic t")).toBe(false);
  change([]);
  expect(may("User:bob read topic t")).toBe(true);
});

it.each<[boolean, string[]]>([
  [false, []],
  [true, ["allow User:a write topic t"]],
  [true, ["allow User:a write topic t", "deny User:a write topic other"]],
  [false, ["allow User:a write topic t", "deny User:* write topic t"]],
  [false, ["allow User:a write topic t1", "deny User:a write topic t*"]],
  [false, ["allow User:a write topic t1*", "deny User:a write topic t*"]],
  [true, ["allow User:a write topic t*", "deny User:a write topic t1*"]],
  [false, ["allow User:a all topic t", "deny User:a all topic *"]],
  [true, ["allow User:a all topic *", "deny User:a all topic t*"]],
])("write access to any topic is %s with %j", (expected, acls) => {
  expect(cluster(acls).may("User:a write topic")).toBe(expected);
});

it("reports the deciding ACL", () => {
  const { reason } = cluster(["deny User:* read topic pay*", "allow User:a read topic payments"]);
  expect(reason("User:a read topic payments")).toBe("ACL: DENY User:* READ on TOPIC PREFIXED pay from *");
  expect(reason("User:a write topic payments")).toBe("no ACL allows it");
});

it("caches no more decisions than its limit", () => {
  const find = vi.spyOn(AclIndex.prototype, "find");
  const options = { superUsers: new Set<string>(), allowsEveryoneWithoutAcl: false };
  const acls = PersistentMap.of<string>();
  const client = { principal: "User:alice", clientHost: "/10.0.0.1", listener: "PLAINTEXT" };
  const lookupsWith = (decisionsMax: number): number => {
    const authorizer = new AclAuthorizer(
      () => options,
      () => acls,
      decisionsMax,
    );
    find.mockClear();
    for (let count = 0; count < 20; count++) authorizer.allows(client, "read", "topic", `topic-${count % 10}`);
    return find.mock.calls.length;
  };
  expect([lookupsWith(100), lookupsWith(5)]).toEqual([10, 20]);
  find.mockRestore();
});
