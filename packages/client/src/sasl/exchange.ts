import { ClientError } from "../client-error.ts";

/**
 * Yields the client's SASL messages and receives the server's response to each. Ends when there is nothing left to
 * verify.
 */
export type SaslExchange = Generator<Uint8Array, void, Uint8Array>;

/** Credentials for HTTP Basic or bearer authentication. */
export type HttpCredentials = { readonly username: string; readonly password: string } | { readonly token: string };

/** The client side of a SASL mechanism. */
export interface SaslClient {
  /** Mechanism name, e.g. `SCRAM-SHA-256`. */
  readonly mechanism: string;
  /** The client's principal, e.g. `User:alice`, or null if only the broker can determine it. */
  readonly principal: string | null;
  /** Called before each exchange, for example to fetch a token. */
  readonly prepare?: () => Promise<void>;
  /** Starts a new exchange. Called once per connection. */
  begin(): SaslExchange;
  /** Returns the same credentials for the cluster's schema registry. Absent for a delegation token. */
  readonly httpCredentials?: () => HttpCredentials;
}

/**
 * Builds the error for a server that violates the mechanism or fails verification. `why` is embedded in a longer
 * message.
 */
export function untrusted(why: string): ClientError {
  return new ClientError("REFUSED", why);
}
