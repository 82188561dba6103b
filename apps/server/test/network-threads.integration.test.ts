import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { apiVersions, encodeBatch, encodeRequest, errorCodes, produce } from "@chronik/kafka-protocol";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { chronik as run } from "./chronik-in-process.ts";
import { ChronikProcess, eventually, findBasePort } from "./chronik-process.ts";
import { KafkaClient } from "./kafka-client.ts";

describe.each([
  ["no network threads", ["--override", "num.network.threads=0"]],
  ["four network threads", ["--override", "num.network.threads=4"]],
  [
    "network threads and test controls",
    ["--override", "num.network.threads=2", "--override", "chronik.test.controls=true"],
  ],
])("a node with %s", (_, settings) => {
  let cwd: string;
  let port: number;
  let chronik: ChronikProcess;
  let client: KafkaClient;

  beforeAll(async () => {
    cwd = mkdtempSync(join(tmpdir(), "chronik-network-"));
    port = await findBasePort();
    const ports = ["--port", `${port}`, "--raft-port", `${port + 100}`, "--admin-port", `${port + 200}`];
    chronik = new ChronikProcess(["start", ...ports, "--data", join(cwd, "data"), ...settings], { cwd });
    await chronik.prints("startup 7/7");
    client = new KafkaClient(port);
  });

  afterAll(async () => {
    chronik.signal("SIGTERM");
    const code = await chronik.exited();
    rmSync(cwd, { recursive: true });
    expect([code, chronik.stdout]).toEqual([0, expect.not.stringMatching(/network thread|session failed/)]);
  });

  it("returns every byte of large batches that several connections have produced", async () => {
    const topics = ["a", "b", "c", "d"];
    const valueFor = (text: string) => createHash("shake256", { outputLength: 150_000 }).update(text).digest("hex");
    const produceAndConsume = async (topic: string) => {
      await eventually("a leader", () => client.findTopic(topic));
      const values = Array.from({ length: 12 }, (_, at) => valueFor(`${topic} ${at}`));
      for (const value of values) expect(await client.produce(topic, value)).toBe(errorCodes.NONE);
      const consumed: string[] = [];
      // A node that has just sent several megabytes gives a new consumer only a part.
      while (consumed.length < values.length)
        consumed.push(...((await client.consume(topic, consumed.length)) as string[]));
      return consumed.length === values.length && consumed.every((value, at) => value === values[at]);
    };
    expect(await Promise.all(topics.map(produceAndConsume))).toEqual(topics.map(() => true));
  });

  it("appends all requests of a producer with acks=0 that disconnects at once", async () => {
    await eventually("a leader", () => client.findTopic("fast"));
    const records = encodeBatch({ records: [{ timestamp: 1, key: null, value: new Uint8Array(100) }] });
    const body = { acks: 0, timeoutMs: 1000, topicData: [{ name: "fast", partitionData: [{ index: 0, records }] }] };
    const request = Buffer.concat(encodeRequest({ api: produce, version: 7, correlationId: 1, clientId: "", body }));
    await connect(port, "127.0.0.1")
      .end(Buffer.concat(Array(3000).fill(request)))
      .toArray();
    await eventually("all records", async () => (await client.consumeAll("fast")).length === 3000);
  });

  it("logs the debug messages of its connections once the log level is lowered", async () => {
    const configs = (line: string) => run({ brokers: [`127.0.0.1:${port}`] }, `configs ${line} --broker-logger 1`);
    expect((await configs("describe")).output).toMatch(/^root +brokerLogger +INFO$/m);
    expect(await configs("set root=LOUD")).toEqual({ code: 1, output: expect.stringContaining("unknown log level") });
    expect((await configs("set root=DEBUG")).code).toBe(0);
    const request = encodeRequest({ api: apiVersions, version: 0, correlationId: 7, clientId: "", body: {} });
    const socket = connect(port, "127.0.0.1");
    socket.write(Buffer.concat(request));
    await once(socket, "data");
    socket.resetAndDestroy();
    await chronik.prints("DEBUG client connection failed");
    expect((await configs("describe")).output).toMatch(/^root +brokerLogger +DEBUG$/m);
    expect((await configs("set root=INFO")).code).toBe(0);
  });

  it("responds to a probe that ends its stream after its request", async () => {
    const request = encodeRequest({ api: apiVersions, version: 0, correlationId: 7, clientId: "", body: {} });
    for (let count = 0; count < 10; count++) {
      const response = Buffer.concat(await connect(port, "127.0.0.1").end(Buffer.concat(request)).toArray());
      expect(response.readInt32BE(4)).toBe(7);
    }
  });
});
