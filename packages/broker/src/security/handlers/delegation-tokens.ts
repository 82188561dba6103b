import { errorCodes } from "@chronik/kafka-protocol";
import type { AccessChange } from "../../metadata/index.ts";
import { type DelegationToken, delegationToken, type TokenPasswords, tokenPasswords } from "../../metadata/index.ts";
import type { RequestContext } from "../../ports.ts";
import type { Services } from "../../requests/index.ts";

/** These requests carry no timeout. */
const TIMEOUT_MS = 10_000;

/** The principal type of all authenticated clients. */
export const USER = "User";
const ANONYMOUS = "User:ANONYMOUS";

/** Kafka's value for a missing timestamp. */
export const NO_TIME = -1;

interface Principal {
  readonly principalType: string;
  readonly principalName: string;
}

interface FoundToken extends DelegationToken {
  readonly tokenId: string;
}

/**
 * Whether a client may send token requests. It must be authenticated, and not with a token, which could otherwise
 * extend itself forever. No ACL overrides this.
 */
export function mayRequestTokens({ principal, hasDelegationToken }: RequestContext): boolean {
  return principal !== ANONYMOUS && hasDelegationToken !== true;
}

export function principalOf(text: string): Principal {
  const colon = text.indexOf(":");
  return { principalType: text.slice(0, colon), principalName: text.slice(colon + 1) };
}

export function textOf({
  principalType = "",
  principalName = "",
}: { readonly [Name in keyof Principal]?: string | undefined }): string {
  return `${principalType}:${principalName}`;
}

/** Whether the principal may renew, expire and describe the token without an ACL. */
export function isOwnerOrRenewer(
  { owner, renewers }: Pick<DelegationToken, "owner" | "renewers">,
  principal: string,
): boolean {
  return owner === principal || renewers.includes(principal);
}

/** Logic shared by the delegation token handlers. */
export class DelegationTokens {
  /** Undefined if `delegation.token.secret.key` is not set. */
  readonly passwords: TokenPasswords | undefined;
  readonly #services: Services;

  constructor(services: Services) {
    this.#services = services;
    this.passwords = tokenPasswords(services.options, services.ports);
  }

  get nowMs(): number {
    return this.#services.ports.clock.nowMs();
  }

  /**
   * Returns the expiry time of a token issued or renewed now. `forMs` is the requested period; 0 or less selects the
   * maximum.
   */
  expiresAtMs(maxMs: number, forMs: number): number {
    const { expiryMs = 0 } = this.#services.options.delegationTokens ?? {};
    return Math.min(maxMs, this.nowMs + (forMs > 0 ? Math.min(expiryMs, forMs) : expiryMs));
  }

  /** Returns NONE, or the error that prevents token changes. */
  whyNotChanged(): number {
    return this.passwords === undefined ? errorCodes.DELEGATION_TOKEN_AUTH_DISABLED : errorCodes.NONE;
  }

  /** Returns the token for a password, or an error code. The caller must still check ownership. */
  find(password: Uint8Array, context: RequestContext): FoundToken | number {
    if (!mayRequestTokens(context)) return errorCodes.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED;
    const error = this.whyNotChanged();
    if (error !== errorCodes.NONE) return error;
    const tokenId = this.passwords?.tokenId(password);
    const token = tokenId && delegationToken(this.#services.image(), tokenId);
    return token ? { ...token, tokenId } : errorCodes.DELEGATION_TOKEN_NOT_FOUND;
  }

  change(changes: readonly AccessChange[], done: (errorCode: number) => void): void {
    this.#services.propose({ kind: "alterAccess", changes }, { timeoutMs: TIMEOUT_MS }, ({ error }) => done(error));
  }
}
