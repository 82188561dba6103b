/** Reads the Java system properties that Kafka's start script would pass to the JVM. */
import type { ImageContext } from "./image-context.ts";

export type JavaProperties = ReadonlyMap<string, { readonly value: string; readonly origin: string }>;

/** In order of precedence. */
const VARIABLES: readonly string[] = ["JAVA_TOOL_OPTIONS", "KAFKA_OPTS", "EXTRA_ARGS"];

export function javaProperties(context: ImageContext): JavaProperties {
  const { usesTls, usesSasl } = context.sources.listeners;
  return new Map(
    VARIABLES.flatMap((origin) => {
      const isRead = origin === "KAFKA_OPTS" && (usesTls || usesSasl);
      const text = (isRead ? context.take(origin) : context.sources.environment[origin]) ?? "";
      // In the list form of a Compose file, quotes around the whole value become part of it.
      const words = text.replace(/^(["'])([^"']*\s-[^"']*)\1$/, "$2").match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
      return words.flatMap((word) => {
        const [, name, value] = /^-D([^=]+)=(.*)$/.exec(word.replace(/"([^"]*)"|'([^']*)'/g, "$1$2")) ?? [];
        return name === undefined ? [] : [[name, { value: value!, origin }] as const];
      });
    }),
  );
}

/** System properties that restrict TLS, and the settings that replace them. */
const RESTRICTIONS: Readonly<Record<string, string>> = {
  "jdk.tls.server.protocols": "ssl.enabled.protocols",
  "jdk.tls.server.cipherSuites": "ssl.cipher.suites",
};

/** Reports the options in `KAFKA_OPTS` that would make TLS stricter in Kafka than it is here. */
export function checkTlsProperties(context: ImageContext, properties: JavaProperties): void {
  const valueOfProperty = (name: string) =>
    properties.get(name)?.origin === "KAFKA_OPTS" ? properties.get(name)!.value : "";
  const reject = (name: string, advice: string) => {
    context.problems.push(`KAFKA_OPTS: -D${name} is not supported; ${advice}`);
  };
  for (const [name, setting] of Object.entries(RESTRICTIONS)) {
    const isUnrestricted = context.tlsListeners.some((listener) => !context.findFor(listener, setting));
    if (valueOfProperty(name) && isUnrestricted) reject(name, `set ${setting}`);
  }
  const { verifyingListeners } = context;
  const usesDefaultCas = verifyingListeners.some((listener) => {
    return !["ssl.truststore.location", "ssl.truststore.certificates"].some((name) => context.findFor(listener, name));
  });
  if (valueOfProperty("javax.net.ssl.trustStore") && usesDefaultCas) {
    reject("javax.net.ssl.trustStore", "set ssl.truststore.location");
  }
  if (valueOfProperty("com.sun.net.ssl.checkRevocation").toLowerCase() === "true" && verifyingListeners.length > 0) {
    reject("com.sun.net.ssl.checkRevocation", "remove it, and add the revocation lists to a PEM truststore");
  }
  if (valueOfProperty("java.security.properties")) {
    context.warnings.push("KAFKA_OPTS: -Djava.security.properties has no effect; restrict TLS with the ssl.* settings");
  }
}
