/** Variables that the startup scripts of Kafka's container images interpret, instead of mapping them to a setting. */
const IMAGE_VARIABLES: readonly RegExp[] = [
  // Apache Kafka and Confluent
  /^KAFKA_SSL_((KEY|TRUST)STORE_FILENAME|(KEY|KEYSTORE|TRUSTSTORE)_CREDENTIALS)$/,
  // Bitnami, whose variables can also be read from the file that <variable>_FILE names
  /^KAFKA_(OPTS|MOUNTED_CONF_DIR|CERTIFICATE_PASSWORD|TLS_(TYPE|TRUSTSTORE_FILE|CLIENT_AUTH))(_FILE)?$/,
  /^KAFKA_(CLIENT_(USERS|PASSWORDS|LISTENER_NAME)|(INTER_BROKER|CONTROLLER)_(USER|PASSWORD))(_FILE)?$/,
  /^KAFKA_(CFG_SASL_ENABLED_MECHANISMS_FILE|TLS_\w+_CLIENT_AUTH)$/,
];

export function isImageVariable(variable: string): boolean {
  return IMAGE_VARIABLES.some((pattern) => pattern.test(variable));
}
