export { parseJaas } from "./jaas.ts";
export {
  type ListenerSecurity,
  listenerSecurity,
  ownPrefix,
  ownSettings,
} from "./listener-security.ts";
export { createAuthenticator, type DynamicAuthenticator } from "./sasl/create-authenticator.ts";
export type { AuthenticatorTools } from "./sasl/mechanism.ts";
export { ClientHandshakes, type HandshakeRules, type SecuredClient } from "./tls/client-handshakes.ts";
export { subjectOf } from "./tls/distinguished-name.ts";
export { ListenerTls } from "./tls/listener-tls.ts";
export { parsePrincipalRules } from "./tls/principal-rules.ts";
export { readTrustStore, type StoreSettings } from "./tls/stores.ts";
export { readTlsOptions } from "./tls/tls-options.ts";
