import { createHash, pbkdf2Sync, randomBytes, timingSafeEqual } from "node:crypto";
import {
  deriveScramKeys,
  SCRAM_HASHES,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  scramHmac,
  toSaslName,
} from "@chronik/credentials";
import { type SaslClient, type SaslExchange, untrusted } from "./exchange.ts";
import type { Password } from "./plain.ts";

export interface ScramOptions extends Password {
  readonly mechanism: ScramMechanism;
  /** Whether `username` and `password` are the id and HMAC of a delegation token. */
  readonly isToken?: boolean;
}

export interface ScramExchangeOptions extends Omit<ScramOptions, "mechanism"> {
  /** Hash name as used by Node.js. */
  readonly hash: string;
  readonly nonce: string;
}

/** More would take many seconds. */
const ITERATIONS_MAX = 10_000_000;
const NONCE_BYTES = 24;
/** Kafka does not support channel binding. */
const HEADER = "n,,";

/** SASL/SCRAM (RFC 5802). Both sides prove knowledge of the password without sending it. */
export function scram(options: ScramOptions): SaslClient {
  const { mechanism, username, password, isToken = false } = options;
  const hash = SCRAM_HASHES[mechanism].name;
  const begin = () => scramExchange({ ...options, hash, nonce: randomBytes(NONCE_BYTES).toString("base64url") });
  if (isToken) return { mechanism, principal: null, begin };
  return { mechanism, principal: `User:${username}`, begin, httpCredentials: () => ({ username, password }) };
}

/** @param options `nonce` must be new for each exchange. */
export function* scramExchange(options: ScramExchangeOptions): SaslExchange {
  const { hash, username, password, isToken, nonce: ownNonce } = options;
  const first = `n=${toSaslName(username)},r=${ownNonce}${isToken ? ",tokenauth=true" : ""}`;

  const challenge = text(yield Buffer.from(`${HEADER}${first}`));
  const { nonce: bothNonces, salt, iterations } = readChallenge(challenge);
  if (!bothNonces.startsWith(ownNonce) || bothNonces === ownNonce) {
    throw untrusted("the broker's nonce does not extend the client's nonce");
  }
  const salted = pbkdf2Sync(password, salt, iterations, createHash(hash).digest().length, hash);
  const { clientKey, storedKey, serverKey } = deriveScramKeys(hash, salted);
  const final = `c=${Buffer.from(HEADER).toString("base64")},r=${bothNonces}`;
  const authMessage = `${first},${challenge},${final}`;
  const signature = scramHmac(hash, storedKey, authMessage);
  const proof = clientKey.map((byte, at) => byte ^ signature[at]!);

  const verdict = text(yield Buffer.from(`${final},p=${proof.toBase64()}`));
  const expected = scramHmac(hash, serverKey, authMessage);
  const shown = Buffer.from(attribute(verdict, "v") ?? "", "base64");
  if (shown.length !== expected.length || !timingSafeEqual(shown, expected)) {
    throw untrusted("the server signature is invalid, so the broker may be an impostor");
  }
}

function readChallenge(challenge: string): { nonce: string; salt: Buffer; iterations: number } {
  const nonce = attribute(challenge, "r");
  const salt = attribute(challenge, "s");
  const digits = attribute(challenge, "i") ?? "";
  const iterations = Number(digits);
  if (!nonce || !salt || !/^\d+$/.test(digits)) {
    throw untrusted("the broker sent an invalid SCRAM message");
  }
  if (iterations >= SCRAM_ITERATIONS_MIN && iterations <= ITERATIONS_MAX) {
    return { nonce, salt: Buffer.from(salt, "base64"), iterations };
  }
  const range = `${SCRAM_ITERATIONS_MIN} to ${ITERATIONS_MAX}`;
  throw untrusted(
    `the broker requested ${iterations} iterations, outside the allowed range of ${range}; recreate the credential`,
  );
}

/** `r=…,s=…,i=…` */
function attribute(message: string, name: string): string | undefined {
  return message
    .split(",")
    .find((part) => part.startsWith(`${name}=`))
    ?.slice(2);
}

function text(message: Uint8Array): string {
  return Buffer.from(message).toString();
}
