export * from "./deprecated.ts";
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
