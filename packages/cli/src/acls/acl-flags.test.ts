import { expect, test } from "vitest";
import { type AclFlags, aclsToCreate } from "./acl-flags.ts";

const lists = { host: [], group: [], subject: [], transactionalId: [], delegationToken: [], tokenOwner: [] };
const create = (flags: object) =>
  aclsToCreate({ ...lists, principal: ["User:bob"], operation: ["READ"], ...flags } as unknown as AclFlags);

test.each(["*.pii", "a,b", "secret "])("rejects an ACL for the impossible topic %j", (name) => {
  expect(() => create({ deny: true, topic: [name] })).toThrow("would have no effect");
  expect(() => create({ allow: true, topic: [name] })).toThrow("would have no effect");
});

test("rejects an ALLOW for a host name, or with a * that is no wildcard", () => {
  expect(() => create({ topic: ["orders"], host: ["app.example"] })).toThrow("names are not resolved");
  expect(() => create({ topic: ["orders*"] })).toThrow("would not be a wildcard");
});

test("rejects a DENY for a principal with a misspelled type", () => {
  expect(() => create({ deny: true, topic: ["orders"], principal: ["user:bob"] })).toThrow("must be spelled User:");
});
