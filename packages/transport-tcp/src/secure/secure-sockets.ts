/** {@link Sockets} over TLS. Both sides authenticate as cluster members, with a pre-shared key or with certificates. */
import { type ConnectionOptions, connect } from "node:tls";
import { TransportError } from "../errors.ts";
import { lookUpOnce, NodeListener, NodeStream, nodeSockets } from "../node-sockets.ts";
import type { PeerAddress } from "../peer-address.ts";
import type { ByteStream, Sockets } from "../ports.ts";
import { type ClusterKey, checkClusterKeys } from "./cluster-key.ts";
import { type Credentials, certifiedCredentials, keyedCredentials, type PeerCertificates } from "./credentials.ts";
import { explainDialling, usesNoTls } from "./failures.ts";
import { FallbackStream, type NextAttempt } from "./fallback-stream.ts";
import { TlsAcceptor } from "./tls-acceptor.ts";

export interface SecureSocketsOptions {
  /**
   * A peer with any of the keys is accepted. This node dials with the first key and falls back to the next if the peer
   * does not know it, which allows rotating the secret in a running cluster. If certificates are configured too, either
   * is accepted and the certificate is tried first, which allows migrating between the two.
   */
  readonly credentials:
    | { readonly keys: readonly ClusterKey[] }
    | { readonly certificates: PeerCertificates }
    | { readonly keys: readonly ClusterKey[]; readonly certificates: PeerCertificates };
  /**
   * The name of the setting that holds these credentials, for messages, such as "chronik.cluster.secret". Default "the
   * TLS credential".
   */
  readonly credentialName?: string | undefined;
  /**
   * Also accepts plaintext, and falls back to it when a peer does not support TLS. Use it while enabling encryption in
   * a running cluster. A plaintext connection is accepted once the other side sends data. Default false.
   */
  readonly plaintext?: boolean;
}

/**
 * @throws {@link TransportError} `invalidOptions` if there are no credentials, a key is not a {@link ClusterKey}, or
 * `plaintext` is not a boolean.
 */
export function secureSockets(options: SecureSocketsOptions): Sockets {
  const { credentials: given, credentialName: credential = "the TLS credential", plaintext = false } = options;
  checkCredentials(given);
  // The string "false", as from an environment variable, is truthy and would admit unauthenticated hosts.
  if (typeof plaintext !== "boolean") {
    throw new TransportError("invalidOptions", `plaintext must be true or false, but its type is ${typeof plaintext}`);
  }
  const credentials = [
    ...("certificates" in given ? [certifiedCredentials(given.certificates)] : []),
    ...("keys" in given ? [keyedCredentials(given.keys)] : []),
  ];
  return {
    connect: (address) => dial(address, { credentials, credential, plaintext }),
    listen: (address, handlers) => {
      const accepted = (stream: ByteStream) => handlers.accepted(stream);
      const acceptor = new TlsAcceptor({ credentials, credential, plaintext, accepted });
      const listener = new NodeListener(address, handlers, (socket) => acceptor.accept(socket));
      return {
        close(closed) {
          acceptor.close();
          listener.close(closed);
        },
      };
    },
  };
}

function checkCredentials(given: SecureSocketsOptions["credentials"]): void {
  if (typeof given === "object" && given !== null) {
    if ("keys" in given) checkClusterKeys(given.keys);
    if ("certificates" in given || ("keys" in given && given.keys.length > 0)) return;
  }
  throw new TransportError("invalidOptions", "credentials must be an object with certificates or at least one key");
}

function dial(
  address: PeerAddress,
  {
    credentials,
    credential,
    plaintext,
  }: { credentials: readonly Credentials[]; credential: string; plaintext: boolean },
): ByteStream {
  const attempts = credentials
    .flatMap((each) => each.dialling())
    .map((options) => () => dialTls(address, options, credential));
  const [first, ...others] = attempts;
  const next: NextAttempt = (error) => {
    if (error instanceof TransportError && error.code === "untrusted") return others.shift() ?? null;
    return plaintext && usesNoTls(error) ? () => nodeSockets.connect(address) : null;
  };
  return others.length === 0 && !plaintext ? first!() : new FallbackStream(first!, next);
}

function dialTls({ host, port }: PeerAddress, options: ConnectionOptions, credential: string): ByteStream {
  const to = { host, port, allowHalfOpen: true, lookup: lookUpOnce };
  const socket = connect({ ...options, ...to });
  socket.setNoDelay(true);
  let isSecure = false;
  socket.once("secureConnect", () => {
    isSecure = true;
  });
  const explain = (error: Error) => (isSecure ? error : explainDialling(error, credential));
  return new NodeStream(socket, { host, openedBy: "secureConnect", explain });
}
