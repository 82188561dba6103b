import type { AnyApi, RequestInputOf } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import type { BrokerPorts } from "../../ports.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { authorized } from "./authorized.ts";
import { RULES } from "./rules.ts";
import { SECRET_ID, stubHandler } from "./testing/case.ts";
import { CLUSTER_CASES } from "./testing/cluster-cases.ts";
import { CONFIG_CASES } from "./testing/config-cases.ts";
import { DenyingNode } from "./testing/denying-node.ts";
import { GROUP_CASES } from "./testing/group-cases.ts";
import { OPERATION_CASES } from "./testing/operation-cases.ts";
import { SHARE_GROUP_CASES } from "./testing/share-group-cases.ts";
import { TOKEN_CASES } from "./testing/token-cases.ts";
import { TOPIC_CASES } from "./testing/topic-cases.ts";
import { TRANSACTION_CASES } from "./testing/transaction-cases.ts";

const cases = [
  ...CLUSTER_CASES,
  ...CONFIG_CASES,
  ...TOPIC_CASES,
  ...GROUP_CASES,
  ...SHARE_GROUP_CASES,
  ...TRANSACTION_CASES,
  ...TOKEN_CASES,
  ...OPERATION_CASES,
].map((one) => {
  const { api, version = api.versionMax } = one;
  return { ...one, version, title: `${api.name} v${version}, not allowed: ${one.denied.join(", ")}` };
});

const world = new DenyingNode();
const { client, authorizer, metadata, handlers } = world;

it("each API has a rule, and each rule has a test case", () => {
  const withCase = new Set(cases.map(({ api }) => api.key));
  expect([...handlers.values()].filter(({ api }) => !RULES.has(api.key)).map(({ api }) => api.name)).toEqual([]);
  expect([...RULES.values()].filter(({ api }) => !withCase.has(api.key)).map(({ api }) => api.name)).toEqual([]);
});

describe("the handler gets the allowed items, and the client gets Kafka's errors for the rest", () => {
  it.each(cases)("$title", (one) => {
    const { api, version, request, handled, response: expected } = one;
    world.denied = one.denied;
    const requests: unknown[] = [];
    const handler = stubHandler(one, requests);
    const services = {
      ports: {
        authorizer,
        clock: { monotonicMs: () => 0, nowMs: () => 0 },
        logger: new RecordingLogger(),
      } as Partial<BrokerPorts>,
      image: () => metadata.image,
      options: { autoCreateTopics: true },
    };
    const table = authorized(new Map([[api.key, handler]]), services as unknown as Services);
    expect(call(table.get(api.key)!, version, request).response).toMatchObject(expected);
    expect(requests).toMatchObject(handled === undefined ? [] : [handled]);
  });
});

describe("a node reveals and changes nothing that is not allowed", () => {
  const real = cases.filter(({ api, handlerResponse }) => handlers.has(api.key) && handlerResponse === undefined);
  it.each(real)("$title", ({ api, version, request, response: expected, ...one }) => {
    world.denied = one.denied;
    const topic = metadata.image.topics.get(SECRET_ID);
    const response = client.ask(api as AnyApi, request as RequestInputOf<AnyApi>, { version });
    expect(response).toEqual(among(expected));
    if (!JSON.stringify(request).includes(SECRET_ID)) expect(JSON.stringify(response)).not.toContain(SECRET_ID);
    expect(metadata.image.topics.get(SECRET_ID)).toBe(topic);
    expect(metadata.image.topicIdByName.has("hidden")).toBe(false);
  });
});

/** Matches the value, allowing lists to have any order and extra elements. */
function among(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? value : expect.arrayContaining(value.map(among));
  if (typeof value !== "object" || value === null) return value;
  return expect.objectContaining(Object.fromEntries(Object.entries(value).map(([name, one]) => [name, among(one)])));
}
