import * as kafka from "@chronik/kafka-protocol";
import { type Case, NO_CLUSTER, NO_GROUP, NO_TOPIC, when } from "./case.ts";

const resources = [
  { resourceType: 2, resourceName: "secret" },
  { resourceType: 4, resourceName: "1" },
  { resourceType: 32, resourceName: "hidden" },
  { resourceType: 16, resourceName: "subscription" },
  { resourceType: 8, resourceName: "1" },
];
const resourceErrors = resources.map((resource, index) => ({
  ...resource,
  errorCode: [NO_TOPIC, NO_CLUSTER, NO_GROUP, NO_CLUSTER, NO_CLUSTER][index]!,
}));
const withoutConfigs = (operation: string) =>
  ["cluster", "topic secret", "group hidden"].map((on) => `${operation} ${on}`);

const ALL_NODES = { resourceType: 4, resourceName: "" };
const END_HOLD = { name: "feature.level.hold", configOperation: 1, value: null };
const changing = (...configs: { name: string; configOperation: number; value: string | null }[]) => ({
  resources: [{ ...ALL_NODES, configs }],
});
const withError = (errorCode: number) => ({ responses: [{ ...ALL_NODES, errorCode }] });
const allowed = (request: ReturnType<typeof changing>) => {
  return { request, handled: request, handlerResponse: withError(0), response: withError(0) };
};

const QUEUE_LIST = { name: "chronik.queue.topics", configOperation: 0, value: "secret" };
const DECLARING = { resources: [{ resourceType: 32, resourceName: "g", configs: [QUEUE_LIST] }] };

/** Cases for configuration requests. */
export const CONFIG_CASES: readonly Case[] = [
  ...when(
    kafka.incrementalAlterConfigs,
    {
      denied: ["read topic secret", "write topic secret", "alterConfigs topic secret"],
      request: DECLARING,
      response: { responses: [{ resourceName: "g", errorCode: NO_TOPIC }] },
    },
    { denied: ["read topic secret"], request: DECLARING, handled: DECLARING, response: {} },
  ),
  ...when(kafka.describeConfigs, {
    denied: withoutConfigs("describeConfigs"),
    request: { resources },
    response: { results: resourceErrors },
  }),
  ...[kafka.alterConfigs, kafka.incrementalAlterConfigs].flatMap((api) =>
    when(api as typeof kafka.alterConfigs, {
      denied: withoutConfigs("alterConfigs"),
      request: {
        resources: resources.map((resource) => ({ ...resource, configs: [{ name: "retention.ms", value: "5" }] })),
      },
      response: { responses: resourceErrors },
    }),
  ),
  ...when(
    kafka.incrementalAlterConfigs,
    { denied: ["alter cluster"], request: changing(END_HOLD), response: withError(NO_CLUSTER) },
    { denied: ["alter cluster"], ...allowed(changing({ ...END_HOLD, configOperation: 0, value: "true" })) },
    { denied: ["alterConfigs cluster"], ...allowed(changing(END_HOLD)) },
    {
      denied: ["alterConfigs cluster"],
      request: changing(END_HOLD, { name: "log.retention.ms", configOperation: 0, value: "5" }),
      response: withError(NO_CLUSTER),
    },
  ),
];
