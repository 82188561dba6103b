import { type AnyApi, alterReplicaLogDirs } from "@chronik/kafka-protocol";
import { createRestorePoint, describeTopicRestore, LATEST_POINT, restoreTopic } from "@chronik/kafka-protocol/internal";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { NO_CLUSTER, NO_TOPIC, OPEN_ID } from "../../security/authorization/testing/case.ts";
import { authorized } from "../../security/index.ts";
import { RecordingLogger } from "../../testing/recording-connection.ts";
import { type Handler, handler } from "../dispatch/handler.ts";
import type { Services } from "../dispatch/services.ts";
import { withLegacyEncodings } from "./legacy-encodings.ts";

/** The adapter and the rules, in front of operations that record their requests and respond with `result`. */
function fixture(result: object = {}, denied: readonly string[] = []) {
  const handled: unknown[] = [];
  const table = new Map<number, Handler>();
  for (const api of [createRestorePoint, restoreTopic, describeTopicRestore, alterReplicaLogDirs] as AnyApi[]) {
    const recording = handler(api, (request, _context, respond) => {
      if (api !== alterReplicaLogDirs) handled.push(request);
      respond({ ...result });
    });
    table.set(api.key, recording);
  }
  const logger = new RecordingLogger();
  const allows = (_client: unknown, operation: string, type: string, name: string): boolean =>
    !denied.includes(type === "cluster" ? `${operation} cluster` : `${operation} ${type} ${name}`);
  const services = { ports: { authorizer: { allows }, clock: { monotonicMs: () => 0 }, logger }, options: {} };
  const handlers = withLegacyEncodings(authorized(table, services as unknown as Services));
  const carrier = handlers.get(alterReplicaLogDirs.key) as Handler<typeof alterReplicaLogDirs>;
  return {
    handled,
    lines: logger.lines,
    sendJson: (backup: string) => call(carrier, 2, { backup }).response!.backup!,
    sendTyped: (api: AnyApi, request: object) => call(handlers.get(api.key)!, 0, { ...request }).response!,
  };
}

/** The JSON is that of earlier releases, and must not be changed. */
const NOW = {
  api: createRestorePoint as AnyApi,
  json: '{"kind":"now","id":"a","full":true}',
  request: { id: "a", full: true, takeOver: false },
  result: { timeMs: -1, waitsFor: null, change: "backup now --full" },
  resultJson: '{"timeMs":null,"waitsFor":null,"isNew":true}',
};
const RESTORE = {
  api: restoreTopic as AnyApi,
  json: '{"kind":"restoreTopic","id":"a","topic":"secret","name":"copy","configs":{"k":"v"},"atMs":-1,"dryRun":false}',
  request: {
    id: "a",
    topic: "secret",
    name: "copy",
    atMs: -1,
    allowPartial: false,
    configs: [{ name: "k", value: "v" }],
    dryRun: false,
    recordsOnly: false,
  },
  result: {
    timeMs: 5,
    gaps: ["g"],
    partitions: 1,
    offsets: 2,
    dataBytes: 3,
    warnings: [],
    topicId: OPEN_ID,
    change: "restore",
  },
  resultJson: `{"timeMs":5,"gaps":["g"],"partitions":1,"offsets":2,"dataBytes":3,"warnings":[],"topicId":"${OPEN_ID}"}`,
};
const STATUS = {
  api: describeTopicRestore as AnyApi,
  json: `{"kind":"restoreStatus","name":"copy","topicId":"${OPEN_ID}"}`,
  request: { name: "copy", topicId: OPEN_ID },
  result: { finished: [0], restoredBytes: 3, problem: null, isDone: true, change: "" },
  resultJson: '{"finished":[0],"restoredBytes":3,"problem":null,"isDone":true}',
};

it.each([NOW, RESTORE, STATUS])("$api.name is handled and logged alike in both encodings", (each) => {
  const { api, json, request, result, resultJson } = each;
  const { sendJson, sendTyped, handled, lines } = fixture(result);
  expect(sendJson(json)).toEqual({ errorCode: 0, response: resultJson, change: result.change });
  expect(sendTyped(api, request)).toMatchObject(result);
  expect(handled).toEqual([request, request]);
  const line = { message: "admin change", fields: { request: api.name, changed: result.change } };
  expect(lines).toMatchObject(result.change === "" ? [] : [line, line]);
});

describe.each(["typed", "legacy"])("in the %s encoding", (encoding) => {
  it.each([
    { ...NOW, denied: ["alter cluster"], errorCode: NO_CLUSTER },
    { ...STATUS, denied: ["alter cluster"], errorCode: NO_CLUSTER },
    { ...RESTORE, denied: ["alter cluster"], errorCode: NO_CLUSTER },
    { ...RESTORE, denied: ["read topic secret"], errorCode: NO_TOPIC },
    { ...RESTORE, denied: ["create cluster", "create topic copy"], errorCode: NO_TOPIC },
  ])("$api.name is denied without $denied", ({ api, json, request, result, denied, errorCode }) => {
    const { sendJson, sendTyped, handled, lines } = fixture(result, denied);
    expect(encoding === "typed" ? sendTyped(api, request) : sendJson(json)).toMatchObject({ errorCode });
    expect(handled).toEqual([]);
    expect(lines).toMatchObject([{ message: "permission denied", fields: { request: api.name } }]);
  });
});

it("a restore without a time uses the latest point", () => {
  const { sendJson, handled } = fixture();
  sendJson('{"kind":"restoreTopic","id":"a","topic":"t","name":"t","allowPartial":true,"configs":{},"dryRun":true}');
  expect(handled).toMatchObject([{ atMs: LATEST_POINT, allowPartial: true, dryRun: true }]);
});

it("a failure keeps its flags, and the attempted change is logged", () => {
  const { sendJson, lines } = fixture({
    failure: { message: "m", isTransient: true, isInProgress: true },
    change: "c",
  });
  expect(sendJson(RESTORE.json).response).toBe('{"error":"m","isTransient":true,"isInProgress":true}');
  expect(lines).toMatchObject([{ message: "admin change", fields: { request: "RestoreTopic", changed: "c" } }]);
});

const WRONG_MEMBERS = [
  { topic: ["secret"] },
  { name: null },
  { configs: undefined },
  { configs: { k: 1 } },
  { configs: ["v"] },
  { atMs: "5" },
  { atMs: LATEST_POINT },
  { dryRun: "true" },
];

it.each([
  "",
  "{",
  "null",
  "[]",
  '{"kind":"pause","attempt":"a","limitMs":1}',
  '{"kind":"now"}',
  '{"kind":"now","id":"a","takeOver":"false"}',
  '{"kind":"restoreStatus","name":1}',
  ...WRONG_MEMBERS.map((wrong) => JSON.stringify({ ...JSON.parse(RESTORE.json), ...wrong })),
])("malformed JSON reaches no operation: %s", (json) => {
  const allowed = fixture();
  expect(JSON.parse(allowed.sendJson(json).response)).toEqual({
    error: "the request is malformed, or this version does not support it",
    isTransient: false,
  });
  const denied = fixture({}, ["alter cluster"]);
  expect(denied.sendJson(json)).toEqual({ errorCode: NO_CLUSTER, response: "", change: "" });
  expect(denied.lines).toMatchObject([{ message: "permission denied" }]);
  expect([...allowed.handled, ...denied.handled]).toEqual([]);
});
