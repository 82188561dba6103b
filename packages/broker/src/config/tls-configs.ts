import { booleanConfig, choiceConfig, listConfig, passwordConfig, stringConfig } from "./config-definition.ts";

/** TLS settings. Each can be prefixed with `listener.name.<name>.` to apply to one listener. */
export const TLS_CONFIGS = {
  "ssl.keystore.location": stringConfig({
    default: null,
    doc: "The PEM, PKCS12 or JKS file with the node's certificate and private key. It is reloaded when it changes.",
  }),
  "ssl.keystore.type": stringConfig({
    default: "JKS",
    doc:
      "The keystore format: PEM, PKCS12 or JKS. The format of a file is detected automatically. Must be PEM if " +
      "ssl.keystore.key is used.",
  }),
  "ssl.keystore.password": passwordConfig({ doc: "The password of a PKCS12 or JKS keystore." }),
  "ssl.key.password": passwordConfig({ doc: "The password of the private key, if the key is encrypted separately." }),
  "ssl.keystore.key": passwordConfig({
    doc: "The private key in PEM format, as an alternative to ssl.keystore.location.",
  }),
  "ssl.keystore.certificate.chain": passwordConfig({
    doc: "The certificate chain in PEM format: the node's certificate followed by any intermediate CA certificates.",
  }),
  "ssl.truststore.location": stringConfig({
    default: null,
    doc:
      "The PEM, PKCS12 or JKS file with the trusted CA certificates. It is reloaded when it changes. Defaults to " +
      "the CAs that Node.js trusts.",
  }),
  "ssl.truststore.type": stringConfig({
    default: "JKS",
    doc:
      "The truststore format: PEM, PKCS12 or JKS. The format of a file is detected automatically. Must be PEM if " +
      "ssl.truststore.certificates is used.",
  }),
  "ssl.truststore.password": passwordConfig({ doc: "The password of a PKCS12 truststore. Optional for JKS." }),
  "ssl.truststore.certificates": passwordConfig({
    doc: "The trusted certificates in PEM format, as an alternative to ssl.truststore.location.",
  }),
  "ssl.client.auth": choiceConfig({
    choices: ["none", "requested", "required"],
    default: "none",
    doc:
      "Whether clients must present a certificate: required, requested (optional) or none. The first two need a " +
      "truststore.",
  }),
  "ssl.enabled.protocols": listConfig({
    default: "TLSv1.2,TLSv1.3",
    doc: "The TLS versions that connections may use.",
  }),
  "ssl.protocol": stringConfig({
    default: "TLSv1.3",
    doc: "The highest TLS version to use, even if ssl.enabled.protocols lists a higher one.",
  }),
  "ssl.cipher.suites": listConfig({
    default: "",
    doc:
      "The cipher suites that connections may use, as Java or OpenSSL names. Defaults to the cipher suites of " +
      "Node.js.",
  }),
  "ssl.principal.mapping.rules": stringConfig({
    default: "DEFAULT",
    doc:
      "Rules that map the distinguished name of a client certificate to a user name, as " +
      "RULE:pattern/replacement/[LU] with a Java regular expression. The first matching rule applies. DEFAULT uses " +
      "the full distinguished name.",
  }),
  "ssl.endpoint.identification.algorithm": stringConfig({
    default: "https",
    doc:
      "Set to https to verify the host name in a node's certificate when connecting to that node. Leave empty to " +
      "disable host name verification.",
  }),
  "ssl.allow.dn.changes": booleanConfig({
    default: false,
    doc: "Whether a reloaded keystore may contain a certificate with a different distinguished name.",
  }),
  "ssl.allow.san.changes": booleanConfig({
    default: false,
    doc:
      "Whether a reloaded keystore may contain a certificate that lacks subject alternative names of the previous " +
      "one.",
  }),
} as const;
