import { once } from "node:events";
import net from "node:net";
import { Queue } from "@chronik/queue";
import { Producer } from "@platformatic/kafka";
import kafkajs from "kafkajs";
import { describe, expect, it } from "vitest";
import { type ProcessContext, type ProcessFunction, type SimulationOptions, simulate } from "../index.ts";
import {
  kafkajsTransactions,
  kafkajsWithRegistry,
  platformaticService,
  queueService,
} from "./testing/client-services.ts";

const CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;

function runOnce(service: ProcessFunction, options: Partial<SimulationOptions> = {}) {
  return simulate({ processes: { service }, seeds: 1, faults: false, durationMs: 100, check() {}, ...options });
}

function kafkajsProducer({ brokers }: ProcessContext, options: Partial<kafkajs.KafkaConfig> = {}): kafkajs.Producer {
  return new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING, ...options }).producer();
}

describe("unmodified clients pass under the default faults, repeatably", { tags: "long" }, () => {
  it.each<[string, SimulationOptions]>([
    ["KafkaJS with transactions and gzip", kafkajsTransactions],
    ["KafkaJS with the schema registry", kafkajsWithRegistry],
    ...CODECS.flatMap((codec): [string, SimulationOptions][] => [
      [`@platformatic/kafka with ${codec}`, platformaticService(codec)],
      [`@chronik/queue with ${codec}`, queueService(codec)],
    ]),
  ])("%s", async (_, service) => {
    const { runs } = await simulate({ ...service, seeds: [1, 2, 1] });
    expect(runs[2]).toEqual(runs[0]);
  });
});

it("lets a process set up a queue after another has exited during its setup", { tags: "long" }, async () => {
  const service = async ({ brokers, store }: ProcessContext) => {
    const queue = new Queue("jobs", { brokers });
    if (!(await store.get("hasExited"))) {
      await store.set("hasExited", true);
      setTimeout(() => process.exit(1), 1);
    }
    await queue.setup();
    await store.set("isSetUp", true);
    await queue.close();
  };
  await runOnce(service, { check: ({ store }) => expect(store.get("isSetUp")).toBe(true) });
});

describe("a connection to a broker", { tags: "long" }, () => {
  const user = { username: "me", password: "secret" };
  const platformatic = ({ brokers }: ProcessContext, options: object) =>
    new Producer({ clientId: "test", bootstrapBrokers: brokers, ...options }).metadata({ topics: [] });
  const raw = ({ brokers }: ProcessContext) => net.connect(9092, brokers[0]!.split(":")[0]!);

  it.each<[string, ProcessFunction, RegExp]>([
    ["TLS in KafkaJS", (context) => kafkajsProducer(context, { ssl: true }).connect(), /TLS connection.*no TLS/],
    ["TLS in Platformatic", (context) => platformatic(context, { tls: {} }), /TLS connection.*no TLS/],
    ["TLS in the queue", ({ brokers }) => new Queue("jobs", { brokers, ssl: true }).add(1), /TLS connection.*no TLS/],
    [
      "SASL in KafkaJS",
      (context) => kafkajsProducer(context, { sasl: { mechanism: "scram-sha-256", ...user } }).connect(),
      /authenticate with SASL/,
    ],
    [
      "SASL in Platformatic",
      (context) => platformatic(context, { sasl: { mechanism: "PLAIN", ...user } }),
      /authenticate with SASL/,
    ],
    ["HTTP", ({ brokers }) => fetch(`http://${brokers[0]}`), /not a Kafka request to broker 1/],
    ["an empty frame", (context) => raw(context).write(Buffer.alloc(4)), /not a Kafka request to broker 1/],
  ])("rejects %s by name", async (_, service, message) => {
    await expect(runOnce(service)).rejects.toMatchObject({ kind: "escape", message: expect.stringMatching(message) });
  });

  it("delivers records with acks=0 that were sent just before a clean exit", async () => {
    const service = async (context: ProcessContext) => {
      const producer = kafkajsProducer(context);
      await producer.connect();
      await producer.send({ topic: "audit", acks: 0, messages: [{ value: "sent before exit" }] });
      await producer.disconnect();
    };
    await runOnce(service, {
      topics: { audit: {} },
      seeds: 6,
      check: ({ records }) => expect(records("audit")).toHaveLength(1),
    });
  });

  it("closes if the broker does not know the request", async () => {
    const service = async (context: ProcessContext) => {
      const socket = raw(context).resume();
      socket.write(Buffer.from("0000000a7fff000000000001ffff", "hex"));
      await once(socket, "close");
      await context.store.set("closed", true);
    };
    await runOnce(service, { check: ({ store }) => expect(store.get("closed")).toBe(true) });
  });
});
