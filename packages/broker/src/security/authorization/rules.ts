import type { AnyApi } from "@chronik/kafka-protocol";
import type { Handler } from "../../requests/index.ts";
import { CLUSTER_RULES } from "./cluster-rules.ts";
import { CONFIG_RULES } from "./config-rules.ts";
import { GROUP_RULES } from "./group-rules.ts";
import { DESCRIBE_TOPIC_PARTITIONS_RULE, METADATA_RULE } from "./metadata-rules.ts";
import { OFFSET_FETCH_RULE } from "./offset-fetch-rule.ts";
import { OPERATION_RULES } from "./operation-rules.ts";
import { PRODUCE_RULE } from "./produce-rule.ts";
import type { Rule } from "./rule.ts";
import { SHARE_DELIVERY_RULES } from "./share-delivery-rules.ts";
import { SHARE_GROUP_RULES } from "./share-group-rules.ts";
import { TOKEN_RULES } from "./token-rules.ts";
import { TOPIC_RULES } from "./topic-rules.ts";
import { TRANSACTION_RULES } from "./transaction-rules.ts";

const rules = [
  ...CLUSTER_RULES,
  ...CONFIG_RULES,
  ...TOPIC_RULES,
  ...GROUP_RULES,
  ...SHARE_GROUP_RULES,
  ...TRANSACTION_RULES,
  ...TOKEN_RULES,
  ...SHARE_DELIVERY_RULES,
  METADATA_RULE,
  DESCRIBE_TOPIC_PARTITIONS_RULE,
  OFFSET_FETCH_RULE,
  PRODUCE_RULE,
  ...Object.values(OPERATION_RULES),
] as const;

type ApiWithRule = (typeof rules)[number]["api"];

/** Compile-time check that each handler's API has a rule. */
type WithRules<Handlers extends readonly unknown[]> = {
  readonly [Index in keyof Handlers]: Handlers[Index] extends Handler<infer Api extends AnyApi>
    ? Api extends ApiWithRule
      ? Handlers[Index]
      : "this API needs a rule in security/authorization"
    : never;
};

/** Adds handlers to the node's table. A handler whose API has no rule does not compile. */
export type AddHandlers = <Handlers extends readonly unknown[]>(...handlers: Handlers & WithRules<Handlers>) => void;

/** The rules by API key. Some APIs have a rule but no handler yet. */
export const RULES: ReadonlyMap<number, Rule> = new Map(rules.map((rule) => [rule.api.key, rule as unknown as Rule]));
