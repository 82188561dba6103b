/**
 * This package's uses of undocumented Node.js TLS internals. Each has a fallback for versions that lack the field, and
 * `private-tls.test.ts` reports which are missing.
 */
import type { Socket } from "node:net";
import { createSecureContext, type SecureContextOptions, type Server, type TLSSocket } from "node:tls";

interface PrivateServer {
  _sharedCreds?: unknown;
}

interface PrivateSocket {
  readonly _parent?: Socket;
  readonly _handle?: { receive?(bytes: Buffer): void } | null;
}

/** Lists the private fields that this Node.js version lacks, each with its consequence. */
export function missingPrivateTls(server: Server, secured: TLSSocket): string[] {
  const { _parent, _handle } = secured as unknown as PrivateSocket;
  const parts: [boolean, string][] = [
    ["_sharedCreds" in server, "Server._sharedCreds: certificates that are themselves in a truststore are rejected"],
    [_parent !== undefined, "TLSSocket._parent: connections are found by their addresses"],
    [_handle?.receive !== undefined, "TLSSocket._handle.receive: with TLS 1.3, rejected clients get no alert"],
  ];
  return parts.filter(([isPresent]) => !isPresent).map(([, name]) => name);
}

/**
 * Sets a server's context for subsequent connections, including options that `setSecureContext` ignores, such as
 * `allowPartialTrustChain`.
 *
 * @throws Error if OpenSSL rejects the options.
 */
export function useSecureContext(server: Server, options: SecureContextOptions): void {
  server.setSecureContext(options);
  const shared = server as PrivateServer;
  if (shared._sharedCreds === undefined) return;
  shared._sharedCreds = createSecureContext({ honorCipherOrder: true, ...options });
}

/** Returns the socket among `sockets` that underlies a TLS socket, or undefined if it can no longer be determined. */
export function rawSocketOf(secured: TLSSocket, sockets: Iterable<Socket>): Socket | undefined {
  const { _parent: parent } = secured as unknown as PrivateSocket;
  if (parent !== undefined) return parent;
  const { remoteAddress, remotePort } = secured;
  if (remotePort === undefined) return undefined;
  for (const socket of sockets)
    if (socket.remotePort === remotePort && socket.remoteAddress === remoteAddress) return socket;
  return undefined;
}

/** An application data record that cannot be decrypted. */
const NO_TLS = Buffer.from([0x17, 3, 3, 0, 32, ...new Uint8Array(32)]);

/**
 * Sends a TLS alert after the handshake has completed. Node.js has no API for this, but OpenSSL sends one when it
 * receives an invalid record. The connection is unusable afterwards.
 */
export function sendAlert(secured: TLSSocket): void {
  (secured as unknown as PrivateSocket)._handle?.receive?.(NO_TLS);
}
