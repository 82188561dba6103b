import { PersistentMap } from "./persistent-map.ts";

/** ACLs, credentials, quotas and tokens. Each entry is JSON under a key; the module that owns a kind defines both. */
export type AccessImage = Readonly<Record<AccessKind, PersistentMap<string>>>;

export type AccessKind = (typeof ACCESS_KINDS)[number];

/** The index of a kind is its number in the log and in snapshots. `mirrored` marks what a mirror has copied. */
export const ACCESS_KINDS = ["acls", "scramCredentials", "clientQuotas", "delegationTokens", "mirrored"] as const;

export const NO_ACCESS: AccessImage = {
  acls: PersistentMap.of(),
  scramCredentials: PersistentMap.of(),
  clientQuotas: PersistentMap.of(),
  delegationTokens: PersistentMap.of(),
  mirrored: PersistentMap.of(),
};

export interface AccessChange {
  readonly kind: AccessKind;
  readonly key: string;
  /** Null deletes the entry. */
  readonly value: string | null;
}
