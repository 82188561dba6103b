import type { Credentials } from "../ports.ts";
import { delegationToken, isExpired } from "./delegation-tokens.ts";
import type { MetadataImage } from "./image.ts";
import { scramCredential } from "./scram-credentials.ts";
import type { TokenPasswords } from "./token-passwords.ts";

/**
 * The credentials with which clients can authenticate.
 *
 * @param passwords If omitted, delegation tokens are not accepted.
 */
export function credentialsOf(image: MetadataImage, nowMs: number, passwords?: TokenPasswords): Credentials {
  return {
    scram: (mechanism, user) => scramCredential(image, mechanism, user),
    delegationToken(tokenId) {
      const token = passwords && delegationToken(image, tokenId);
      if (!token || isExpired(token, nowMs)) return undefined;
      return { owner: token.owner, hmac: passwords.of(tokenId).toBase64(), expiresAtMs: token.expiresAtMs };
    },
  };
}
