import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import type { Credentials, Logger, SaslExchange, SaslProvider, SaslStep, ScramCredential } from "@chronik/broker";
import { createAuthenticator } from "../sasl/create-authenticator.ts";

export const NOW_MS = 1_800_000_000_000;

export const PLAIN_USERS =
  'org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="wonder" user_müller="grün" "user_a,b\\"c"="x";';

/** The credentials in a test cluster's metadata. */
export class Users implements Credentials {
  readonly scramCredentials = new Map<string, ScramCredential>();
  readonly tokens = new Map<string, { owner: string; hmac: string; expiresAtMs: number }>();

  add(mechanism: string, user: string, password: string, iterations = 4096): this {
    this.scramCredentials.set(`${mechanism}/${user}`, credential(mechanism, password, iterations));
    return this;
  }

  scram(mechanism: string, user: string): ScramCredential | undefined {
    return this.scramCredentials.get(`${mechanism}/${user}`);
  }

  delegationToken(id: string) {
    return this.tokens.get(id);
  }
}

function credential(mechanism: string, password: string, iterations: number): ScramCredential {
  const salt = Buffer.from("salt of a user");
  const { hash, clientKey, serverKey } = keys(mechanism, { password, salt, iterations: Math.max(1, iterations) });
  return { salt, iterations, storedKey: createHash(hash).update(clientKey).digest(), serverKey };
}

function keys(mechanism: string, parts: { password: string; salt: Uint8Array; iterations: number }) {
  const hash = mechanism === "SCRAM-SHA-512" ? "sha512" : "sha256";
  const salted = pbkdf2Sync(parts.password, parts.salt, parts.iterations, hash === "sha512" ? 64 : 32, hash);
  const key = (name: string) => createHmac(hash, salted).update(name).digest();
  return { hash, clientKey: key("Client Key"), serverKey: key("Server Key") };
}

export function authenticatorWith(
  settings: Readonly<Record<string, string>>,
  logger: Partial<Logger> = {},
): SaslProvider {
  const clock = { nowMs: () => NOW_MS, monotonicMs: () => performance.now() };
  const quiet = { debug() {}, info() {}, warn() {}, error() {} };
  return createAuthenticator(new Map(Object.entries(settings)), { clock, logger: { ...quiet, ...logger } });
}

export function send(exchange: SaslExchange, message: string | Uint8Array): Promise<SaslStep> {
  return new Promise((done) => exchange.next(typeof message === "string" ? Buffer.from(message) : message, done));
}

/** Returns the log message for a failed authentication. */
export function logged(step: SaslStep): string | undefined {
  if (step.kind === "refused") return step.log ?? step.reason;
  return step.kind === "goesOn" ? step.failure : undefined;
}

export interface ScramClient {
  readonly user: string;
  readonly password: string;
  readonly extensions?: string;
  /** Prepended to the nonce in the final message. */
  readonly beforeNonce?: string;
  /** Modifies the final message. */
  readonly spoil?: (final: string) => string;
}

/** Runs the client side of RFC 5802. Returns the last step, after verifying the server signature. */
export async function authenticateByScram(
  sasl: SaslProvider,
  mechanism: string,
  users: Credentials,
  client: ScramClient,
) {
  const exchange = sasl.begin(mechanism, users);
  const name = client.user.replaceAll("=", "=3D").replaceAll(",", "=2C");
  const bare = `n=${name},r=fyko+d2lbbFgONRv9qkxdawL${client.extensions ?? ""}`;
  const challenge = await send(exchange, `n,,${bare}`);
  if (challenge.kind !== "goesOn") return challenge;
  const text = Buffer.from(challenge.answer).toString();
  const [, nonce, salt, iterations] = /^r=([^,]+),s=([^,]+),i=(\d+)$/.exec(text)!;
  const parts = { password: client.password, salt: Buffer.from(salt!, "base64"), iterations: Number(iterations) };
  const { hash, clientKey, serverKey } = keys(mechanism, parts);
  const withoutProof = `c=biws,r=${client.beforeNonce ?? ""}${nonce}`;
  const signed = `${bare},${text},${withoutProof}`;
  const storedKey = createHash(hash).update(clientKey).digest();
  const signature = createHmac(hash, storedKey).update(signed).digest();
  const proof = clientKey.map((byte, at) => byte ^ signature[at]!);
  const final = `${withoutProof},p=${Buffer.from(proof).toString("base64")}`;
  const last = await send(exchange, client.spoil?.(final) ?? final);
  if (last.kind !== "signedIn") return last;
  const expected = `v=${createHmac(hash, serverKey).update(signed).digest("base64")}`;
  if (Buffer.from(last.answer).toString() !== expected) throw new Error("the server does not know the password");
  return last;
}
