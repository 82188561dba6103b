/** Released names that remain available as aliases. */

export type { /** @deprecated Use `RecoveryTarget`. */ RecoveryTarget as RecoveryPlace } from "./quorum-recovery.ts";
