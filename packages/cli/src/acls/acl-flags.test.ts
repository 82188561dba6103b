import { expect, test } from "vitest";
import { type AclFlags, aclsToCreate } from "./acl-flags.ts";

const lists = { host: [], group: [], subject: [], transactionalId: [], delegationToken: [], tokenOwner: [] };
const create = (flags: object) =>
  aclsToCreate({ ...lists, principal: ["User:bob"], operation: ["READ"], ...flags } as unknown as AclFlags);

test.each(["*.pii", "a,b", "secret "])("rejects a DENY for the impossible topic %j, but not an ALLOW", (name) => {
  expect(() => create({ deny: true, topic: [name] })).toThrow("would have no effect");
  expect(create({ allow: true, topic: [name] })).toHaveLength(1);
});

test("rejects a DENY for a principal with a misspelled type", () => {
  expect(() => create({ deny: true, topic: ["orders"], principal: ["user:bob"] })).toThrow("must be spelled User:");
});
