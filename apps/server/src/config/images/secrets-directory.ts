/** The images of Apache Kafka and Confluent take the names of stores and password files in `/etc/kafka/secrets`. */
import { existsSync } from "node:fs";
import { posix } from "node:path";
import type { ImageContext } from "./image-context.ts";

const DIRECTORY = "/etc/kafka/secrets";

export function addSecretsDirectory(context: ImageContext): void {
  addLocation(context, "KAFKA_SSL_KEYSTORE_FILENAME", "ssl.keystore.location", "ssl.keystore.key");
  addPassword(context, "KAFKA_SSL_KEYSTORE_CREDENTIALS", "ssl.keystore.password");
  addPassword(context, "KAFKA_SSL_KEY_CREDENTIALS", "ssl.key.password");
  // The images ignore an unneeded truststore, so Compose files often name one that does not exist.
  if (context.verifyingListeners.length === 0) return;
  addLocation(context, "KAFKA_SSL_TRUSTSTORE_FILENAME", "ssl.truststore.location", "ssl.truststore.certificates");
  addPassword(context, "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", "ssl.truststore.password");
}

/** @param inline The setting that holds the same store as PEM text. */
function addLocation(context: ImageContext, variable: string, name: string, inline: string): void {
  const file = context.take(variable);
  if (file === undefined) return;
  const path = posix.join(DIRECTORY, file);
  const other = context.find(name) ?? context.find(inline);
  if (other !== undefined) {
    if (other.value.trim() !== path) context.overridden(variable, other);
  } else if (existsSync(path)) context.set(name, path, variable);
  else context.problems.push(`${variable}: ${path} does not exist; mount the file there, or set ${name}`);
}

function addPassword(context: ImageContext, variable: string, name: string): void {
  const file = context.take(variable);
  if (file === undefined) return;
  const failure = `${variable} must name a file in ${DIRECTORY} that contains the password, but it cannot be read`;
  const report = context.find(name) === undefined ? context.problems : context.warnings;
  context.setEscaped(name, context.read(posix.join(DIRECTORY, file), failure, report)?.trim(), variable);
}
