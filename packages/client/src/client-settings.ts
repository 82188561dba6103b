import type { checkServerIdentity, SecureContext } from "node:tls";
import type { SaslClient } from "./sasl/exchange.ts";

export interface TlsSettings {
  /** Trusted CAs and the client certificate. */
  readonly context: SecureContext;
  /** Whether to verify that the broker's certificate matches its host name. */
  readonly verifiesHost: boolean;
  /** Custom host name verification. Defaults to that of Node.js. */
  readonly checkIdentity?: typeof checkServerIdentity;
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
}

export const PLAINTEXT: ClientSettings = { clientId: "chronik-cli", requestTimeoutMs: 30_000, tls: null, sasl: null };
