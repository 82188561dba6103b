/**
 * The pre-shared key derived from a cluster's secret. Neither is ever sent; both sides prove that they have the key. An
 * eavesdropper can test guesses offline, so the derivation is deliberately expensive.
 */
import { scryptSync } from "node:crypto";
import { TransportError } from "../errors.ts";

/** A pre-shared key for TLS, as {@link clusterKey} derives it. */
export interface ClusterKey {
  /** Identifies the key to the other side, which may have several. Reveals nothing about the key. */
  readonly id: string;
  readonly bytes: Uint8Array;
}

export const SECRET_LENGTH_MIN = 16;

const KEY_BYTES = 32;
const ID_BYTES = 12;
/** scrypt cost: 32 MiB and about 0.1 s. It must be the same on all nodes of a cluster. */
const COST = { N: 32_768, r: 8, p: 1, maxmem: 64 * 1024 * 1024 } as const;

/**
 * Derives the key, which takes about 0.1 s, so call it at startup. The cluster id salts the derivation.
 *
 * @throws {@link TransportError} `invalidOptions` if an argument is not a string, or the secret has fewer than 16
 * characters.
 */
export function clusterKey(secret: string, clusterId: string): ClusterKey {
  for (const [name, value] of Object.entries({ secret, "cluster id": clusterId })) {
    if (typeof value === "string") continue;
    throw new TransportError("invalidOptions", `the ${name} must be a string, but its type is ${typeof value}`);
  }
  if (secret.length < SECRET_LENGTH_MIN) {
    throw new TransportError("invalidOptions", `the secret must have at least ${SECRET_LENGTH_MIN} characters`);
  }
  const derived = scryptSync(secret, `chronik peers ${clusterId}`, KEY_BYTES + ID_BYTES, COST);
  return { id: derived.subarray(KEY_BYTES).toString("hex"), bytes: derived.subarray(0, KEY_BYTES) };
}

/** @throws {@link TransportError} `invalidOptions`. The message omits the value, which may be the secret itself. */
export function checkClusterKeys(keys: readonly ClusterKey[]): void {
  // In Jest's sandbox, a Buffer is from another realm and fails `instanceof Uint8Array`.
  if (Array.isArray(keys) && keys.every((key) => typeof key?.id === "string" && ArrayBuffer.isView(key.bytes))) return;
  throw new TransportError(
    "invalidOptions",
    "credentials.keys must be an array of keys; derive each one with clusterKey(secret, clusterId)",
  );
}
