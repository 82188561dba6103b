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

/** Returns the remedies for a connection whose TLS and SASL settings can come only from the file that is named. */
export function adviceForFile(file: string, noBroker: string): Advice {
  return {
    noBroker,
    enableTls: `set security.protocol to SSL or SASL_SSL in ${file}`,
    disableTls: `set security.protocol to PLAINTEXT or SASL_PLAINTEXT in ${file}`,
    maybeEnableTls: `is security.protocol in ${file} correct?`,
    maybeDisableTls: `is security.protocol in ${file} correct?`,
    trustCa: `set ssl.truststore.location in ${file}`,
    checkCertificate: `check ssl.keystore.location in ${file}`,
    tlsVersions: "ssl.enabled.protocols",
    mechanism: "sasl.mechanism",
    checkPassword: `check sasl.mechanism and sasl.jaas.config in ${file}`,
    enableSasl: (isEncrypted) => `set security.protocol to ${isEncrypted ? "SASL_SSL" : "SASL_PLAINTEXT"} in ${file}`,
    disableSasl: (isEncrypted) => `set security.protocol to ${isEncrypted ? "SSL" : "PLAINTEXT"} in ${file}`,
  };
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
