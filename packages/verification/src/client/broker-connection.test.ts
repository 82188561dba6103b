import { apiVersions, errorCodes, heartbeat, produce } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { BrokerConnection, type RequestOutcome } from "./broker-connection.ts";
import { ClientLifecycle } from "./client-lifecycle.ts";
import type { VersionCaps } from "./ports.ts";
import { type Incoming, ScriptedBrokers } from "./testing/scripted-brokers.ts";

function connected(versionMax: VersionCaps = {}) {
  const brokers = new ScriptedBrokers();
  const closed: string[] = [];
  const anomalies: string[] = [];
  const connection = new BrokerConnection({
    lifecycle: new ClientLifecycle(brokers.queue, brokers),
    endpoint: { host: "node1", port: 9092 },
    clientId: "c",
    versionMax,
    requestTimeoutMs: 100,
    connectTimeoutMs: 50,
    onReady: () => {},
    onClosed: (reason) => closed.push(reason),
    onAnomaly: (name) => anomalies.push(name),
  });
  const responses: RequestOutcome<typeof heartbeat>[] = [];
  const beat = (generationId: number) =>
    connection.send({
      api: heartbeat,
      body: () => ({ groupId: "g", generationId, memberId: "m" }),
      done: (response) => responses.push(response as RequestOutcome<typeof heartbeat>),
    });
  return { brokers, queue: brokers.queue, connection, closed, anomalies, responses, beat };
}

const kinds = (responses: readonly RequestOutcome<typeof heartbeat>[]) => responses.map(({ kind }) => kind);

describe("BrokerConnection", () => {
  it.each([1, 3, 1000])(
    "pipelines requests and matches responses that arrive in fragments of %i bytes",
    (fragmentBytes) => {
      const { brokers, queue, responses, beat } = connected();
      brokers.fragmentBytes = fragmentBytes;
      const waiting: Incoming<typeof heartbeat>[] = [];
      brokers.on(heartbeat, (incoming) => waiting.push(incoming));
      for (const generation of [1, 2, 3]) beat(generation);
      queue.runFor(20);
      expect(waiting.map(({ body }) => body.generationId)).toEqual([1, 2, 3]);
      expect(responses).toEqual([]);
      for (const { body, respond } of waiting) respond({ errorCode: body.generationId });
      queue.runFor(20);
      expect(responses.map((response) => response.kind === "responded" && response.body.errorCode)).toEqual([1, 2, 3]);
    },
  );

  it("uses the newest common version, up to its cap", () => {
    const { brokers, queue, beat } = connected({ Heartbeat: 2 });
    beat(1);
    queue.runFor(20);
    expect(brokers.named("Heartbeat").map(({ version }) => version)).toEqual([2]);
  });

  it("fails a request as unsent if there is no common version", () => {
    const { brokers, queue, responses, beat } = connected({ Heartbeat: -1 });
    beat(1);
    queue.runFor(20);
    expect(responses).toMatchObject([{ kind: "failed", sent: false }]);
    expect(brokers.requests).toEqual([]);
  });

  it("closes on a request timeout and reports the request as sent", () => {
    const { queue, responses, closed, beat } = connected();
    beat(1);
    queue.runFor(60);
    beat(2);
    queue.runFor(45);
    expect(closed).toHaveLength(1);
    expect(responses).toMatchObject([
      { kind: "failed", sent: true },
      { kind: "failed", sent: true },
    ]);
    beat(3);
    expect(responses).toHaveLength(2);
    queue.runFor(1);
    expect(responses[2]).toMatchObject({ kind: "failed", sent: false });
  });

  it("fails queued requests as unsent if the connection cannot be established", () => {
    const { brokers, queue, responses, closed, beat } = connected();
    brokers.down.add(1);
    beat(1);
    queue.runFor(5);
    expect(closed).toEqual(["ECONNREFUSED"]);
    expect(responses).toMatchObject([{ kind: "failed", sent: false }]);
  });

  it("fails in-flight requests when the broker disconnects", () => {
    const { brokers, queue, responses, beat } = connected();
    brokers.on(heartbeat, (incoming) => incoming.close());
    beat(1);
    queue.runFor(20);
    expect(responses).toMatchObject([{ kind: "failed", sent: true }]);
  });

  it("reports out-of-order responses and closes", () => {
    const { brokers, queue, anomalies, closed, responses, beat } = connected();
    const waiting: Incoming<typeof heartbeat>[] = [];
    brokers.on(heartbeat, (incoming) => waiting.push(incoming));
    beat(1);
    beat(2);
    queue.runFor(20);
    waiting[1]!.respond({ errorCode: errorCodes.NONE });
    waiting[0]!.respond({ errorCode: errorCodes.NONE });
    queue.runFor(20);
    expect(anomalies).toEqual(["out-of-order-response"]);
    expect(closed).toEqual(["out-of-order-response"]);
    expect(kinds(responses)).toEqual(["failed", "failed"]);
  });

  it.each([
    ["truncated", (id: number) => [0, 0, 0, 5, 0, 0, 0, id, 0]],
    ["of negative length", () => [0xff, 0xff, 0xff, 0xff]],
  ])("reports a response that is %s", (_, bytes) => {
    const { brokers, queue, anomalies, responses, beat } = connected();
    brokers.on(heartbeat, (incoming) => incoming.raw(Uint8Array.from(bytes(2))));
    beat(1);
    queue.runFor(20);
    expect(anomalies).toEqual(["undecodable-response"]);
    expect(kinds(responses)).toEqual(["failed"]);
  });

  it("does not wait for a request that has no response", () => {
    const { brokers, queue, connection, closed } = connected();
    const responses: string[] = [];
    connection.send({
      api: produce,
      expectsResponse: false,
      body: () => ({ acks: 0, timeoutMs: 10, topicData: [] }),
      done: ({ kind }) => responses.push(kind),
    });
    queue.runFor(1000);
    expect(brokers.named("Produce")).toHaveLength(1);
    expect(responses).toEqual(["posted"]);
    expect(closed).toEqual([]);
  });

  it("closes if the ApiVersions response times out", () => {
    const { brokers, queue, responses, closed, beat } = connected();
    brokers.on(apiVersions, () => {});
    beat(1);
    queue.runFor(49);
    expect(closed).toEqual([]);
    queue.runFor(2);
    expect(closed).toHaveLength(1);
    expect(responses).toMatchObject([{ kind: "failed", sent: false }]);
  });
});
