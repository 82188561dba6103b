/**
 * Every function checks its arguments first. If one is invalid, it throws a {@link TransportError} with the code
 * `invalidOptions`, and changes nothing.
 *
 * - Node ids, terms, indexes, offsets and limits are integers of type `number`; convert strings and bigints with
 *   `Number()`. Node ids and partition indexes are int32, and all other numbers are below 2⁵³.
 * - A port is an integer or a string of digits.
 * - Bytes are a `Uint8Array` or a `Buffer`, from any realm.
 * - Peers and incarnations are a `Map` with node ids as keys.
 * - The `from` of a Raft message must be this node's id.
 * - An optional setting or limit that is `undefined` has its default.
 * - A limit, a handler or a request option is an error if its name resembles a known one that is not set. Unrelated
 *   properties are ignored, so `handlers` may be an object of your application.
 */

export { TransportError, type TransportErrorCode } from "./errors.ts";
export type { Channel } from "./handshake.ts";
export { observePeerNetwork } from "./metrics.ts";
export { nodeSockets } from "./node-sockets.ts";
export { DEFAULT_LIMITS, type PeerNetworkLimits, type TcpPeerNetworkOptions } from "./options.ts";
export type { OutgoingState } from "./outgoing-connection.ts";
export type { ChannelStatus, PeerStatus } from "./peer.ts";
export type { PeerAddress } from "./peer-address.ts";
export { TcpPeerNetwork } from "./peer-network.ts";
export type { PeerRequestOptions } from "./peer-requests.ts";
export type {
  ByteStream,
  ConnectionEvent,
  Listener,
  ListenerHandlers,
  Logger,
  LogRecord,
  PeerNetworkHandlers,
  RefusalEvent,
  Sockets,
  StreamHandlers,
  Timers,
} from "./ports.ts";
export { type Receiver, receive } from "./receive.ts";
export type { RefusalReason } from "./refusal.ts";
export { type ClusterKey, clusterKey } from "./secure/cluster-key.ts";
export type { PeerCertificates } from "./secure/credentials.ts";
export { type SecureSocketsOptions, secureSockets } from "./secure/secure-sockets.ts";
