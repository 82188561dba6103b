/* Produces and consumes one record with KafkaJS for each input line. secure_client.py documents the line format. */
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import type { ConnectionOptions } from "node:tls";
import { type Consumer, Kafka, type KafkaConfig, type KafkaMessage, logLevel, type SASLOptions } from "kafkajs";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";

const MS_MAX = 10_000;

type Fields = Readonly<Record<string, string>>;

for await (const line of createInterface({ input: process.stdin })) {
  const fields = Object.fromEntries(line.split("\t").map((field) => field.split(/=(.*)/s, 2)));
  const [outcome, detail] = await within({ what: "KafkaJS", timeoutMs: 2 * MS_MAX }, roundTrip(fields)).then(
    () => ["ok", ""],
    (error: Error) => classify(error),
  );
  console.log(`${outcome}\t${detail!.replaceAll(/\s+/g, " ")}`);
}
process.exit();

async function roundTrip(fields: Fields): Promise<void> {
  const kafka = new Kafka(settings(fields));
  const topic = fields.topic!;
  const value = `${performance.timeOrigin + performance.now()}`;
  const producer = kafka.producer({ allowAutoTopicCreation: false });
  let offset: string;
  try {
    await producer.connect();
    const [result] = await producer.send({ topic, messages: [{ partition: 0, value }] });
    offset = result!.baseOffset!;
  } finally {
    await producer.disconnect();
  }
  const consumer = kafka.consumer({ groupId: `kafkajs-${value}` });
  try {
    await consumer.connect();
    await consumer.subscribe({ topic });
    const message = await readOne(consumer, { topic, offset });
    if (message.value?.toString() !== value) throw new Error("consumed a different record");
  } finally {
    await consumer.disconnect();
  }
}

function readOne(consumer: Consumer, { topic, offset }: { topic: string; offset: string }): Promise<KafkaMessage> {
  return new Promise((resolve, reject) => {
    consumer.on("consumer.crash", ({ payload }) => reject(payload.error));
    consumer.run({ eachMessage: async ({ message }) => resolve(message) }).catch(reject);
    consumer.seek({ topic, partition: 0, offset });
  });
}

function settings(fields: Fields): KafkaConfig {
  const { bootstrap, protocol } = fields;
  return {
    brokers: [bootstrap!],
    logLevel: logLevel.NOTHING,
    connectionTimeout: MS_MAX,
    retry: { retries: 0 },
    ssl: protocol!.endsWith("SSL") ? tlsOptions(fields) : false,
    ...(protocol!.startsWith("SASL") ? { sasl: saslOptions(fields) } : {}),
  };
}

function tlsOptions({ ca, certificate, key }: Fields): ConnectionOptions {
  const own = certificate === undefined ? {} : { cert: readFileSync(certificate), key: readFileSync(key!) };
  return { ca: readFileSync(ca!), ...own };
}

function saslOptions({ mechanism, user, password, token }: Fields): SASLOptions {
  if (mechanism === "OAUTHBEARER") {
    return { mechanism: "oauthbearer", oauthBearerProvider: async () => ({ value: token! }) };
  }
  return { mechanism: mechanism!.toLowerCase() as "plain", username: user!, password: password! };
}

/** Classifies an error. KafkaJS passes on the TLS messages of Node.js and OpenSSL. */
function classify(error: Error): [outcome: string, detail: string] {
  const detail = `${error.name}: ${error.message}`;
  const outcomes: readonly [RegExp, string][] = [
    [/KafkaJSSASLAuthenticationError/, "authentication failed"],
    [/does not support the requested SASL mechanism/, "mechanism rejected"],
    [/current SASL state/, "illegal SASL state"],
    [/does not match certificate/, "wrong host"],
    [/unable to verify|self-signed certificate/, "server not trusted"],
    [/alert/, "rejected in the TLS handshake"],
    [/Closed connection|socket disconnected/, "disconnected"],
    [/waited|timeout/, "no response"],
  ];
  return [outcomes.find(([pattern]) => pattern.test(detail))?.[1] ?? error.name, detail];
}
