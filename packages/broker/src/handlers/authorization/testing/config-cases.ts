import * as kafka from "@chronik/kafka-protocol";
import { type Case, NO_CLUSTER, NO_GROUP, NO_TOPIC, when } from "./case.ts";

const resources = [
  { resourceType: 2, resourceName: "secret" },
  { resourceType: 4, resourceName: "1" },
  { resourceType: 32, resourceName: "hidden" },
];
const resourceErrors = resources.map((resource, index) => ({
  ...resource,
  errorCode: [NO_TOPIC, NO_CLUSTER, NO_GROUP][index]!,
}));
const withoutConfigs = (operation: string) =>
  ["cluster", "topic secret", "group hidden"].map((on) => `${operation} ${on}`);

/** Cases for configuration requests. */
export const CONFIG_CASES: readonly Case[] = [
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
];
