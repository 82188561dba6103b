/** @module-tag long */

import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deleteTopics, encodeBatch, produce } from "@chronik/kafka-protocol";
import { afterEach, beforeEach, expect, it } from "vitest";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { sendRequest } from "./send-request.ts";

interface Span {
  readonly name: string;
  readonly traceId: string;
  readonly startTimeUnixNano: string;
  readonly endTimeUnixNano: string;
}

/** Receives OTLP/JSON exports. */
class Receiver {
  readonly #server: Server;
  readonly metrics = new Set<string>();
  /** The most recent export of metrics, as JSON. */
  lastMetrics = "";
  readonly spans: Span[] = [];
  /** The resource attributes. */
  attributes: Record<string, unknown> = {};

  constructor() {
    this.#server = createServer(async (request, response) => {
      const chunks: Buffer[] = [];
      for await (const chunk of request) chunks.push(chunk);
      this.#take(JSON.parse(String(Buffer.concat(chunks))));
      response.writeHead(200, { "content-type": "application/json" }).end("{}");
    });
  }

  async listen(): Promise<string> {
    await new Promise<void>((resolve) => this.#server.listen(0, "127.0.0.1", resolve));
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  // biome-ignore lint/suspicious/noExplicitAny: this method spells out the OTLP fields that it reads.
  #take({ resourceMetrics = [], resourceSpans = [] }: any): void {
    if (resourceMetrics.length > 0) this.lastMetrics = JSON.stringify(resourceMetrics);
    for (const { resource, scopeMetrics = [], scopeSpans = [] } of [...resourceMetrics, ...resourceSpans]) {
      for (const { key, value } of resource.attributes) this.attributes[key] = Object.values(value)[0];
      for (const { metrics } of scopeMetrics) for (const { name } of metrics) this.metrics.add(name);
      for (const { spans } of scopeSpans) this.spans.push(...spans);
    }
  }
}

let cwd: string;
const receiver = new Receiver();
let chronik: ChronikProcess | undefined;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "chronik-telemetry-"));
});
afterEach(async () => {
  chronik?.signal("SIGKILL");
  await chronik?.exited();
  receiver.close();
  rmSync(cwd, { recursive: true });
});

it("exports metrics and traces to the endpoint in the OTEL_* variables", async () => {
  const base = await findBasePort();
  const env = {
    OTEL_EXPORTER_OTLP_ENDPOINT: await receiver.listen(),
    OTEL_EXPORTER_OTLP_PROTOCOL: "http/json",
    OTEL_RESOURCE_ATTRIBUTES: "deployment.environment.name=test",
    OTEL_METRIC_EXPORT_INTERVAL: "1000",
    OTEL_METRIC_EXPORT_TIMEOUT: "1000",
    OTEL_BSP_SCHEDULE_DELAY: "100",
  };
  const flags = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  chronik = new ChronikProcess(["start", ...flags, "--topic", "orders"], { cwd, env });
  await chronik.prints("exporting telemetry with OpenTelemetry");
  const records = encodeBatch({ records: [{ timestamp: 1, key: null, value: Buffer.from("tea") }] });
  const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
  const address = { host: "127.0.0.1", port: base };
  const response = await sendRequest(address, produce, { acks: -1, timeoutMs: 30_000, topicData }, 9);
  expect(response.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
  const names = [
    "chronik.broker.records.in",
    "kafka_server_brokertopicmetrics_messagesin_total",
    "chronik.peer.refusals",
  ];
  await eventually("metrics", async () => names.every((name) => receiver.metrics.has(name)));
  await eventually("spans", async () => receiver.spans.length >= 4);
  await eventually("the topic's series", async () => receiver.lastMetrics.includes('"orders"'));
  await sendRequest(address, deleteTopics, { topicNames: ["orders"], timeoutMs: 30_000 }, 5);
  await eventually("an export without the deleted topic", async () => !receiver.lastMetrics.includes('"orders"'));
  chronik.signal("SIGTERM");
  expect(await chronik.exited()).toBe(0);
  expect(receiver.attributes).toMatchObject({
    "service.name": "chronik",
    "service.namespace": expect.stringMatching(/\w/),
    "service.instance.id": `${receiver.attributes["service.namespace"]}-1`,
    "deployment.environment.name": "test",
  });
  // The command line may contain secrets.
  expect(Object.keys(receiver.attributes).filter((name) => name.startsWith("process."))).toEqual([]);
  expect(receiver.spans.map(({ name }) => name).sort()).toEqual(["Produce", "append", "replicate", "sync"]);
  expect(new Set(receiver.spans.map(({ traceId }) => traceId)).size).toBe(1);
  for (const { startTimeUnixNano, endTimeUnixNano } of receiver.spans) {
    expect(Number(endTimeUnixNano)).toBeGreaterThanOrEqual(Number(startTimeUnixNano));
    expect(Math.abs(Number(startTimeUnixNano) / 1e6 - Date.now())).toBeLessThan(3_600_000);
  }
});

it("warns and keeps running without a collector, and exits promptly", { tags: "long" }, async () => {
  const base = await findBasePort();
  const env = {
    // Nothing listens on this port: it was found free together with the base port.
    OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: `http://127.0.0.1:${base + 2}/v1/metrics`,
    OTEL_METRIC_EXPORT_INTERVAL: "200",
    OTEL_METRIC_EXPORT_TIMEOUT: "200",
  };
  const flags = ["--port", `${base}`, "--raft-port", `${base + 100}`, "--admin-port", `${base + 200}`];
  chronik = new ChronikProcess(["start", ...flags], { cwd, env });
  await chronik.prints("OpenTelemetry reported a problem");
  expect((await fetch(`http://127.0.0.1:${base + 200}/readyz`)).status).toBe(200);
  chronik.signal("SIGTERM");
  expect(await chronik.exited()).toBe(0);
});
