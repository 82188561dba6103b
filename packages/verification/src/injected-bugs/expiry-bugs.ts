import type { InjectedBug } from "./injected-bug.ts";

const BUGS: readonly InjectedBug[] = [
  {
    name: "an old snapshot reopens a transaction whose marker was compacted away",
    package: "broker",
    find: "this.#forgetCompactedTransactions(header.baseOffset);",
    replace: "",
  },
  {
    name: "a producer expires within its transaction",
    package: "broker",
    find: "idleMs < idleMsMax || this.transactions.openSince(producerId) !== undefined",
    replace: "idleMs < idleMsMax",
  },
  {
    name: "a transactional id expires after half of its period",
    package: "broker",
    find: "- options.idExpirationMs;",
    replace: "- options.idExpirationMs / 2;",
  },
  {
    name: "offsets expire after half of their period",
    package: "broker",
    find: "commitTimestampMs) >= retentionMs;",
    replace: "commitTimestampMs) >= retentionMs / 2;",
  },
];

/** Bugs that show only after an expiry period has passed. */
export const EXPIRY_BUGS: readonly InjectedBug[] = BUGS.map((bug) => ({
  ...bug,
  name: `expiry: ${bug.name}`,
  needsExpiry: true,
  seedsMax: 40,
}));
