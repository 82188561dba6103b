import { createHash, createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { Credentials, ScramCredential, SignInExchange, SignInStep } from "@chronik/broker";
import { actsAsAnother, type Mechanism, malformed, quoted, WRONG } from "./mechanism.ts";
import { ScramKeys, type ScramMechanism } from "./scram-keys.ts";
import { type ClientFirst, readClientFinal, readClientFirst } from "./scram-messages.ts";

/** As in Kafka: with fewer rounds a stolen credential gives its password away too soon. */
const ITERATIONS_MIN = 4096;
const NONCE_BYTES = 18;

type Done = (step: SignInStep) => void;

/** Whom a client says to be, and what it has to know. */
interface Claim {
  readonly first: ClientFirst;
  readonly credential: ScramCredential;
  /** Null where there is nobody of that name: no proof is right then. */
  readonly insider: Omit<SignInStep & { kind: "signedIn" }, "answer" | "kind"> | null;
}

/**
 * A password that the node does not know, and the client does not send (RFC 5802).
 *
 * Who is unknown is asked for a proof like everybody else. To check one takes three hashes, however many rounds the password was hashed: the client has
 * to do these.
 */
export function scram(mechanism: ScramMechanism): Mechanism {
  const keys = new ScramKeys(mechanism);
  return (credentials) => new ScramExchange(mechanism, { keys, credentials });
}

class ScramExchange implements SignInExchange {
  readonly #mechanism: ScramMechanism;
  readonly #keys: ScramKeys;
  readonly #credentials: Credentials;
  /** Null until the client has said who it is. */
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
    const { user, actsAs } = first;
    if (actsAs !== "" && actsAs !== user) return done(actsAsAnother(user));
    if (first.isToken) return this.#findToken(first, done);
    const credential = this.#credentials.scram(this.#mechanism, user);
    const insider = credential && { principal: `User:${user}` };
    done(this.#ask({ first, credential: credential ?? this.#keys.ofNobody(user), insider: insider ?? null }));
  }

  #findToken(first: ClientFirst, done: Done): void {
    const token = this.#credentials.delegationToken(first.user);
    if (token === undefined) {
      return done(this.#ask({ first, credential: this.#keys.ofNobody(first.user), insider: null }));
    }
    const insider = {
      principal: token.owner,
      endsAtMs: token.expiresAtMs,
      hasDelegationToken: true,
      delegationTokenId: first.user,
    } as const;
    this.#keys.ofToken(token).then(
      (credential) => done(this.#ask({ first, credential, insider })),
      (error: Error) => done({ kind: "refused", reason: error.message, mayRetry: true }),
    );
  }

  #ask(claim: Claim): SignInStep {
    const { salt, iterations } = claim.credential;
    if (iterations < ITERATIONS_MIN) {
      const log = `the password of user ${quoted(claim.first.user)} is stored with ${iterations} iterations: set it again, with ${ITERATIONS_MIN} or more`;
      return { kind: "refused", reason: WRONG, log };
    }
    this.#claim = claim;
    this.#nonce = claim.first.nonce + randomBytes(NONCE_BYTES).toString("base64");
    this.#challenge = `r=${this.#nonce},s=${Buffer.from(salt).toString("base64")},i=${iterations}`;
    return { kind: "goesOn", answer: Buffer.from(this.#challenge) };
  }

  #check({ first, credential, insider }: Claim, message: Uint8Array): SignInStep {
    const final = readClientFinal(message);
    if (final === null) return malformed(this.#mechanism);
    // librdkafka before 2.6.1 puts its own part in front once more. The proof is about this nonce all the same.
    if (!final.nonce.endsWith(this.#nonce)) {
      return { kind: "refused", reason: "the nonce is not the one that the client got" };
    }
    const signed = `${first.bare},${this.#challenge},${final.withoutProof}`;
    const { storedKey, serverKey } = credential;
    const hash = this.#keys.hashName;
    const clientKey = createHmac(hash, storedKey).update(signed).digest();
    if (final.proof.byteLength !== clientKey.byteLength) return malformed(this.#mechanism);
    for (const [at, byte] of final.proof.entries()) clientKey[at]! ^= byte;
    const isRight = timingSafeEqual(createHash(hash).update(clientKey).digest(), storedKey);
    if (!isRight || insider === null) {
      const who = `${first.isToken ? "delegation token" : "user"} ${quoted(first.user)}`;
      const log = insider === null ? `there is no ${who} for ${this.#mechanism}` : `wrong password of ${who}`;
      return { kind: "refused", reason: WRONG, log };
    }
    const proof = createHmac(hash, serverKey).update(signed).digest("base64");
    return { kind: "signedIn", answer: Buffer.from(`v=${proof}`), ...insider };
  }
}
