import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { BrokerOptions } from "@chronik/broker";
import { META_FILE, type NodeConfigValues } from "@chronik/broker/internal";
import { decodeText } from "@chronik/common";
import { type ParsedUser, parseBootstrapUsers } from "@chronik/security";
import { formattedByKafka } from "../data-dir/kafka-directory.ts";
import { userManagement } from "./images/bitnami-users.ts";
import type { SettingsParser } from "./parse-settings.ts";

/** The maximum delay of a Node.js timer. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** The broker options for users and delegation tokens. */
export type Identities = Pick<BrokerOptions, "bootstrapUsers" | "managedUsers" | "delegationTokens">;

interface Context {
  readonly workingDir: string;
  readonly dataDir: string;
  /** Whether the node joins a running cluster instead of being an initial voter. */
  readonly joins: boolean;
}

export function resolveIdentities(values: NodeConfigValues, parser: SettingsParser, context: Context): Identities {
  const users = bootstrapUsersOf(values, parser, context);
  const management = userManagement(parser.originOf("chronik.bootstrap.users"));
  const managed = users.flatMap(({ saltPassword, hasPassword, ...user }) =>
    saltPassword && hasPassword ? [{ ...user, saltPassword, hasPassword }] : [],
  );
  const secretKey = values["delegation.token.secret.key"];
  return {
    ...(users.length > 0 && { bootstrapUsers: users }),
    ...(management !== null && { managedUsers: { ...management, users: managed } }),
    ...(secretKey && {
      delegationTokens: {
        secretKey,
        lifetimeMsMax: values["delegation.token.max.lifetime.ms"],
        expiryMs: values["delegation.token.expiry.time.ms"],
        checkIntervalMs: Math.min(values["delegation.token.expiry.check.interval.ms"], TIMER_MS_MAX),
      },
    }),
  };
}

function bootstrapUsersOf(values: NodeConfigValues, parser: SettingsParser, context: Context): readonly ParsedUser[] {
  const { "chronik.bootstrap.users": given, "chronik.bootstrap.users.file": file } = values;
  const name = given ? "chronik.bootstrap.users" : "chronik.bootstrap.users.file";
  if (given && file) {
    parser.problem(
      "chronik.bootstrap.users.file",
      "cannot be combined with chronik.bootstrap.users; remove one of them",
    );
    return [];
  }
  // Only a node that can start a new cluster needs the file, so that operators can delete the passwords afterward.
  const hasStarted = existsSync(join(context.dataDir, META_FILE)) && formattedByKafka(context.dataDir) === null;
  const isOptional = context.joins || values["cluster.bootstrap.policy"] === "never" || hasStarted;
  const remedy = "restore the file, or remove this setting if the cluster already exists";
  const bytes = file ? parser.readFile(name, resolve(context.workingDir, file), { isOptional, remedy }) : null;
  const decoded = bytes === null ? { text: given } : decodeText(bytes);
  if ("problem" in decoded) {
    if (isOptional) parser.warning(name, `is ignored, because it ${decoded.problem}`);
    else parser.problem(name, `the file ${decoded.problem}`);
    return [];
  }
  const { text } = decoded;
  if (text === "" && bytes !== null && !isOptional) parser.warning(name, "names an empty file, so no user is created");
  if (!text) return [];
  const parsed = parseBootstrapUsers(text);
  if (!parsed.ok) {
    parser.problem(name, parsed.problem);
    return [];
  }
  const enabled = values["sasl.enabled.mechanisms"].filter((mechanism) => mechanism.startsWith("SCRAM-"));
  if (enabled.length > 0 && !parsed.value.some(({ mechanism }) => enabled.includes(mechanism))) {
    const advice = "correct that before the first start, because these users are created only once";
    parser.warning(name, `has no user for ${enabled.join(" or ")}, which sasl.enabled.mechanisms lists; ${advice}`);
  }
  return parsed.value;
}
