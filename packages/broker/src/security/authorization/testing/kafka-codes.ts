import { errorCodes } from "@chronik/kafka-protocol";
import type { ResourceOperation, ResourceType } from "../../../ports.ts";
import { type Acl, ALL_OPERATIONS, CLUSTER, OPERATION, PATTERN, PERMISSION, RESOURCE_TYPE } from "../acls.ts";
import { type Case, OPEN_ID, SECRET_ID } from "./case.ts";
import { CLUSTER_CASES } from "./cluster-cases.ts";
import { CONFIG_CASES } from "./config-cases.ts";
import { GROUP_CASES } from "./group-cases.ts";
import { TOPIC_CASES } from "./topic-cases.ts";
import { TRANSACTION_CASES } from "./transaction-cases.ts";

/** The ACL setups under which each case runs. The ACLs cover the case's denied actions. */
export const SETTINGS = ["no rule", "allow", "deny", "prefix"] as const;
export type Setting = (typeof SETTINGS)[number];

/** Apache Kafka's results, by case title. */
export type KafkaCodes = Readonly<Record<string, Readonly<Record<Setting, readonly string[]>>>>;

const USER = "User:ANONYMOUS";

/** Returns all cases by title. Titles are stable when cases are added. */
export function titledCases(): ReadonlyMap<string, Case> {
  const titled = new Map<string, Case>();
  for (const one of [...CLUSTER_CASES, ...CONFIG_CASES, ...TOPIC_CASES, ...GROUP_CASES, ...TRANSACTION_CASES]) {
    const { api, version = api.versionMax, denied } = one;
    const title = `${api.name} v${version}: ${denied.join(", ")}`;
    titled.set(titled.has(title) ? `${title} ${JSON.stringify(one.request)}` : title, one);
  }
  return titled;
}

export function aclsFor(setting: Setting, { denied }: Case): readonly Acl[] {
  if (setting === "no rule") return [];
  const acls = denied.map((words) => aclOf(words, setting));
  if (setting !== "deny") return acls;
  const everything = Object.values(RESOURCE_TYPE).map((resourceType) => ({
    resourceType,
    patternType: PATTERN.literal,
    principal: USER,
    host: "*",
    operation: ALL_OPERATIONS,
    permissionType: PERMISSION.allow,
    resourceName: resourceType === RESOURCE_TYPE.cluster ? CLUSTER : "*",
  }));
  return [...everything, ...acls];
}

/** @param words An action such as `read topic secret`, `alter cluster` or `write any topic`. */
function aclOf(words: string, setting: Setting): Acl {
  const [operation, first, second] = words.split(" ") as [ResourceOperation, string, string | undefined];
  const type = (first === "any" ? second : first) as ResourceType;
  const name = first === "any" ? "*" : (second ?? CLUSTER);
  const isPrefix = setting === "prefix" && name !== CLUSTER && name !== "*";
  return {
    resourceType: RESOURCE_TYPE[type],
    patternType: isPrefix ? PATTERN.prefixed : PATTERN.literal,
    resourceName: isPrefix ? name.slice(0, -1) || name : name,
    principal: USER,
    host: "*",
    operation: OPERATION[operation],
    permissionType: setting === "deny" ? PERMISSION.deny : PERMISSION.allow,
  };
}

const AUTHORIZATION_ERRORS: readonly number[] = [
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  errorCodes.CLUSTER_AUTHORIZATION_FAILED,
  errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
  errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
];
const NAMES = ["name", "topic", "topicName", "topicId", "groupId", "group", "key", "transactionalId", "resourceName"];
const TOPICS: ReadonlyMap<unknown, string> = new Map([
  [OPEN_ID, "open"],
  [SECRET_ID, "secret"],
]);
const NOT_ASKED = -2147483648;

/**
 * Extracts the parts of a response that depend on permissions: authorization errors by resource, authorized operations,
 * and which test topics appear.
 */
export function outcomeOf(response: unknown): readonly string[] {
  const found = new Set<string>();
  const visit = (value: unknown, owner: string): void => {
    if (Array.isArray(value)) for (const item of value) visit(item, owner);
    else if (typeof value === "object" && value !== null && !ArrayBuffer.isView(value)) {
      const fields = value as Readonly<Record<string, unknown>>;
      const given = NAMES.map((name) => fields[name]).find((name) => typeof name === "string" && !/^0*$/.test(name));
      const name = given === undefined ? owner : (TOPICS.get(given) ?? String(given));
      // Internal topics exist only after their first use.
      if (name.startsWith("__")) return;
      if (name === "open" || name === "secret") found.add(name);
      for (const [field, inner] of Object.entries(fields)) {
        if (/errorCode$/i.test(field) && AUTHORIZATION_ERRORS.includes(inner as number)) found.add(`${name}: ${inner}`);
        else if (/authorizedOperations$/i.test(field) && inner !== NOT_ASKED) found.add(`${name}: operations ${inner}`);
        else visit(inner, name);
      }
    }
  };
  visit(response, "request");
  return [...found].sort();
}
