import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import type { Credentials, SaslExchange, SaslStep, ScramCredential } from "@chronik/broker";
import { SCRAM_ITERATIONS_MIN, type ScramMechanism, scramHmac } from "@chronik/credentials";
import { INVALID_CREDENTIALS, impersonationRejected, type Mechanism, malformed, quoted } from "./mechanism.ts";
import { ScramKeys } from "./scram-keys.ts";
import { type ClientFirst, readClientFinal, readClientFirst } from "./scram-messages.ts";

const NONCE_BYTES = 18;

type Done = (step: SaslStep) => void;

/** The identity that a client claims, and the credential that it must prove. */
interface Claim {
  readonly first: ClientFirst;
  readonly credential: ScramCredential;
  /** Null for an unknown user, in which case every proof is rejected. */
  readonly identity: Omit<SaslStep & { kind: "signedIn" }, "answer" | "kind"> | null;
}

/**
 * SCRAM: the client proves that it knows a password, which it never sends and the node never stores (RFC 5802).
 *
 * Unknown users are challenged like any other. Verifying a proof takes three hashes regardless of the iteration count,
 * because the client does the iterations.
 */
export function scram(mechanism: ScramMechanism): Mechanism {
  const keys = new ScramKeys(mechanism);
  return (credentials) => new ScramExchange(mechanism, { keys, credentials });
}

class ScramExchange implements SaslExchange {
  readonly #mechanism: ScramMechanism;
  readonly #keys: ScramKeys;
  readonly #credentials: Credentials;
  /** Null until the client-first message has arrived. */
  #claim: Claim | null = null;
  #challenge = "";
  #nonce = "";

  constructor(mechanism: ScramMechanism, parts: { readonly keys: ScramKeys; readonly credentials: Credentials }) {
    this.#mechanism = mechanism;
    this.#keys = parts.keys;
    this.#credentials = parts.credentials;
  }

  next(message: Uint8Array, done: Done): void {
    if (this.#claim !== null) return done(this.#check(this.#claim, message));
    const first = readClientFirst(message);
    if (first === null) return done(malformed(this.#mechanism));
    const { user, authorizationId } = first;
    if (authorizationId !== "" && authorizationId !== user) return done(impersonationRejected(user));
    if (first.isToken) return this.#findToken(first, done);
    const credential = this.#credentials.scram(this.#mechanism, user);
    const identity = credential && { principal: `User:${user}` };
    done(
      this.#sendChallenge({
        first,
        credential: credential ?? this.#keys.ofUnknownUser(user),
        identity: identity ?? null,
      }),
    );
  }

  #findToken(first: ClientFirst, done: Done): void {
    const token = this.#credentials.delegationToken(first.user);
    if (token === undefined) {
      return done(this.#sendChallenge({ first, credential: this.#keys.ofUnknownUser(first.user), identity: null }));
    }
    const identity = {
      principal: token.owner,
      endsAtMs: token.expiresAtMs,
      hasDelegationToken: true,
      delegationTokenId: first.user,
    } as const;
    this.#keys.ofToken(token).then(
      (credential) => done(this.#sendChallenge({ first, credential, identity })),
      (error: Error) => done({ kind: "refused", reason: error.message, mayRetry: true }),
    );
  }

  #sendChallenge(claim: Claim): SaslStep {
    const { salt, iterations } = claim.credential;
    if (iterations < SCRAM_ITERATIONS_MIN) {
      const log =
        `the password of user ${quoted(claim.first.user)} is stored with ${iterations} iterations: set it again, ` +
        `with ${SCRAM_ITERATIONS_MIN} or more`;
      return { kind: "refused", reason: INVALID_CREDENTIALS, log };
    }
    this.#claim = claim;
    this.#nonce = claim.first.nonce + randomBytes(NONCE_BYTES).toString("base64");
    this.#challenge = `r=${this.#nonce},s=${salt.toBase64()},i=${iterations}`;
    return { kind: "goesOn", answer: Buffer.from(this.#challenge) };
  }

  #check({ first, credential, identity }: Claim, message: Uint8Array): SaslStep {
    const final = readClientFinal(message);
    if (final === null) return malformed(this.#mechanism);
    // librdkafka before 2.6.1 prepends its own part of the nonce again. The proof still covers this nonce.
    if (!final.nonce.endsWith(this.#nonce)) {
      return { kind: "refused", reason: "the nonce is not the one that the server sent" };
    }
    const signed = `${first.bare},${this.#challenge},${final.withoutProof}`;
    const { storedKey, serverKey } = credential;
    const hash = this.#keys.hashName;
    const clientKey = scramHmac(hash, storedKey, signed);
    if (final.proof.byteLength !== clientKey.byteLength) return malformed(this.#mechanism);
    for (const [at, byte] of final.proof.entries()) clientKey[at]! ^= byte;
    const isValid = timingSafeEqual(createHash(hash).update(clientKey).digest(), storedKey);
    if (!isValid || identity === null) {
      const who = `${first.isToken ? "delegation token" : "user"} ${quoted(first.user)}`;
      const log = identity === null ? `unknown ${who} for ${this.#mechanism}` : `wrong password for ${who}`;
      return { kind: "refused", reason: INVALID_CREDENTIALS, log };
    }
    const proof = scramHmac(hash, serverKey, signed).toString("base64");
    return { kind: "signedIn", answer: Buffer.from(`v=${proof}`), ...identity };
  }
}
