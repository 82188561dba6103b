import type { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { createServer, type SecureContextOptions, type Server, type TLSSocket } from "node:tls";
import { hasTrustedPath, isTrustedClient } from "@chronik/credentials";
import { rawSocketOf, rejectCertificate, useSecureContext } from "@chronik/transport-tcp/internal";
import { subjectOf } from "./distinguished-name.ts";
import {
  certificateFault,
  DISCONNECTED,
  handshakeFault,
  NO_CERTIFICATE,
  NOT_TLS,
  TOO_SLOW,
} from "./handshake-failure.ts";
import type { PrincipalRules } from "./principal-rules.ts";
import { RevokedCertificates } from "./revoked-certificates.ts";

export interface HandshakeRules {
  readonly context: SecureContextOptions;
  readonly clientAuth: "none" | "requested" | "required";
  /** Null if certificates do not determine the principal. */
  readonly principalRules: PrincipalRules | null;
}

/** A null reason means that the client disconnected without sending anything, as port probes do. */
export type HandshakeOutcome = SecuredClient | { readonly refused: string | null };

export interface SecuredClient {
  /** Paused until the caller resumes it. */
  readonly socket: TLSSocket;
  /** The principal from the client's certificate, such as `User:CN=alice`. */
  readonly principal: string | undefined;
}

interface Handshake {
  readonly done: (outcome: HandshakeOutcome) => void;
  readonly onRevoked: (reason: string) => void;
  readonly timeout: NodeJS.Timeout;
}

/** Time limit for the whole handshake, so that clients cannot hold connections with incomplete ones. */
const HANDSHAKE_MS_MAX = 30_000;
/**
 * The expensive part of a handshake is one signature of about a millisecond. A burst of handshakes gets at most this
 * much of each event loop turn.
 */
const TURN_MS_MAX = 5;
/** The first byte that every TLS client sends. */
const HANDSHAKE_RECORD = 0x16;

/** Performs the TLS handshakes for the sockets that a listener has accepted, and verifies client certificates. */
export class ClientHandshakes {
  readonly #open = new Map<Socket, Handshake>();
  /** Sockets that have sent data and are waiting for their handshake to start. */
  readonly #ready = new Set<Socket>();
  /** The open connections of clients that have presented a certificate. */
  readonly #certified = new Map<TLSSocket, Handshake["onRevoked"]>();
  #isBusy = false;
  #rules: HandshakeRules;
  #server: Server;
  /** The revocation lists of the rules, once they have been needed. */
  #revoked: RevokedCertificates | undefined;

  /** @throws Error if OpenSSL rejects the certificate or the ciphers. */
  constructor(rules: HandshakeRules) {
    this.#rules = rules;
    this.#server = this.#makeServer(rules);
  }

  /**
   * Applies new rules, and closes the connections whose certificates they no longer accept. Earlier sessions cannot be
   * resumed.
   *
   * @throws Error like the constructor, in which case nothing changes.
   */
  change(rules: HandshakeRules): void {
    this.#server = this.#makeServer(rules);
    const mayRevoke = trustsLess(rules.context, this.#rules.context);
    this.#rules = rules;
    this.#revoked = undefined;
    if (mayRevoke) void this.#closeUntrusted([...this.#certified.keys()]);
  }

  /**
   * Starts a handshake and calls `done` once, asynchronously. Closes the socket if the client is rejected.
   *
   * @param socket A socket from which nothing has been read.
   * @param onRevoked Called if the connection is closed later, because its certificate is no longer trusted.
   */
  begin(socket: Socket, done: Handshake["done"], onRevoked: Handshake["onRevoked"] = ignore): void {
    const timeout = setTimeout(() => this.#reject(socket, TOO_SLOW), HANDSHAKE_MS_MAX).unref();
    this.#open.set(socket, { done, onRevoked, timeout });
    socket.on("error", ignore);
    // A client that rejects the certificate may disconnect without an alert.
    socket.once("close", () => this.#reject(socket, socket.bytesRead > 0 ? DISCONNECTED : null));
    socket.once("readable", () => this.#receive(socket));
  }

  /** Aborts all pending handshakes. */
  close(): void {
    for (const socket of this.#open.keys()) this.#reject(socket, null);
  }

  #receive(socket: Socket): void {
    const bytes: Buffer | null = socket.read();
    if (bytes === null || bytes[0] !== HANDSHAKE_RECORD) {
      this.#reject(socket, bytes === null ? null : NOT_TLS);
      return;
    }
    socket.unshift(bytes);
    this.#ready.add(socket);
    if (!this.#isBusy) this.#work();
  }

  /** Starts handshakes one at a time until the time slice is used up, then yields to the event loop. */
  #work(): void {
    this.#isBusy = true;
    const startMs = performance.now();
    const next = () => {
      const [socket] = this.#ready;
      this.#isBusy = socket !== undefined;
      if (socket === undefined) return;
      if (performance.now() - startMs >= TURN_MS_MAX) {
        setImmediate(() => this.#work());
        return;
      }
      this.#ready.delete(socket);
      this.#server.emit("connection", socket);
      // Node.js responds to the client in a tick that is queued before this one.
      process.nextTick(next);
    };
    next();
  }

  #makeServer({ context, clientAuth }: HandshakeRules): Server {
    // Certificates are verified here, because Node.js would close the connection without sending an alert.
    const asksForCertificate = { requestCert: clientAuth !== "none", rejectUnauthorized: false };
    const options = { ...context, ...asksForCertificate, pauseOnConnect: true, handshakeTimeout: 0 };
    const server = createServer(options);
    // Without a session id context, clients with certificates cannot resume sessions.
    useSecureContext(server, { ...context, sessionIdContext: "chronik" });
    server.on("secureConnection", (secured) => this.#verify(secured, context));
    server.on("tlsClientError", (error, secured) => {
      const socket = rawSocketOf(secured, this.#open.keys());
      if (socket !== undefined) this.#reject(socket, handshakeFault(error));
    });
    return server;
  }

  /** @param verifiedWith The context with which the handshake began. */
  #verify(secured: TLSSocket, verifiedWith: SecureContextOptions): void {
    const socket = rawSocketOf(secured, this.#open.keys());
    if (socket === undefined || !this.#open.has(socket)) {
      secured.destroy();
      return;
    }
    const { context, clientAuth, principalRules } = this.#rules;
    const certificate = clientAuth === "none" ? undefined : secured.getPeerX509Certificate();
    const reject = (reason: string) => {
      rejectCertificate(secured, socket);
      this.#settle(socket, { refused: reason });
    };
    if (certificate === undefined) {
      if (clientAuth === "required") return reject(NO_CERTIFICATE);
      return this.#settle(socket, { socket: secured, principal: undefined });
    }
    if (!isTrustedClient(secured, context)) return reject(certificateFault(String(secured.authorizationError)));
    this.#certified.set(secured, this.#open.get(socket)!.onRevoked);
    secured.once("close", () => this.#certified.delete(secured));
    if (trustsLess(context, verifiedWith)) {
      const problem = this.#findDistrust(secured);
      if (problem !== null) return reject(problem);
    }
    if (principalRules === null) return this.#settle(socket, { socket: secured, principal: undefined });
    const name = subjectOf(certificate.raw);
    const user = principalRules(name);
    if (user === undefined) return reject(`no rule of ssl.principal.mapping.rules matches ${name}`);
    this.#settle(socket, { socket: secured, principal: `User:${user}` });
  }

  /** Checks one connection per turn, because each takes about as long as a handshake. */
  async #closeUntrusted(sockets: readonly TLSSocket[]): Promise<void> {
    for (const secured of sockets) {
      await nextTurn();
      const problem = secured.destroyed ? null : this.#findDistrust(secured);
      if (problem === null) continue;
      this.#certified.get(secured)?.(problem);
      secured.destroy();
    }
  }

  /**
   * Checks a certificate that an earlier truststore has verified. A resumed session lacks the intermediate CAs that the
   * client sent, so it can fail although the certificate is trusted. That client reconnects with a full handshake.
   */
  #findDistrust(secured: TLSSocket): string | null {
    if (hasTrustedPath(secured, this.#rules.context, "clientAuth")) return null;
    const { ca, crl = [] } = this.#rules.context;
    try {
      this.#revoked ??= new RevokedCertificates([crl].flat().map(String));
      return this.#revoked.checkChain(secured.getPeerCertificate(true), ca);
    } catch (error) {
      // The client chooses the other certificates of its chain.
      return `the client's certificate cannot be checked against the new truststore: ${(error as Error).message}`;
    }
  }

  #reject(socket: Socket, reason: string | null): void {
    this.#settle(socket, { refused: reason });
    socket.destroy();
  }

  #settle(socket: Socket, outcome: HandshakeOutcome): void {
    const handshake = this.#open.get(socket);
    if (handshake === undefined) return;
    this.#open.delete(socket);
    this.#ready.delete(socket);
    clearTimeout(handshake.timeout);
    handshake.done(outcome);
  }
}

/** Whether a truststore lacks a CA of an earlier one, or has a new revocation list. */
export function trustsLess(after: SecureContextOptions, before: SecureContextOptions): boolean {
  if (after === before) return false;
  const setOf = (pems: SecureContextOptions["ca"] = []) => new Set([pems].flat().map(String));
  return !setOf(before.ca).isSubsetOf(setOf(after.ca)) || !setOf(after.crl).isSubsetOf(setOf(before.crl));
}

function ignore(): void {}
