import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { SaslStep } from "@chronik/broker";
import { INVALID_CREDENTIALS, impersonationRejected, type Mechanism, malformed, quoted, textOf } from "./mechanism.ts";
import type { PlainPasswords } from "./plain-passwords.ts";

const MECHANISM = "PLAIN";

/**
 * PLAIN: a user name and password in plain text (RFC 4616).
 *
 * Passwords are compared by their HMACs, which takes constant time, even for unknown users.
 *
 * @param users Read for each message, so that a change also applies to an exchange that has begun.
 */
export function plain(users: PlainPasswords): Mechanism {
  const key = randomBytes(32);
  const hash = (password: string) => createHmac("sha256", key).update(password).digest();

  function check(message: Uint8Array): SaslStep {
    const parts = textOf(message)?.split("\0");
    if (parts?.length !== 3) return malformed(MECHANISM);
    const [authorizationId, user, password] = parts as [string, string, string];
    if (user === "" || password === "") {
      return { kind: "refused", reason: `the ${user === "" ? "user name" : "password"} is empty` };
    }
    const known = users.of(user);
    const isRight = timingSafeEqual(hash(known?.password ?? ""), hash(password));
    if (!isRight || known === undefined) {
      const log = known ? `wrong password for user ${quoted(user)}` : `unknown user ${quoted(user)}`;
      return { kind: "refused", reason: INVALID_CREDENTIALS, log };
    }
    if (authorizationId !== "" && authorizationId !== user) return impersonationRejected(user);
    return {
      kind: "signedIn",
      answer: new Uint8Array(0),
      principal: `User:${user}`,
      isRevoked: () => users.of(user) !== known,
    };
  }

  return () => ({ next: (message, done) => done(check(message)) });
}
