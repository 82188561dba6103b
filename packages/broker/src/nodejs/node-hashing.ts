import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import type { Hashing } from "../ports.ts";

/** The `Hashing` port, implemented with `node:crypto`. */
export const nodeHashing: Hashing = {
  hmac: (hash, key, message) => createHmac(hash, key).update(message).digest(),
  hash: (hash, bytes) => createHash(hash).update(bytes).digest(),
  saltPassword: (hash, password, salt, iterations) =>
    pbkdf2Sync(password, salt, iterations, hash === "sha256" ? 32 : 64, hash),
};
