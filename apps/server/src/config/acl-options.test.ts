import { expect, it } from "vitest";
import { loadConfig } from "./load.ts";

const STANDARD = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

function load(...overrides: string[]) {
  const { config, warnings } = loadConfig({
    file: undefined,
    environment: {},
    overrides,
    flags: [],
    workingDir: "/somewhere",
  });
  return { acls: config.broker.acls, warnings };
}

it("disables ACLs if no authorizer is set", () => {
  expect(load()).toEqual({ acls: undefined, warnings: [] });
  expect(load("authorizer.class.name=", "super.users=", "allow.everyone.if.no.acl.found=false")).toEqual({
    acls: undefined,
    warnings: [],
  });
});

it("accepts Kafka's authorizer, and super users with commas in their names", () => {
  expect(load(STANDARD, "super.users=User:admin; User:CN=ops,O=Example;")).toEqual({
    acls: { superUsers: new Set(["User:admin", "User:CN=ops,O=Example"]), allowsEveryoneWithoutAcl: false },
    warnings: [],
  });
});

it.each<[RegExp, string[]]>([
  [/needs super.users/, [STANDARD]],
  [/which replaced it/, ["authorizer.class.name=kafka.security.authorizer.AclAuthorizer", "super.users=User:a"]],
  [/super.users=User:a has no effect/, ["super.users=User:a"]],
  [/allow.everyone.if.no.acl.found=true has no effect/, ["allow.everyone.if.no.acl.found=true"]],
])("warns about a likely mistake: %s", (words, overrides) => {
  expect(load(...overrides).warnings).toEqual([expect.stringMatching(words)]);
});

it.each([
  [/only org.apache.kafka.metadata.authorizer.StandardAuthorizer is/, "authorizer.class.name=org.example.Authorizer"],
  [/has admin, which needs a type: write User:admin/, "super.users=admin"],
  [/use semicolons instead/, "super.users=User:a,User:b"],
])("rejects an invalid value: %s", (words, override) => {
  expect(() => load(override)).toThrow(words);
});
