import { PLAIN_USERS } from "@chronik/security/testing";
import { Kafka, logLevel, type SASLOptions } from "kafkajs";
import { expect, it } from "vitest";
import { startNode } from "../src/embedded/start.ts";

it("authenticates KafkaJS on a SASL listener only with the right password", async () => {
  const kafka = await startNode({
    configs: {
      "listener.security.protocol.map": "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
      "sasl.enabled.mechanisms": "PLAIN,SCRAM-SHA-256",
      "listener.name.plaintext.plain.sasl.jaas.config": PLAIN_USERS,
      "chronik.bootstrap.users": "SCRAM-SHA-256=[name=admin,password=pencil]",
    },
  });
  const topicsFor = async (sasl: SASLOptions) => {
    const admin = new Kafka({ brokers: [...kafka.brokers], sasl, logLevel: logLevel.NOTHING }).admin();
    try {
      await admin.connect();
      return await admin.listTopics();
    } finally {
      await admin.disconnect();
    }
  };
  try {
    expect(await topicsFor({ mechanism: "plain", username: "müller", password: "grün" })).toEqual([]);
    expect(await topicsFor({ mechanism: "scram-sha-256", username: "admin", password: "pencil" })).toEqual([]);
    const wrong = topicsFor({ mechanism: "scram-sha-256", username: "admin", password: "pen" });
    await expect(wrong).rejects.toThrow("the user name or the password is wrong");
  } finally {
    await kafka.close();
  }
});
