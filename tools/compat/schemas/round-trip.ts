// The part that both JavaScript registry clients share. KafkaJS carries their records.
import { createRequire } from "node:module";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { type EachMessagePayload, Kafka, logLevel } from "kafkajs";
import type { Case, Version } from "./cases.ts";

interface Serializer {
  /** Registers a version, and returns its encoded value. */
  encode(version: Version): Promise<Buffer>;
  decode(bytes: Buffer): Promise<unknown>;
  /** Returns the HTTP status of the client's error. */
  statusOf(error: unknown): number | undefined;
}

/** Loads a package from the directory in which the client was installed. */
export const requireClient = createRequire(join(process.argv[2]!, "package.json"));
export const testCase = (await json(process.stdin)) as Case & { brokers: string[]; registry: string };

/** Runs the case and prints its result. */
export async function roundTrip({ encode, decode, statusOf }: Serializer): Promise<void> {
  const { brokers, topic, versions, incompatible } = testCase;
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer();
  await producer.connect();
  for (const version of versions) await producer.send({ topic, messages: [{ value: await encode(version) }] });
  await producer.disconnect();

  const rejectedWith = await encode(incompatible).then(
    () => 200,
    (error) => statusOf(error) ?? Promise.reject(error),
  );

  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 });
  await consumer.subscribe({ topic, fromBeginning: true });
  const values: Buffer[] = [];
  await new Promise<void>((resolve, reject) => {
    const eachMessage = async ({ message }: EachMessagePayload) => {
      if (values.push(message.value!) === versions.length) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  const consumed: unknown[] = [];
  for (const value of values) consumed.push(await decode(value));
  console.log(JSON.stringify({ rejectedWith, consumed }));
}
