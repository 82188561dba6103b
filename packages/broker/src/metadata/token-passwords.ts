import type { BrokerOptions } from "../config/index.ts";
import type { BrokerPorts, Hashing } from "../ports.ts";
import { type TokenParties, usersOf } from "./delegation-tokens.ts";

const HMAC_BYTES = 64;
/** Length of a token id: a UUID in Kafka's base64 format. */
const ID_BYTES = 22;

/**
 * Derives delegation token passwords instead of storing them. A password is the HMAC of the token id under the
 * cluster's secret key, followed by the id, so that a token can be found by its password alone.
 */
export class TokenPasswords {
  readonly #hashing: Hashing;
  readonly #key: Uint8Array;

  constructor(hashing: Hashing, secretKey: string) {
    this.#hashing = hashing;
    this.#key = new TextEncoder().encode(secretKey);
  }

  of(tokenId: string): Uint8Array {
    const id = new TextEncoder().encode(tokenId);
    const password = new Uint8Array(HMAC_BYTES + id.length);
    password.set(this.#hashing.hmac("sha512", this.#key, id));
    password.set(id, HMAC_BYTES);
    return password;
  }

  /** Returns digests of the PLAIN passwords of a token's owner and requester. They are useless without the secret key. */
  plainDigests(token: TokenParties, { listenerSettings }: Pick<BrokerPorts, "listenerSettings">): readonly string[] {
    const texts = usersOf(token).flatMap((user) =>
      (listenerSettings?.plainPasswords?.(user) ?? []).map((password) => `\0${user}\0${password}`),
    );
    const digest = (text: string) => this.#hashing.hmac("sha256", this.#key, new TextEncoder().encode(text)).toBase64();
    return [...new Set(texts)].map(digest);
  }

  /** Returns the id of the token with this password, or undefined if the password is invalid. */
  tokenId(password: Uint8Array): string | undefined {
    if (password.length !== HMAC_BYTES + ID_BYTES) return undefined;
    const tokenId = new TextDecoder().decode(password.subarray(HMAC_BYTES));
    return areEqual(this.of(tokenId), password) ? tokenId : undefined;
  }
}

/** Returns undefined if the node has no secret key, which disables tokens. */
export function tokenPasswords(
  { delegationTokens }: Pick<BrokerOptions, "delegationTokens">,
  { hashing }: Pick<BrokerPorts, "hashing">,
): TokenPasswords | undefined {
  return delegationTokens && hashing && new TokenPasswords(hashing, delegationTokens.secretKey);
}

/** Constant-time comparison. */
function areEqual(one: Uint8Array, other: Uint8Array): boolean {
  let difference = one.length ^ other.length;
  one.forEach((byte, index) => {
    difference |= byte ^ (other[index] ?? 0);
  });
  return difference === 0;
}
