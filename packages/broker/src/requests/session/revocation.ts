import type { MetadataImage } from "../../metadata/index.ts";
import { credentialVersion, delegationToken, scramCredential } from "../../metadata/index.ts";
import type { SaslProvider } from "../../ports.ts";

/** The credential that a client authenticated with. */
export interface UsedCredential {
  readonly principal: string;
  readonly mechanism: string;
  readonly delegationTokenId: string | undefined;
  /** See `SaslStep`. */
  readonly isRevoked: (() => boolean) | undefined;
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

/** Returns why a credential that was valid in `before` is revoked in `after`, or null if it is still valid. */
export function whyRevoked(used: UsedCredential, { before, after }: ImageChange, sasl: SaslProvider): string | null {
  const { principal, mechanism, delegationTokenId } = used;
  if (delegationTokenId !== undefined) {
    if (delegationToken(after, delegationTokenId) !== undefined) return null;
    return `delegation token ${delegationTokenId} of ${principal} was revoked`;
  }
  const user = principal.slice(principal.indexOf(":") + 1);
  const version = credentialVersion(before, mechanism, user);
  const isDeleted = version !== undefined && version !== credentialVersion(after, mechanism, user);
  if (isDeleted || sasl.isUserRemoved?.(mechanism, user) === true) {
    return `the ${mechanism} credential of ${principal} was deleted`;
  }
  const keyIn = (image: MetadataImage) => scramCredential(image, mechanism, user)?.storedKey.join();
  if (version !== undefined && keyIn(before) !== keyIn(after)) {
    return `the ${mechanism} password of ${principal} was changed`;
  }
  return whyRevokedByProvider(used);
}

/** The part of {@link whyRevoked} that can change without the metadata. */
export function whyRevokedByProvider({ principal, mechanism, isRevoked }: UsedCredential): string | null {
  return isRevoked?.() === true ? `the ${mechanism} credential of ${principal} was changed or removed` : null;
}
