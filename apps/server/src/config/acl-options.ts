import type { BrokerOptions } from "@chronik/broker";
import type { NodeConfigValues } from "@chronik/broker/internal";
import type { SettingsParser } from "./parse-settings.ts";

/** Returns undefined if no authorizer is configured. */
export function aclOptions(values: NodeConfigValues): BrokerOptions["acls"] {
  if (!values["authorizer.class.name"]) return undefined;
  return {
    superUsers: new Set(values["super.users"]),
    allowsEveryoneWithoutAcl: values["allow.everyone.if.no.acl.found"],
  };
}

/** Warns about ACL settings that Kafka accepts silently but that are probably mistakes. */
export function checkAcls(values: NodeConfigValues, parser: SettingsParser): void {
  const isOn = values["authorizer.class.name"] === true;
  const superUsers = values["super.users"] ?? [];
  const allowsEveryone = values["allow.everyone.if.no.acl.found"];
  if (!isOn) {
    const message = "has no effect unless authorizer.class.name is set, on this node or in the cluster's metadata";
    if (superUsers.length > 0) parser.warning("super.users", message);
    if (allowsEveryone) parser.warning("allow.everyone.if.no.acl.found", message);
    return;
  }
  if (parser.textOf("authorizer.class.name").includes("AclAuthorizer")) {
    const message =
      "is treated as org.apache.kafka.metadata.authorizer.StandardAuthorizer, which replaced it in Kafka 4";
    parser.warning("authorizer.class.name", message);
  }
  if (superUsers.length === 0 && !allowsEveryone) {
    const message = "needs super.users: otherwise every operation is denied, including adding the first ACL";
    parser.warning("authorizer.class.name", message);
  }
}
