import { longConfig, passwordConfig, stringConfig } from "./config-definition.ts";

/** Users and delegation tokens. */
export const IDENTITY_CONFIGS = {
  "chronik.bootstrap.users": passwordConfig({
    doc:
      "The initial SCRAM users, as a comma-separated list in the format of `kafka-storage format --add-scram`: " +
      "`SCRAM-SHA-256=[name=admin,password=…]`. They are created once, and only in a cluster that has never had " +
      "SCRAM credentials. Must be the same on all initial voters.",
  }),
  "chronik.bootstrap.users.file": stringConfig({
    default: null,
    doc: "File that contains the initial SCRAM users, one per line, as an alternative to chronik.bootstrap.users.",
  }),
  "delegation.token.secret.key": passwordConfig({
    doc:
      "The secret key from which the passwords of delegation tokens are derived. Must be the same on all nodes. If " +
      "not set, delegation tokens are disabled. Synonym: delegation.token.master.key.",
  }),
  "delegation.token.max.lifetime.ms": longConfig({
    default: 604_800_000,
    min: 1,
    doc: "The maximum lifetime of a delegation token in milliseconds, after which it cannot be renewed.",
  }),
  "delegation.token.expiry.time.ms": longConfig({
    default: 86_400_000,
    min: 1,
    doc: "The time in milliseconds that a delegation token is valid unless it is renewed.",
  }),
  "delegation.token.expiry.check.interval.ms": longConfig({
    default: 3_600_000,
    min: 1,
    doc: "The interval in milliseconds at which expired delegation tokens are removed.",
  }),
} as const;
