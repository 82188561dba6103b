import { formatValue, invalid } from "./controls/control-error.ts";
import { callRoute } from "./controls/http/call-route.ts";
import { type JsonRecord, recordFromJson, recordToJson } from "./controls/http/json-records.ts";
import { expectOptions } from "./controls/known-options.ts";
import type { ClientSettings, ConnectOptions, DecodedRecord, RecordToProduce, RemoteKafka } from "./types.ts";

/**
 * Connects to the test controls of a node or cluster that runs in another process or thread, such as one that a
 * `globalSetup` has started. The result keeps no connection open and does not have to be closed.
 *
 * @param url The `controlUrl` of a node or cluster that was started with `httpControls: true`, or the `adminUrl` that
 *   `chronik start --ephemeral --print json` prints.
 * @throws Error if there are no test controls at that URL.
 * @example
 * ```ts
 * const kafka = await connect(inject("kafkaUrl"));
 * await kafka.failNext("Produce", "NOT_LEADER_OR_FOLLOWER", { topic: "orders" });
 * ```
 */
export async function connect(url: string, options: ConnectOptions = {}): Promise<RemoteKafka> {
  expectOptions("connect()", options);
  if (!URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol))
    throw invalid(`url must be the controlUrl of a node started with httpControls: true, not ${formatValue(url)}`);
  const base = new URL(url).pathname.replace(/\/$/, "");
  const call = <Result = void>(name: string, values: object = {}) =>
    callRoute(new URL(`${base}/test/${name}`, url), options.token, values) as Promise<Result>;
  const read = async (name: string, values: object) =>
    // The caller's options determine the type of the keys and values.
    (await call<JsonRecord[]>(name, { ...values, raw: true })).map(recordFromJson) as DecodedRecord<never, never>[];
  const clientSettings = await call<ClientSettings>("clientSettings");
  const { brokers } = clientSettings.kafkajs;
  return {
    brokers: [...brokers],
    bootstrapServers: brokers.join(","),
    schemaRegistryUrl: await call<string>("schemaRegistryUrl"),
    get clientSettings() {
      return structuredClone(clientSettings);
    },
    async createTopic(topic) {
      if (typeof topic === "string") return call("createTopic", { name: topic });
      return call("createTopic", { ...checked("a topic", topic), records: topic.records && toJson(topic.records) });
    },
    deleteTopic: (topic) => call("deleteTopic", { topic }),
    emptyTopic: (topic) => call("emptyTopic", { topic }),
    compactTopic: (topic) => call("compactTopic", { topic }),
    configureGroup: (group, configs) => call("configureGroup", { group, configs }),
    produce: async (topic, records) => call("produce", { topic, records: toJson(records) }),
    records: async (topic: string, rest?: object) => read("records", { topic, ...checked("records()", rest) }),
    untilRecords: async (topic: string, count: number, rest?: object) =>
      read("untilRecords", { topic, count, ...checked("untilRecords()", rest) }),
    failNext: async (api, error, which) => call("failNext", { api, error, ...checked(FILTER, which) }),
    delayNext: async (api, delayMs, which) => call("delayNext", { api, delayMs, ...checked(FILTER, which) }),
    disconnectNext: async (api, which) => call("disconnectNext", { api, ...checked(FILTER, which) }),
    dropNextResponse: async (api, which) => call("dropNextResponse", { api, ...checked(FILTER, which) }),
    resetFaults: () => call("resetFaults"),
    advanceTime: (ms) => call("advanceTime", { ms }),
    untilConsumed: async (group, rest) => call("untilConsumed", { group, ...checked("untilConsumed()", rest) }),
    requests: async (filter) => call("requests", checked("requests()", filter)),
    pause: (nodeId) => call("pause", { nodeId }),
    resume: (nodeId) => call("resume", { nodeId }),
  };
}

const FILTER = "a request filter";

/** Validates options before they are merged with the other arguments, which they could otherwise replace. */
function checked(owner: Parameters<typeof expectOptions>[0], options: object = {}): object {
  expectOptions(owner, options);
  return options;
}

function toJson(records: readonly RecordToProduce[]): object[] {
  if (!Array.isArray(records)) throw invalid("records must be a list");
  return records.map(recordToJson);
}
