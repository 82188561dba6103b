import { createTopics, errorCodes, fetch, joinGroup, unregisterBroker, updateFeatures } from "@chronik/kafka-protocol";
import { expect, it } from "vitest";
import { PLAINTEXT } from "./client-settings.ts";
import { Cluster } from "./cluster.ts";
import { plain } from "./sasl/plain.ts";

const { TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED } = errorCodes;
const sasl = plain({ username: "bob", password: "secret" });

it.each([
  [createTopics, "topic orders", TOPIC_AUTHORIZATION_FAILED, "may not create topic orders"],
  [fetch, { topic: "orders", partition: 2 }, TOPIC_AUTHORIZATION_FAILED, "may not read topic orders"],
  [joinGroup, "group billing", GROUP_AUTHORIZATION_FAILED, "may not read group billing"],
  [updateFeatures, "the feature level", CLUSTER_AUTHORIZATION_FAILED, "may not alter the cluster"],
  [unregisterBroker, "node 4", CLUSTER_AUTHORIZATION_FAILED, "may not alter the cluster"],
])("names the principal, operation and resource: %#", (api, what, errorCode, words) => {
  const messageFor = (settings: object) => {
    return new Cluster([], { ...PLAINTEXT, ...settings }).responseError(api, what, errorCode, "Denied.").message;
  };
  expect(messageFor({ sasl })).toBe(`authorization failed: User:bob ${words}`);
  expect(messageFor({})).toBe(`authorization failed: User:ANONYMOUS ${words}`);
  expect(messageFor({ tls: { presentsCertificate: true } })).toBe(`authorization failed: this client ${words}`);
});
