import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from "node:crypto";
import { type SaslClient, type SaslExchange, untrusted } from "./exchange.ts";
import type { Password } from "./plain.ts";

const HASHES = { "SCRAM-SHA-256": "sha256", "SCRAM-SHA-512": "sha512" } as const;

export type ScramMechanism = keyof typeof HASHES;

export function isScram(mechanism: string): mechanism is ScramMechanism {
  return Object.hasOwn(HASHES, mechanism);
}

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

/**
 * The minimum in RFC 7677. Fewer iterations would make it easy for an eavesdropper or a fake server to crack the
 * password.
 */
const ITERATIONS_MIN = 4096;
/** More would take many seconds. */
const ITERATIONS_MAX = 10_000_000;
const NONCE_BYTES = 24;
/** Kafka does not support channel binding. */
const HEADER = "n,,";

/** SASL/SCRAM (RFC 5802). Both sides prove knowledge of the password without sending it. */
export function scram(options: ScramOptions): SaslClient {
  const { mechanism, username, isToken = false } = options;
  const hash = HASHES[mechanism];
  const begin = () => scramExchange({ ...options, hash, nonce: randomBytes(NONCE_BYTES).toString("base64url") });
  return { mechanism, principal: isToken ? null : `User:${username}`, begin };
}

/** @param options `nonce` must be new for each exchange. */
export function* scramExchange(options: ScramExchangeOptions): SaslExchange {
  const { hash, username, password, isToken, nonce: ownNonce } = options;
  const hmac = (key: Uint8Array, words: string) => createHmac(hash, key).update(words).digest();
  const first = `n=${saslName(username)},r=${ownNonce}${isToken ? ",tokenauth=true" : ""}`;

  const challenge = text(yield Buffer.from(`${HEADER}${first}`));
  const { nonce: bothNonces, salt, iterations } = readChallenge(challenge);
  if (!bothNonces.startsWith(ownNonce) || bothNonces === ownNonce) {
    throw untrusted("the broker's nonce does not extend the client's nonce");
  }
  const salted = pbkdf2Sync(password, salt, iterations, createHash(hash).digest().length, hash);
  const clientKey = hmac(salted, "Client Key");
  const storedKey = createHash(hash).update(clientKey).digest();
  const final = `c=${Buffer.from(HEADER).toString("base64")},r=${bothNonces}`;
  const authMessage = `${first},${challenge},${final}`;
  const signature = hmac(storedKey, authMessage);
  const proof = clientKey.map((byte, at) => byte ^ signature[at]!);

  const verdict = text(yield Buffer.from(`${final},p=${Buffer.from(proof).toString("base64")}`));
  const expected = hmac(hmac(salted, "Server Key"), authMessage);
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
  if (iterations >= ITERATIONS_MIN && iterations <= ITERATIONS_MAX) {
    return { nonce, salt: Buffer.from(salt, "base64"), iterations };
  }
  const range = `${ITERATIONS_MIN} to ${ITERATIONS_MAX}`;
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

function saslName(name: string): string {
  return name.replaceAll("=", "=3D").replaceAll(",", "=2C");
}

function text(message: Uint8Array): string {
  return Buffer.from(message).toString();
}
