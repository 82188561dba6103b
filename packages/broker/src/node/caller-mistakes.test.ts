import { runInNewContext } from "node:vm";
import { encodeRequest, errorCodes, metadata, produce } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { AdoptedMetadata, planRecovery, recoverQuorum } from "../inspect/index.ts";
import { nodePorts, oneNodeOptions } from "../nodejs/index.ts";
import { PEER_REQUESTS } from "../peers/index.ts";
import { RecordingConnection } from "../testing/recording-connection.ts";
import { produceBody, SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { BrokerNode } from "./broker-node.ts";

const ENDPOINT = { listener: "PLAINTEXT", host: "localhost", port: 9092 };
const IDS = { clusterId: "c", directoryId: "d", incarnation: "1".repeat(32) };
const ignore = () => {};

let sim: SimNode;
beforeEach(() => {
  sim = new SimNode({ seed: 3 });
  sim.start();
});

function resultOf<Result>(call: (done: (result: Result) => void) => void): Result {
  const results: Result[] = [];
  call((result) => results.push(result));
  sim.until(() => results.length > 0);
  return results[0]!;
}

it("an invalid call throws, and the node continues", () => {
  const { node, disk } = sim;
  const { schemaLog } = node;
  const start = { logId: "", offset: 0 };
  const sasl = { mechanisms: ["PLAIN"], begin: ignore };
  const accept = (extra: object) => node.accept(Object.assign(new RecordingConnection(), extra));
  const target = { disk, dataDir: "/data", nodeId: 1 };
  const adopted = new AdoptedMetadata({ ...IDS, nodeId: 1 });
  const { timers } = sim.scheduler;
  const calls: [() => unknown, string][] = [
    [() => node.recover(), "recover() has already been called"],
    [() => node.register([ENDPOINT], ignore), "register() has already been called"],
    [() => node.register([{ ...ENDPOINT, port: "1" as never }], ignore), "endpoints[0].port must be an integer"],
    [() => node.whenLeaderKnown(undefined as never), "callback must be a function"],
    [() => node.shutdown(undefined as never), "done must be a function"],
    [() => node.checkpoint(undefined as never), "done must be a function"],
    [() => node.canStop({ lease: "false" as never }, ignore), "options.lease must be true or false"],
    [() => node.onPeerRequest("x" as never, ignore), "request must be a Uint8Array"],
    [() => accept({ isOwn: "false" }), "connection.isOwn must be true or false"],
    [() => accept({ SASL: sasl }), "connection.SASL is a SASL provider"],
    [() => accept({ sasl: { ...sasl, mechanisms: "PLAIN" } }), "connection.sasl.mechanisms must be an array"],
    [() => accept({}).data("text" as never), "must be a Uint8Array or Buffer, but its type is string"],
    [() => accept({}).data(new Uint16Array(2) as never), "must be a Uint8Array"],
    [() => schemaLog.read(Number.NaN, ignore), "offset must be an integer"],
    [() => schemaLog.recordHighestId(-1, "", ignore), "id must be an integer"],
    [() => schemaLog.append([{ key: "k" as never, value: null }], start, ignore), "records[0].key must be"],
    [() => schemaLog.append([{ key: null, value: null }], { offset: 0 } as never, ignore), "expected.logId must be"],
    [() => planRecovery(target, ["2" as never]), "intactNodes[0] must be an integer"],
    [() => recoverQuorum(target as never, ignore), "target.defer must be a function"],
    [() => adopted.write({ ...target, defer: ignore, timers }, ignore), "already holds the metadata log of a node"],
    [() => adopted.beginProducerIdsAt(Number.NaN), "next must be an integer"],
  ];
  for (const [call, message] of calls) expect(call).toThrow(message);
  const client = new SimClient(sim);
  client.createTopic("t");
  client.produceAcked("t", ["a"]);
  expect(client.consume("t")).toEqual(["a"]);
  expect(sim.fatal).toEqual([]);
});

it("a peer response that the network rejects as too large is logged", () => {
  sim.node.onPeerRequest(Uint8Array.of(PEER_REQUESTS.clock.kind), () => {
    throw Object.assign(new Error("too large"), { code: "frameTooLarge" });
  });
  expect(sim.logger.lines.at(-1)).toMatchObject({ message: "cannot respond to a peer request" });
});

it("a startup step out of order throws", () => {
  const timers = { set: sim.scheduler.timers.set.bind(sim.scheduler.timers), defer: ignore };
  const options = oneNodeOptions({ ...IDS, dataDir: "/other" });
  const ports = nodePorts({ disk: sim.disk, timers, onViolation: () => ignore });
  const storage = { journal: { fileBytes: 1 << 18, firstFileBytes: 1 << 14 } };
  const node = new BrokerNode({ ports, options, storage, onFatal: ignore });
  node.recover();
  expect(() => node.register([ENDPOINT], ignore)).toThrow("call startRaft() before register()");
  expect(() => node.accept(new RecordingConnection())).toThrow("the node is not registered yet");
});

describe("shutdown", () => {
  it("calls every caller once, during and after it", () => {
    const results: unknown[] = [];
    const shutDown = () => sim.node.shutdown((error) => results.push(error));
    shutDown();
    shutDown();
    sim.until(() => results.length === 2);
    shutDown();
    sim.advance(1000);
    expect(results).toEqual([null, null, null]);
    expect(resultOf((done) => sim.node.checkpoint(done))).toMatchObject({
      message: expect.stringMatching(/shut down/),
    });
  });

  it("completes if the owner calls stop twice", () => {
    const twice = (stop: () => void) => [stop(), stop()];
    expect(resultOf((done) => sim.node.shutdown(done, twice))).toBeNull();
  });

  it("completes if the owner throws", () => {
    const throwing = () => {
      throw new Error("from the owner");
    };
    expect(resultOf((done) => expect(() => sim.node.shutdown(done, throwing)).toThrow("from the owner"))).toBeNull();
  });
});

describe("the caller may reuse its buffer", () => {
  it("after ClientSession.data, even if it is from another realm", () => {
    const client = new SimClient(sim);
    client.createTopic("t");
    const connection = new RecordingConnection();
    const session = sim.node.accept(connection);
    const body = produceBody("t", ["intact"]);
    const buffer: Uint8Array = runInNewContext("new Uint8Array(16)");
    const request = Buffer.concat(encodeRequest({ api: produce, version: 9, correlationId: 1, clientId: "c", body }));
    for (let at = 0; at < request.length; at += buffer.length) {
      session.data(buffer.subarray(0, request.copy(buffer, 0, at)));
      buffer.fill(0);
    }
    sim.until(() => connection.writes.length > 0);
    expect(client.consume("t")).toEqual(["intact"]);
  });

  it("after SchemaLog.append", () => {
    const key = Uint8Array.of(7);
    const { schemaLog } = sim.node;
    const isAppended = resultOf((done) => {
      schemaLog.append([{ key, value: null }], { logId: "", offset: 0 }, done);
      key.fill(0);
    });
    const page = resultOf((done) => schemaLog.read(0, done));
    expect([isAppended, page]).toMatchObject([true, { records: [{ key: Uint8Array.of(7), value: null }] }]);
  });
});

it("an authorizer that returns a promise denies the operation", () => {
  const later = () => Promise.resolve(true) as never;
  sim = new SimNode({ seed: 3, ports: { authorizer: { allows: later, allowsAny: later } } });
  sim.start();
  const { topics } = new SimClient(sim).ask(metadata, { topics: [{ name: "t" }] })!;
  expect(topics).toMatchObject([{ errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED }]);
  expect(sim.logger.lines.filter(({ message }) => message.includes("returned a promise"))).toHaveLength(1);
});
