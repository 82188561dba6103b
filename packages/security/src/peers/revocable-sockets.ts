import type { SecureContextOptions } from "node:tls";
import type { ByteStream, Sockets } from "@chronik/transport-tcp";
import { trustsLess } from "../tls/client-handshakes.ts";
import type { PeerSecurity } from "./peer-security.ts";

/**
 * Closes all connections between nodes when the truststore loses a CA or gains a revocation. The nodes that are still
 * trusted reconnect at once.
 */
export function revocableSockets(sockets: Sockets, security: Pick<PeerSecurity, "follow">): Sockets {
  const open = new Set<ByteStream>();
  let trusted: SecureContextOptions | undefined;
  security.follow((credentials) => {
    const before = trusted;
    trusted = credentials?.certificates?.rules.context;
    if (before !== undefined && trustsLess(trusted!, before)) for (const stream of open) stream.destroy();
  });
  if (trusted === undefined) return sockets;
  const tracked = (stream: ByteStream): ByteStream => {
    const attach = stream.attach.bind(stream);
    stream.attach = (handlers) => {
      open.add(stream);
      const closed = (): void => {
        open.delete(stream);
        handlers.closed();
      };
      attach({ ...handlers, closed });
    };
    return stream;
  };
  return {
    connect: (address) => tracked(sockets.connect(address)),
    listen: (address, handlers) =>
      sockets.listen(address, { ...handlers, accepted: (stream) => handlers.accepted(tracked(stream)) }),
  };
}
