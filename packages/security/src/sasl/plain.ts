import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { SaslStep } from "@chronik/broker";
import { INVALID_CREDENTIALS, impersonationRejected, type Mechanism, malformed, quoted, textOf } from "./mechanism.ts";

const MECHANISM = "PLAIN";

/**
 * PLAIN: a user name and password in plain text (RFC 4616).
 *
 * Passwords are kept only as HMACs under a per-process key. Comparing the HMACs takes constant time, even for unknown
 * users.
 *
 * @param passwords Keyed by user name.
 */
export function plain(passwords: ReadonlyMap<string, string>): Mechanism {
  const key = randomBytes(32);
  const hash = (password: string) => createHmac("sha256", key).update(password).digest();
  const hashes = new Map([...passwords].map(([user, password]) => [user, hash(password)]));
  const dummyHash = randomBytes(32);

  function check(message: Uint8Array): SaslStep {
    const parts = textOf(message)?.split("\0");
    if (parts?.length !== 3) return malformed(MECHANISM);
    const [authorizationId, user, password] = parts as [string, string, string];
    if (user === "" || password === "") {
      return { kind: "refused", reason: `the ${user === "" ? "user name" : "password"} is empty` };
    }
    const isRight = timingSafeEqual(hashes.get(user) ?? dummyHash, hash(password));
    if (!isRight) {
      const log = hashes.has(user) ? `wrong password for user ${quoted(user)}` : `unknown user ${quoted(user)}`;
      return { kind: "refused", reason: INVALID_CREDENTIALS, log };
    }
    if (authorizationId !== "" && authorizationId !== user) return impersonationRejected(user);
    return { kind: "signedIn", answer: new Uint8Array(0), principal: `User:${user}` };
  }

  return () => ({ next: (message, done) => done(check(message)) });
}
