import {
  type AnyApi,
  advertisedVersions,
  alterPartitionReassignments,
  alterReplicaLogDirs,
  apis,
  apiVersions,
  describeLogDirs,
  errorCodes,
  listOffsets,
  type RequestOf,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import {
  checkReassignments,
  createRestorePoint,
  describeHealth,
  describeQueue,
  describeTopicRestore,
  operations,
  restoreTopic,
} from "@chronik/kafka-protocol/internal";
import { describe, expect, it } from "vitest";
import { FakeCluster } from "../testing/fake-cluster.ts";

const topics = [{ name: "secret", partitions: [{ partitionIndex: 0, replicas: [1] }] }];

/** Sends an operation to a broker that advertises none, and returns what each side receives. */
async function exchange(api: AnyApi, request: object, carrier: AnyApi, carrierResponse: object) {
  const cluster = await FakeCluster.start(1);
  let carried: Record<string, unknown> = {};
  cluster.nodes[0]!.handlers.set(carrier, (body) => {
    carried = body;
    return carrierResponse;
  });
  const response = await cluster.client().request(1, api, { ...request });
  return { carried, response };
}

// The bytes are those of an earlier release, and must not be changed.
describe.each([
  {
    api: describeHealth,
    request: {},
    carrier: describeLogDirs,
    version: 5,
    requestBytes: "0101904e0101",
    responseBytes:
      "0000000000000101904e3a01000000000000000702000000010000000002026b01000274026d026102020263000001001401026c0000000000000001000000000000000200",
    expected: { health: { metadataIndex: 7, findings: [{ commands: [{ args: ["c"] }] }], backup: { ageMsMax: 2 } } },
    kafkaResponse: {},
    expectedOfKafka: { errorCode: 0, health: null },
  },
  {
    api: describeQueue,
    request: { topics, shareGroupId: "g" },
    carrier: listOffsets,
    version: 9,
    requestBytes: "ffffffff0002077365637265740200000000fffffffffffffffffffffffe000001904e050102670000",
    responseBytes:
      "00000000020773656372657402000000000000ffffffffffffffff0000000000000003ffffffff01904e2c0100" +
      "0000000000000201010000000000000004020273000000000000000000050000000000000006000000000000",
    expected: {
      topics: [
        {
          partitions: [
            {
              logStartOffset: 3,
              state: { acquiredRecords: 2, scheduler: { delayedCount: 4, schedules: [{ id: "s", nextAtMs: 6 }] } },
            },
          ],
        },
      ],
    },
    kafkaResponse: { topics: [{ partitions: [{ offset: 3 }] }] },
    expectedOfKafka: { topics: [{ partitions: [{ logStartOffset: 3, state: null }] }] },
  },
  {
    api: checkReassignments,
    request: { topics, timeoutMs: 8000 },
    carrier: alterPartitionReassignments,
    version: 1,
    requestBytes: "00001f40010101904e140207736563726574020000000002000000010000",
    responseBytes: "00000000010000000101904e14020773656372657402000000000027036e6f0000",
    expected: { responses: [{ name: "secret", partitions: [{ errorCode: 39, errorMessage: "no" }] }] },
    kafkaResponse: {},
    expectedOfKafka: { errorCode: 0, responses: [] },
  },
])("$api.name", ({ api, request, carrier, version, ...each }) => {
  it("works with an earlier node", async () => {
    const released = carrier.response.decode(Buffer.from(each.responseBytes, "hex"), version);
    const { carried, response } = await exchange(api, request, carrier, released);
    expect(Buffer.from(carrier.request.encode(carried, version)).toString("hex")).toBe(each.requestBytes);
    expect(response).toMatchObject(each.expected);
  });

  it("has no result from a broker that ignores the tagged field", async () => {
    expect((await exchange(api, request, carrier, each.kafkaResponse)).response).toMatchObject(each.expectedOfKafka);
  });
});

it.each([
  {
    api: createRestorePoint,
    request: { id: "a", full: true },
    json: { kind: "now", id: "a", full: true, takeOver: false },
    result: '{"timeMs":null,"waitsFor":"w","isNew":true}',
    expected: { timeMs: -1, waitsFor: "w" },
  },
  {
    api: restoreTopic,
    request: { id: "a", topic: "t", name: "u", configs: [{ name: "k", value: "v" }], dryRun: true },
    json: {
      kind: "restoreTopic",
      id: "a",
      topic: "t",
      name: "u",
      allowPartial: false,
      configs: { k: "v" },
      dryRun: true,
    },
    result: '{"timeMs":5,"gaps":["g"],"partitions":1,"offsets":2,"dataBytes":3,"warnings":["w"]}',
    expected: { topicId: ZERO_UUID, timeMs: 5, gaps: ["g"], partitions: 1, offsets: 2, dataBytes: 3, warnings: ["w"] },
  },
  {
    api: describeTopicRestore,
    request: { name: "u" },
    json: { kind: "restoreStatus", name: "u" },
    result: '{"finished":[0],"restoredBytes":3,"problem":"p","isDone":true}',
    expected: { finished: [0], restoredBytes: 3, problem: "p", isDone: true },
  },
])("$api.name reaches an earlier node as JSON", async ({ api, request, json, result, expected }) => {
  const { carried, response } = await exchange(api, request, alterReplicaLogDirs, { backup: { response: result } });
  expect([carried.dirs, JSON.parse(carried.backup as string)]).toEqual([[], json]);
  expect(response).toMatchObject({ errorCode: 0, failure: null, ...expected });
});

it.each([
  [null, { failure: { message: "this broker has no continuous backup; upgrade it", isTransient: false } }],
  [{ errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED }, { errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED }],
  [
    { response: '{"error":"m","isTransient":true,"isInProgress":true}' },
    { failure: { message: "m", isTransient: true, isInProgress: true } },
  ],
])("a backup operation fails if the tagged field of the response is %j", async (backup, expected) => {
  expect((await exchange(restoreTopic, {}, alterReplicaLogDirs, { backup })).response).toMatchObject(expected);
});

it("chooses the encoding for each node of a mixed cluster", async () => {
  const cluster = await FakeCluster.start(2);
  const [earlier, upgraded] = cluster.nodes;
  earlier!.handlers.set(describeLogDirs, () => ({ health: { metadataIndex: 1 } }));
  upgraded!.handlers.set(describeHealth, () => ({ health: { metadataIndex: 2 } }));
  upgraded!.handlers.set(apiVersions, ({ includeOperations }: RequestOf<typeof apiVersions>) => ({
    apiKeys: advertisedVersions(apis.values()),
    operationKeys: includeOperations ? advertisedVersions(operations.values()) : [],
  }));
  const client = cluster.client();
  expect((await client.request(1, describeHealth, {})).health?.metadataIndex).toBe(1);
  expect((await client.request(2, describeHealth, {})).health?.metadataIndex).toBe(2);
});
