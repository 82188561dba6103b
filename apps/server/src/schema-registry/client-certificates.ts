import { constants } from "node:crypto";
import type { Socket } from "node:net";
import type { SecureContextOptions, TLSSocket } from "node:tls";
import { RevokedCertificates } from "@chronik/security/revoked-certificates";
import type { ClientCredentials, RegistryTls } from "./calls.ts";

type Presented = Pick<ClientCredentials, "certificate" | "certificateProblem">;

/** One version of the listener's TLS state. It adds the Kafka listeners' revocation lists to OpenSSL's checks. */
export class ClientCertificates {
  readonly context: SecureContextOptions;
  readonly #revoked: RevokedCertificates;
  readonly #known = new WeakMap<Socket, Presented>();

  constructor({ context, revocationLists }: RegistryTls) {
    // A resumed session has no chain, in which an intermediate CA may be revoked.
    this.context = revocationLists.length > 0 ? { ...context, secureOptions: constants.SSL_OP_NO_TICKET } : context;
    this.#revoked = new RevokedCertificates(revocationLists);
  }

  /** Returns the client's certificate, if the handshake has verified one. */
  of(socket: TLSSocket): Presented {
    return this.#known.getOrInsertComputed(socket, () => this.#read(socket));
  }

  #read(socket: TLSSocket): Presented {
    // Null after a disconnect, and empty if a session without a certificate was resumed.
    const peer = socket.authorized ? socket.getPeerCertificate(true) : null;
    if (!peer?.raw) return {};
    const certificateProblem = this.#revoked.findProblem(peer, this.context.ca);
    return certificateProblem === null ? { certificate: new Uint8Array(peer.raw) } : { certificateProblem };
  }
}
