/** Reads the credentials that both the client and the server use: JAAS settings, SCRAM keys and TLS stores. */

export { hasTrustedPath, isTrustedClient, type Trust, tryOtherPaths } from "./chains/other-paths.ts";
export { invalidSetting } from "./invalid-setting.ts";
export { formatJaas, type LoginModule, parseJaas, parseJaasFile } from "./jaas.ts";
export { hasPlaceholder, placeholderProblem, UNRESOLVED_PLACEHOLDER } from "./placeholders.ts";
export { fromSaslName, parseAuthorizationId, toSaslName } from "./sasl-name.ts";
export {
  deriveScramKeys,
  isScram,
  SCRAM_HASHES,
  SCRAM_ITERATIONS_MIN,
  type ScramMechanism,
  scramHmac,
} from "./scram-crypto.ts";
export {
  allowsUsage,
  certificatesIn,
  expiryWarning,
  hostWarning,
  replacementProblem,
  validityProblem,
} from "./stores/certificates.ts";
export { decodePem } from "./stores/pem-text.ts";
export { type KeyStore, readTrustStore, type StoreSettings, type StoreTools } from "./stores/stores.ts";
export { readTlsOptions } from "./stores/tls-options.ts";
