import { randomInt, randomUUID } from "node:crypto";
import type { Random } from "../ports.ts";

/** Cryptographically secure randomness from `node:crypto`. */
export const nodeRandom: Random = {
  below: (bound) => randomInt(bound),
  uuid: () => randomUUID().replaceAll("-", ""),
};

/**
 * Returns a random UUID in Kafka's format: 22 base64url characters, not starting with a dash (which would look like a
 * flag).
 */
export function drawKafkaUuid(): string {
  for (;;) {
    const text = Buffer.from(nodeRandom.uuid(), "hex").toString("base64url");
    if (!text.startsWith("-")) return text;
  }
}
