/** TLS and SASL for a node's listeners and for the connections between nodes. */

// Listeners
export { dynamicListenerSettings } from "./dynamic-listener-settings.ts";
export { HttpAuthenticator } from "./http/http-authenticator.ts";
export { type ListenerGuard, openListenerGuard } from "./listener-guard.ts";
// Settings
export { type ListenerSecurity, listenerSecurity } from "./listener-security.ts";
// Connections between nodes
export { type PeerCredentials, secureOptionsOf } from "./peers/peer-credentials.ts";
export { openPeerSecurity, type PeerSecurity, privateSockets } from "./peers/peer-security.ts";
export { revocableSockets } from "./peers/revocable-sockets.ts";
export { unprotectedPeerPortWarning } from "./peers/unprotected-peer-port.ts";
export { checkPrefixedSettings, hasKnownPrefix, type NamedListener } from "./prefixed-settings.ts";
export { type ParsedUser, parseBootstrapUsers } from "./sasl/bootstrap-users.ts";
export { ClientHandshakes, type SecuredClient } from "./tls/client-handshakes.ts";
export { ListenerTls } from "./tls/listener-tls.ts";
export { type PortableRules, parseRules } from "./tls/portable-rules.ts";
