/** Former option names that still work. New code should use the replacements that the tags name. */
import type { AppendAhead } from "@chronik/wal";
import { checkName } from "./checks.ts";
import type { BrokerPorts, ClientConnection, SaslProvider, Timers } from "./ports.ts";

/** The former name of `startBroker`'s `dataDir`. */
export interface DeprecatedStartBrokerOptions {
  /** @deprecated Use `dataDir`. */
  readonly folder: string;
}

/** The former name of `oneNodeOptions`'s `dataDir`. */
export interface DeprecatedOneNodeOptions {
  /** @deprecated Use `dataDir`. */
  readonly dataFolder: string;
}

/** Accepts `dataDir` instead of `dataFolder`, its former name. If both are set, `dataDir` takes precedence. */
export type WithDataDir<Options> = Options | (Omit<Options, "dataFolder"> & { readonly dataDir: string });

/** Returns the data directory under its current or a former name. The current name takes precedence. */
export function dataDirOf(options: {
  readonly dataDir?: string;
  readonly dataFolder?: string;
  readonly folder?: string;
}): string {
  const dataDir = options.dataDir ?? options.dataFolder ?? options.folder;
  if (dataDir === undefined) throw new TypeError("the option dataDir is missing: set it to the path of a directory");
  // An empty path, as from an unset shell variable, would mean the working directory or the root.
  checkName(dataDir, "dataDir");
  return dataDir;
}

/** Returns a connection's SASL provider under its current or former name. */
export function saslOf(connection: ClientConnection): SaslProvider | undefined {
  return connection.sasl ?? connection.signIn;
}

/** Returns the timers for expiration checks under their current or former name, or else `fallback`. */
export function expirationTimersOf(time: BrokerPorts["clientTime"], fallback: Timers): Timers {
  if (time === undefined) return fallback;
  return "expirationTimers" in time ? time.expirationTimers : time.looks;
}

/** Returns whether a log prepares a batch of this size in advance. A log that was written for 0.2 has only `pays`. */
export function isWorthPreparing(ahead: AppendAhead | undefined, sizeBytes: number): boolean {
  if (ahead === undefined) return false;
  return ahead.isWorthwhile === undefined ? ahead.pays(sizeBytes) : ahead.isWorthwhile(sizeBytes);
}
