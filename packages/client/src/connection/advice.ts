/** How error messages refer to the client properties file. */
export const FILE = "the --command-config file";

/** The remedies that connection errors suggest, in terms of the options that the user has. */
export interface Advice {
  readonly noBroker: string;
  readonly enableTls: string;
  readonly disableTls: string;
  /** A question, for a connection that was closed before its first response. */
  readonly maybeEnableTls: string;
  /** A question, for a TLS handshake without a response. */
  readonly maybeDisableTls: string;
  readonly trustCa: string;
  readonly checkCertificate: string;
  /** The name of the option that limits the TLS versions. */
  readonly tlsVersions: string;
  /** The name of the option that selects the SASL mechanism. */
  readonly mechanism: string;
  readonly checkPassword: string;
  enableSasl(isEncrypted: boolean): string;
  disableSasl(isEncrypted: boolean): string;
}

export const COMMAND_LINE_ADVICE: Advice = {
  noBroker: "start one with chronik start, or specify another with --bootstrap-server",
  enableTls: `set security.protocol to SSL or SASL_SSL in ${FILE}, or add --tls`,
  disableTls: "set security.protocol to PLAINTEXT or SASL_PLAINTEXT, and remove the --tls options",
  maybeEnableTls: `is security.protocol in ${FILE} correct, or does the broker require --tls?`,
  maybeDisableTls: "is security.protocol correct?",
  trustCa: "set ssl.truststore.location or --tls-ca",
  checkCertificate: "check ssl.keystore.location or --tls-cert",
  tlsVersions: "ssl.enabled.protocols",
  mechanism: "--sasl-mechanism or sasl.mechanism",
  checkPassword: `check the user name, the password and --sasl-mechanism, or sasl.jaas.config in ${FILE}`,
  enableSasl: (isEncrypted) =>
    `set security.protocol to ${isEncrypted ? "SASL_SSL" : "SASL_PLAINTEXT"} in ${FILE}, or add --sasl-username`,
  disableSasl: (isEncrypted) =>
    `set security.protocol to ${isEncrypted ? "SSL" : "PLAINTEXT"}, and remove the --sasl options`,
};
