import type { checkServerIdentity, SecureContext } from "node:tls";
import type { Trust } from "@chronik/credentials";
import type { Advice } from "./connection/advice.ts";
import type { SaslClient } from "./sasl/exchange.ts";

export interface TlsSettings {
  /** Trusted CAs and the client certificate. */
  readonly context: SecureContext;
  /** The CAs of `context`, for telling apart those that share a name. */
  readonly trust?: Trust;
  /** Whether to verify that the broker's certificate matches its host name. */
  readonly verifiesHost: boolean;
  /** Custom host name verification. Defaults to that of Node.js. */
  readonly checkIdentity?: typeof checkServerIdentity;
  /** Whether to verify that a trusted CA signed the broker's certificate. Default true. */
  readonly verifiesChain?: boolean;
  /** The name to request and verify instead of the broker's host name. */
  readonly servername?: string;
  /** Whether the client presents a certificate to brokers that request one. */
  readonly presentsCertificate: boolean;
}

/** Settings for connections to a cluster. */
export interface ClientSettings {
  readonly clientId: string;
  /** Default request timeout. */
  readonly requestTimeoutMs: number;
  /** Null for plaintext connections. */
  readonly tls: TlsSettings | null;
  /** SASL settings, or null if the client is anonymous or authenticates with a certificate. */
  readonly sasl: SaslClient | null;
  /** Remedies for error messages. Defaults to those for the command line. */
  readonly advice?: Advice;
  /** Whether these settings have already worked, so that a closed connection is no reason to doubt them. */
  readonly isProven?: boolean;
  /** Whether requests for any node always go to a bootstrap server, and never to another broker. */
  readonly staysOnBootstrap?: boolean;
  /** Closes all connections when it is aborted, and makes later requests fail without retries. */
  readonly signal?: AbortSignal;
}

export const PLAINTEXT: ClientSettings = { clientId: "chronik-cli", requestTimeoutMs: 30_000, tls: null, sasl: null };
