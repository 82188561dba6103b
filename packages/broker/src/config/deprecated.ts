/** Released names that remain available as aliases. */

export type {
  /** @deprecated Use `BootstrapUser`. */
  BootstrapUser as FoundingUser,
} from "./broker-options.ts";
