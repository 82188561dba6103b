/** The computations of RFC 5802 that both sides of a SCRAM exchange need. */
import { createHash, createHmac } from "node:crypto";

/** The hash function of each mechanism: its name in Node.js and the size of its digest. */
export const SCRAM_HASHES = {
  "SCRAM-SHA-256": { name: "sha256", bytes: 32 },
  "SCRAM-SHA-512": { name: "sha512", bytes: 64 },
} as const;

export type ScramMechanism = keyof typeof SCRAM_HASHES;

/** The minimum of RFC 7677 and the default of Kafka's tools. With fewer, a password is too easy to brute-force. */
export const SCRAM_ITERATIONS_MIN = 4096;

export function isScram(mechanism: string): mechanism is ScramMechanism {
  return Object.hasOwn(SCRAM_HASHES, mechanism);
}

/** Derives the keys from a salted password. The server stores all but `clientKey`. */
export function deriveScramKeys(
  hash: string,
  saltedPassword: Uint8Array,
): Readonly<Record<"clientKey" | "storedKey" | "serverKey", Buffer>> {
  const clientKey = scramHmac(hash, saltedPassword, "Client Key");
  const storedKey = createHash(hash).update(clientKey).digest();
  return { clientKey, storedKey, serverKey: scramHmac(hash, saltedPassword, "Server Key") };
}

export function scramHmac(hash: string, key: Uint8Array, text: string): Buffer {
  return createHmac(hash, key).update(text).digest();
}
