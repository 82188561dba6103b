import type { SaslExchange, SaslStep } from "@chronik/broker";
import { readBearerMessage } from "./bearer-message.ts";
import { impersonationRejected, type Mechanism, malformed } from "./mechanism.ts";
import { KeysMissingError } from "./signing-keys.ts";
import { type CheckToken, TokenError } from "./token-check.ts";

const MECHANISM = "OAUTHBEARER";
/** The error challenge of RFC 7628. The client replies with one more message and is rejected only then. */
const INVALID_TOKEN = '{"status":"invalid_token"}';

type Done = (step: SaslStep) => void;

/** OAUTHBEARER: authenticates with a JWT (RFC 7628). */
export function oauthBearer(check: CheckToken): Mechanism {
  return () => new BearerExchange(check);
}

class BearerExchange implements SaslExchange {
  readonly #check: CheckToken;
  #hasFailed = false;

  constructor(check: CheckToken) {
    this.#check = check;
  }

  next(message: Uint8Array, done: Done): void {
    if (this.#hasFailed) return done({ kind: "refused", reason: INVALID_TOKEN });
    const initial = readBearerMessage(message);
    if (initial === null) return done(malformed(MECHANISM));
    this.#check(initial.token).then(
      ({ user, ...validity }) => {
        if (initial.authorizationId !== "" && initial.authorizationId !== user)
          return done(impersonationRejected(user));
        done({ kind: "signedIn", answer: new Uint8Array(0), principal: `User:${user}`, ...validity });
      },
      (error: Error) => done(this.#reject(error)),
    );
  }

  #reject(error: Error): SaslStep {
    if (error instanceof TokenError) {
      this.#hasFailed = true;
      return {
        kind: "goesOn",
        answer: Buffer.from(INVALID_TOKEN),
        failure: `the token is not valid: ${error.message}`,
      };
    }
    const reason = error instanceof KeysMissingError ? error.message : `the token cannot be checked: ${error.message}`;
    return { kind: "refused", reason, mayRetry: true };
  }
}
