import type { MetadataImage } from "../../metadata/index.ts";
import { credentialVersion, delegationToken } from "../../metadata/index.ts";
import type { SaslProvider } from "../../ports.ts";

/** The credential that a client authenticated with. */
export interface UsedCredential {
  readonly principal: string;
  readonly mechanism: string;
  readonly delegationTokenId: string | undefined;
}

/** Two metadata images, any number of commands apart. */
export interface ImageChange {
  readonly before: MetadataImage;
  readonly after: MetadataImage;
}

/** Whether a metadata change can revoke a credential. Cheap enough to call for every connection on every change. */
export function mayRevoke({ before, after }: ImageChange): boolean {
  return (
    before.access.scramCredentials !== after.access.scramCredentials ||
    before.access.delegationTokens !== after.access.delegationTokens ||
    before.nodeConfigs !== after.nodeConfigs
  );
}

/**
 * Returns why a credential that was valid in `before` is revoked in `after`, or null if it is still valid.
 * A password change revokes nothing, so that passwords can be rotated without disconnecting clients.
 */
export function whyRevoked(used: UsedCredential, { before, after }: ImageChange, sasl: SaslProvider): string | null {
  const { principal, mechanism, delegationTokenId } = used;
  if (delegationTokenId !== undefined) {
    if (delegationToken(after, delegationTokenId) !== undefined) return null;
    return `delegation token ${delegationTokenId} of ${principal} was revoked`;
  }
  const user = principal.slice(principal.indexOf(":") + 1);
  const version = credentialVersion(before, mechanism, user);
  const isDeleted = version !== undefined && version !== credentialVersion(after, mechanism, user);
  if (!isDeleted && sasl.isUserRemoved?.(mechanism, user) !== true) return null;
  return `the ${mechanism} credential of ${principal} was deleted`;
}
