import { booleanConfig, type ConfigDefinition } from "./config-definition.ts";

export const STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

/** Class names of Kafka's authorizer: the current one, and the one used before Kafka 4. */
const CLASSES = [STANDARD_AUTHORIZER, "kafka.security.authorizer.AclAuthorizer"] as const;

/** Parses to whether ACL authorization is enabled. */
const authorizerClass: ConfigDefinition<boolean, null> = {
  type: "string",
  default: null,
  doc:
    `Set to ${CLASSES[0]} to authorize requests with the cluster's ACLs, which are managed with chronik acls. ` +
    "Also set super.users, or no user can add the first ACL. By default, all requests are allowed. To turn " +
    "authorization off again, set it to an empty value on all nodes.",
  parse(text) {
    const name = text.trim();
    if (name === "" || CLASSES.some((known) => known === name)) return { ok: true, value: name !== "" };
    return {
      ok: false,
      problem: `is not supported: only ${CLASSES[0]} is, because Java classes cannot be loaded`,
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
    if (joined !== undefined) return { ok: false, problem: "separates users with commas: use semicolons instead" };
    return { ok: true, value: users };
  },
});

/** Authorization settings. */
export const ACL_CONFIGS = {
  "authorizer.class.name": authorizerClass,
  "super.users": principalListConfig(
    "Principals that are allowed every operation regardless of ACLs, as in User:admin;User:CN=ops,O=Example. The " +
      "separator is a semicolon because names can contain commas.",
  ),
  "allow.everyone.if.no.acl.found": booleanConfig({
    default: false,
    doc: "Whether all users may access a resource that has no ACLs.",
  }),
} as const;
