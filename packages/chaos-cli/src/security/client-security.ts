import { connect as connectTcp, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";

/** Client credentials for a SASL_SSL listener. */
export interface ClientSecurity {
  /** The CA that signed the nodes' certificates, in PEM format. */
  readonly ca: string;
  readonly user: string;
  readonly password: string;
}

/** Opens a TLS connection, or a plaintext one without `security`. Writes are buffered until it is established. */
export function openSocket(host: string, port: number, security: ClientSecurity | undefined): Socket {
  return security === undefined ? connectTcp({ host, port }) : connectTls({ host, port, ca: security.ca });
}
