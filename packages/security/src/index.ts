/** TLS and SASL for a node's listeners, for the connections between nodes and for the client. */

// Listeners
export { dynamicListenerSettings } from "./dynamic-listener-settings.ts";
export { HttpAuthenticator } from "./http/http-authenticator.ts";
// Shared with the client
export { formatJaas, type LoginModule, parseJaas, parseJaasFile } from "./jaas.ts";
export { type ListenerGuard, openListenerGuard } from "./listener-guard.ts";
// Settings
export { type ListenerSecurity, listenerSecurity } from "./listener-security.ts";
// Connections between nodes
export { openPeerSecurity, type PeerSecurity } from "./peers/peer-security.ts";
export { unprotectedPeerPortWarning } from "./peers/unprotected-peer-port.ts";
export { hasPlaceholder, placeholderProblem, UNRESOLVED_PLACEHOLDER } from "./placeholders.ts";
export { checkPrefixedSettings, hasKnownPrefix, type NamedListener } from "./prefixed-settings.ts";
export { parseBootstrapUsers } from "./sasl/bootstrap-users.ts";
export { toSaslName } from "./sasl/sasl-name.ts";
export {
  deriveScramKeys,
  isScram,
  SCRAM_HASHES,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  scramHmac,
} from "./sasl/scram-crypto.ts";
export type { ClientHandshakes, SecuredClient } from "./tls/client-handshakes.ts";
export { ListenerTls } from "./tls/listener-tls.ts";
export { readTrustStore, type StoreSettings } from "./tls/stores.ts";
export { readTlsOptions } from "./tls/tls-options.ts";
