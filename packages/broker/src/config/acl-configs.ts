import { booleanConfig, type ConfigDefinition } from "./config-definition.ts";

/** Kafka's authorizer, and what it was called before version 4. */
const CLASSES = [
  "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "kafka.security.authorizer.AclAuthorizer",
] as const;

/** Whether ACLs say who may do what. */
const authorizerClass: ConfigDefinition<boolean, null> = {
  type: "string",
  default: null,
  doc: `With ${CLASSES[0]} the cluster's ACLs say who may do what, and kafka-acls changes them. Set super.users, too, or nobody can add the first one. The same on all nodes. Default: everybody may do everything.`,
  parse(text) {
    const name = text.trim();
    if (name === "" || CLASSES.some((known) => known === name)) return { ok: true, value: name !== "" };
    return {
      ok: false,
      problem: `is not supported: only ${CLASSES[0]} is, since classes for the Java machine cannot be loaded`,
    };
  },
};

/** Defines a setting whose value is a semicolon-separated list of principals. */
export const principalListConfig = (doc: string): ConfigDefinition<readonly string[], null> => ({
  type: "string",
  default: null,
  doc,
  parse(text) {
    const users = text
      .split(";")
      .map((user) => user.trim())
      .filter((user) => user !== "");
    const wrong = users.find((user) => !user.includes(":"));
    if (wrong !== undefined) return { ok: false, problem: `has ${wrong}, which needs a type: write User:${wrong}` };
    const joined = users.find((user) => /,\s*User:/.test(user));
    if (joined !== undefined) return { ok: false, problem: `has commas between users: write ; there` };
    return { ok: true, value: users };
  },
});

/** Who may do what. */
export const ACL_CONFIGS = {
  "authorizer.class.name": authorizerClass,
  "super.users": principalListConfig(
    "Who may do everything, whatever the ACLs say, as in User:admin;User:CN=ops,O=Example: separated by semicolons, since names can have commas.",
  ),
  "allow.everyone.if.no.acl.found": booleanConfig({
    default: false,
    doc: "Whether everybody may use a resource that no ACL is about. The same on all nodes.",
  }),
} as const;
