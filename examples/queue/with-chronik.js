// Runs the example against a Chronik node in this process.
import { startNode } from "@chronik/server";

const kafka = await startNode();
try {
  process.env.KAFKA_BROKERS = kafka.bootstrapServers;
  await import("./send-emails.js");
} finally {
  await kafka.close();
}
