/** {@link Sockets} over TLS. Both sides authenticate as cluster members, with a pre-shared key or with certificates. */
import { connect } from "node:tls";
import { checkObject, invalid } from "../arguments.ts";
import { TransportError } from "../errors.ts";
import { lookUpOnce, NodeListener, NodeStream, nodeSockets } from "../node-sockets.ts";
import type { PeerAddress } from "../peer-address.ts";
import type { ByteStream, Sockets } from "../ports.ts";
import { type ClusterKey, checkClusterKeys } from "./cluster-key.ts";
import {
  type Credentials,
  certifiedCredentials,
  type DialOptions,
  keyedCredentials,
  type PeerCertificates,
} from "./credentials.ts";
import { explainDialling, unusableCredentials, usesNoTls } from "./failures.ts";
import { FallbackStream, type NextAttempt } from "./fallback-stream.ts";
import { RejectedStream } from "./rejected-stream.ts";
import { TlsAcceptor, type TlsAcceptorOptions } from "./tls-acceptor.ts";
import { IS_SECURE } from "./tls-intent.ts";

type Settings = Omit<TlsAcceptorOptions, "accepted">;

/** The options of {@link secureSockets}. */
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
 * Returns a value for the network's `sockets` option that encrypts connections with TLS, and authenticates both sides.
 * At most 128 TLS handshakes may be pending. Beyond that, the remote address with the most pending handshakes loses its
 * oldest one.
 *
 * @example
 * ```js
 * const sockets = secureSockets({ credentials: { keys: [clusterKey(secret, "my-cluster")] } });
 * ```
 *
 * @throws {@link TransportError} `invalidOptions` if there are no credentials, if `keys` holds anything but keys, such
 * as the secret itself, or if an option has the wrong type, is misspelled or is misplaced.
 */
export function secureSockets(options: SecureSocketsOptions): Sockets {
  const settings = settingsOf(options);
  const sockets: Sockets = {
    connect: (address) => dial(address, settings),
    listen: (address, handlers) => {
      const accepted = (stream: ByteStream) => handlers.accepted(stream);
      const acceptor = new TlsAcceptor({ ...settings, accepted });
      const listener = new NodeListener(address, handlers, (socket) => acceptor.accept(socket));
      return {
        close(closed) {
          acceptor.close();
          listener.close(closed);
        },
      };
    },
  };
  return Object.assign(sockets, { [IS_SECURE]: true });
}

/** Returns what {@link secureSockets} uses to accept connections, for a caller that has its own listener. */
export function secureAcceptor(options: SecureSocketsOptions, accepted: (stream: ByteStream) => void): TlsAcceptor {
  return new TlsAcceptor({ ...settingsOf(options), accepted });
}

function settingsOf(options: SecureSocketsOptions): Settings {
  checkObject(options, "the options");
  const { credentials: given, credentialName: credential = "the TLS credential", plaintext = false } = options;
  const credentials = credentialsOf(given);
  for (const each of [options, given]) checkNoCertificateOptions(each);
  // The string "false", as from an environment variable, is truthy and would admit unauthenticated hosts.
  if (typeof plaintext !== "boolean") {
    throw new TransportError("invalidOptions", `plaintext must be true or false, but its type is ${typeof plaintext}`);
  }
  return { credentials, credential, plaintext };
}

function credentialsOf(given: { keys?: readonly ClusterKey[]; certificates?: PeerCertificates }): Credentials[] {
  const { keys, certificates } = typeof given === "object" && given !== null && !Array.isArray(given) ? given : {};
  if (keys !== undefined) checkClusterKeys(keys);
  if (certificates === undefined && !keys?.length) {
    throw invalid("credentials must be an object with certificates or at least one key");
  }
  return [
    ...(certificates === undefined ? [] : [certifiedCredentials(certificates)]),
    ...(keys === undefined ? [] : [keyedCredentials(keys)]),
  ];
}

/** Ignoring a misplaced `judge` would accept every certificate that the CA has signed. */
function checkNoCertificateOptions(options: object): void {
  if (Reflect.get(options, "judge") !== undefined)
    throw invalid("judge is misplaced; move it to credentials.certificates");
}

function dial(address: PeerAddress, { credentials, credential, plaintext }: Settings): ByteStream {
  let choices: DialOptions[];
  try {
    choices = credentials.flatMap((each) => each.dialling());
  } catch (error) {
    // For example, a certificate file is being replaced. The network reports the failure and dials again.
    return new RejectedStream(
      { remoteAddress: undefined, remotePort: undefined },
      unusableCredentials(error, credential),
    );
  }
  const attempts = choices.map((options) => () => dialTls(address, options, credential));
  const [first, ...others] = attempts;
  const next: NextAttempt = (error) => {
    if (error instanceof TransportError && error.code === "untrusted") return others.shift() ?? null;
    return plaintext && usesNoTls(error) ? () => nodeSockets.connect(address) : null;
  };
  return others.length === 0 && !plaintext ? first!() : new FallbackStream(first!, next);
}

function dialTls({ host, port }: PeerAddress, { prepare, ...options }: DialOptions, credential: string): ByteStream {
  const to = { host, port, allowHalfOpen: true, lookup: lookUpOnce };
  const socket = connect({ ...options, ...to });
  prepare?.(socket);
  socket.setNoDelay(true);
  let isSecure = false;
  socket.once("secureConnect", () => {
    isSecure = true;
  });
  const explain = (error: Error) => (isSecure ? error : explainDialling(error, credential));
  return new NodeStream(socket, { host, openedBy: "secureConnect", explain });
}
