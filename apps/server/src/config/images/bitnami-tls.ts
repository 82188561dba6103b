/** Bitnami's image reads its stores from files with fixed names, and has its own variables for TLS. */
import { existsSync } from "node:fs";
import type { DeclaredListener } from "../declared-listeners.ts";
import { type ImageContext, prefixed } from "./image-context.ts";

const CLIENT_AUTH = "KAFKA_TLS_CLIENT_AUTH";
const TYPE = "KAFKA_TLS_TYPE";
const TRUSTSTORE = "KAFKA_TLS_TRUSTSTORE_FILE";
const PASSWORD = "KAFKA_CERTIFICATE_PASSWORD";
const JKS_KEYSTORE = "certs/kafka.keystore.jks";

/** From weakest to strongest. */
const CLIENT_AUTH_LEVELS: readonly string[] = ["none", "requested", "required"];

/** Reads `KAFKA_TLS_CLIENT_AUTH` and `KAFKA_TLS_<LISTENER>_CLIENT_AUTH`. */
export function addBitnamiClientAuth(context: ImageContext): void {
  if (context.sources.listeners.usesTls) setClientAuth(context, CLIENT_AUTH, "ssl.client.auth");
  for (const [variable, value] of Object.entries(context.sources.environment)) {
    const name = /^KAFKA_TLS_(\w+)_CLIENT_AUTH$/.exec(variable)?.[1];
    const isTls = context.tlsListeners.some((listener) => listener.name.toUpperCase() === name);
    // If the listener does not use TLS, the setting is rejected like any other misplaced one.
    if (name !== undefined && (isTls || value !== "none")) {
      setClientAuth(context, variable, prefixed({ name }, "ssl.client.auth"));
    }
  }
}

function setClientAuth(context: ImageContext, variable: string, name: string): void {
  const value = context.take(variable);
  if (value === undefined) return;
  const other = context.sources.explicit.findLast((setting) => setting.name === name);
  const level = CLIENT_AUTH_LEVELS.indexOf(value);
  if (level === -1) context.problems.push(`${variable} must be none, requested or required`);
  else if (other !== undefined && CLIENT_AUTH_LEVELS.indexOf(other.value.trim()) < level) {
    context.problems.push(`${variable}=${value} contradicts ${name} (${other.origin}); remove one of them`);
  } else context.set(name, value, variable);
}

export function addBitnamiStores(context: ImageContext): void {
  if (!context.isBitnami) return;
  const lacks = (listener: DeclaredListener, ...names: string[]) =>
    !names.some((name) => context.findFor(listener, name));
  const needsKeystore = context.tlsListeners.some((one) => lacks(one, "ssl.keystore.location", "ssl.keystore.key"));
  const usesDefaultAuth = context.sources.listeners.clients.some((listener) => {
    return listener.protocol === "SSL" && lacks(listener, "ssl.client.auth");
  });
  // The prefix KAFKA_CFG_ alone does not imply that the files are mounted.
  const expects = (file: string) =>
    [CLIENT_AUTH, TYPE, TRUSTSTORE, PASSWORD].some((variable) => context.has(variable)) ||
    existsSync(context.bitnamiPath(file));
  if (needsKeystore && !expects(JKS_KEYSTORE)) return;
  if (needsKeystore) addKeystore(context);
  if (context.find("ssl.keystore.password") === undefined) {
    addPassword(context, "ssl.keystore.password");
    addPassword(context, "ssl.key.password");
  }
  // Unlike Kafka, the image requires client certificates by default.
  if (usesDefaultAuth && needsKeystore) context.set("ssl.client.auth", "required", CLIENT_AUTH);
  else if (usesDefaultAuth) {
    context.warnings.push(
      `clients need no certificate, unlike with Bitnami's image; set ${CLIENT_AUTH} to required or none`,
    );
  }
  const needsTruststore = context.verifyingListeners.some((listener) => {
    return lacks(listener, "ssl.truststore.location", "ssl.truststore.certificates");
  });
  if (needsTruststore && (needsKeystore || expects("certs/kafka.truststore.jks"))) addTruststore(context);
  if (context.verifyingListeners.length > 0) addPassword(context, "ssl.truststore.password");
}

function addKeystore(context: ImageContext): void {
  if (storeType(context) === "jks") {
    addLocation(context, "ssl.keystore.location", context.bitnamiPath(JKS_KEYSTORE), TYPE);
  } else {
    for (const [name, file] of [
      ["ssl.keystore.key", "certs/kafka.keystore.key"],
      ["ssl.keystore.certificate.chain", "certs/kafka.keystore.pem"],
    ] as const) {
      const path = context.bitnamiPath(file);
      context.set(name, context.read(path, `${TYPE}: cannot read ${path}`), TYPE);
    }
  }
}

function addTruststore(context: ImageContext): void {
  const path = context.take(TRUSTSTORE) ?? context.bitnamiPath(`certs/kafka.truststore.${storeType(context)}`);
  addLocation(context, "ssl.truststore.location", path, TRUSTSTORE);
}

function addLocation(context: ImageContext, name: string, path: string, origin: string): void {
  if (existsSync(path)) context.set(name, path, origin);
  else context.problems.push(`${name} is not set, and Bitnami's ${path} does not exist; set it or mount that file`);
}

function addPassword(context: ImageContext, name: string): void {
  context.setEscaped(name, context.take(PASSWORD), PASSWORD);
}

function storeType(context: ImageContext): string {
  const type = context.take(TYPE)?.toLowerCase() ?? "jks";
  if (type !== "jks" && type !== "pem") context.problems.push(`${TYPE} must be JKS or PEM`);
  return type === "pem" ? type : "jks";
}
