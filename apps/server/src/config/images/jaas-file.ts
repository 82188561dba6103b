/** Converts the JAAS file in `-Djava.security.auth.login.config` to the `sasl.jaas.config` of each listener. */
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { formatJaas, type LoginModule, parseJaasFile } from "@chronik/credentials";
import type { DeclaredListener } from "../declared-listeners.ts";
import { type ImageContext, prefixed } from "./image-context.ts";
import type { JavaProperties } from "./java-options.ts";

const SCRAM_MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";

/** The login module of each SASL mechanism. */
export const LOGIN_MODULES = {
  PLAIN: "org.apache.kafka.common.security.plain.PlainLoginModule",
  "SCRAM-SHA-256": SCRAM_MODULE,
  "SCRAM-SHA-512": SCRAM_MODULE,
  OAUTHBEARER: "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule",
} as const;

type Mechanism = keyof typeof LOGIN_MODULES;

/** The Kerberos module is unused unless GSSAPI is enabled, which is an error of its own. */
const KNOWN_MODULES: readonly string[] = [
  ...Object.values(LOGIN_MODULES),
  "com.sun.security.auth.module.Krb5LoginModule",
];

const SERVER = "KafkaServer";

interface JaasFile {
  /** The prefix of messages. */
  readonly label: string;
  readonly origin: string;
  readonly sections: ReadonlyMap<string, readonly LoginModule[]>;
  readonly properties: JavaProperties;
}

export function addJaasFile(context: ImageContext, properties: JavaProperties): void {
  const location = locate(context, properties);
  if (location === undefined) return;
  const { path, origin } = location;
  const { saslListeners } = context;
  // Without SASL listeners, the file probably belongs to a client.
  const report = saslListeners.length === 0 ? [] : reportFor(context, saslListeners);
  const text = context.read(path, `${origin}: cannot read the JAAS file ${path}`, report);
  if (text === undefined) return;
  const label = `${origin}: ${path}`;
  const parsed = parseJaasFile(text);
  if (!parsed.ok) {
    report.push(`${label} ${parsed.problem}`);
    return;
  }
  const file = { label, origin, sections: parsed.value, properties };
  for (const listener of saslListeners) addListener(context, listener, file);
  checkSectionNames(context, file);
}

function locate(context: ImageContext, properties: JavaProperties): { path: string; origin: string } | undefined {
  const property = properties.get("java.security.auth.login.config");
  if (property === undefined) {
    const path = context.isBitnami && context.saslListeners.length > 0 && context.bitnamiPath("kafka_jaas.conf");
    return path && existsSync(path) ? { path, origin: "Bitnami's JAAS file" } : undefined;
  }
  // A second equals sign makes Java ignore its default JAAS files.
  const text = property.value.replace(/^=/, "");
  return { path: pathOf(text), origin: property.origin };
}

/** A URL that names no local file is returned as it is, and then fails to open. */
function pathOf(location: string): string {
  if (!/^file:\//i.test(location)) return location.replace(/^file:/i, "");
  try {
    return fileURLToPath(location);
  } catch {
    return location;
  }
}

/** A fault in the file is an error only if a listener depends on the file. SCRAM users are stored elsewhere. */
function reportFor(context: ImageContext, listeners: readonly DeclaredListener[]): string[] {
  const dependsOnFile = (listener: DeclaredListener, mechanism: Mechanism) => {
    if (mechanism !== "OAUTHBEARER") return mechanism === "PLAIN";
    const url = "sasl.oauthbearer.jwks.endpoint.url";
    return !context.findFor(listener, url) && !context.findFor(listener, `oauthbearer.${url}`);
  };
  const isNeeded = listeners.some((one) => unconfigured(context, one).some((each) => dependsOnFile(one, each)));
  return isNeeded ? context.problems : context.warnings;
}

/** Returns the listener's mechanisms that have no `sasl.jaas.config`, which takes precedence over the file. */
function unconfigured(context: ImageContext, listener: DeclaredListener): Mechanism[] {
  return context.mechanismsOf(listener).filter((mechanism): mechanism is Mechanism => {
    return Object.hasOwn(LOGIN_MODULES, mechanism) && !context.findFor(listener, jaasSetting(mechanism));
  });
}

function addListener(context: ImageContext, listener: DeclaredListener, file: JaasFile): void {
  const report = reportFor(context, [listener]);
  const own = sectionOf(listener);
  const misspelled = [...file.sections.keys()].find((name) => name !== own && name.toLowerCase() === own.toLowerCase());
  // The general section may admit users that the listener's own section does not.
  if (misspelled !== undefined) report.push(`${file.label}: rename the section ${misspelled} to ${own}`);
  const section = file.sections.get(own)?.length ? own : SERVER;
  const modules = file.sections.get(section) ?? [];
  const mechanisms = unconfigured(context, listener);
  const foreign = mechanisms.length > 0 && modules.find(({ className }) => !KNOWN_MODULES.includes(className));
  if (foreign) {
    report.push(
      `${file.label}: ${section} has a login module other than Kafka's PlainLoginModule, ScramLoginModule and ` +
        "OAuthBearerLoginModule; Java classes cannot be loaded, so correct its name or remove it",
    );
  }
  for (const mechanism of mechanisms) {
    const className = LOGIN_MODULES[mechanism];
    const matching = modules.filter((module) => module.className === className);
    // As in Kafka, the first module that has an option determines its value.
    const options = new Map(matching.toReversed().flatMap((module) => [...module.options]));
    const problemCount = context.problems.length;
    for (const [name, value] of options) options.set(name, expand(value, file, report));
    // The same reference would be reported again, as a placeholder in the setting.
    if (context.problems.length > problemCount) continue;
    if (matching.length > 0) {
      context.set(prefixed(listener, jaasSetting(mechanism)), formatJaas({ className, options }), file.origin);
    } else if (mechanism === "PLAIN" && !context.has("KAFKA_CLIENT_PASSWORDS") && listener !== context.controller) {
      const where = section === own ? own : `${SERVER} or ${own}`;
      report.push(`${file.label}: listener ${listener.name} uses PLAIN, but there is no ${className} in ${where}`);
    }
  }
}

/** Replaces references to system properties, as Java does. Errors omit the name, which may be part of a password. */
function expand(value: string, { label, properties }: JaasFile, report: string[]): string {
  return value.replace(/\$\{(?!\{)([^}]*)\}/g, (reference, name: string) => {
    const property = properties.get(name);
    if (property === undefined) report.push(`${label}: a value refers to a system property that no -D option sets`);
    return property?.value ?? reference;
  });
}

function checkSectionNames(context: ImageContext, { label, sections }: JaasFile): void {
  const used = context.saslListeners.map((listener) => sectionOf(listener).toLowerCase());
  for (const name of sections.keys()) {
    const isUnused =
      name === SERVER ? used.length === 0 : name.endsWith(`.${SERVER}`) && !used.includes(name.toLowerCase());
    if (isUnused) context.warnings.push(`${label}: the section ${name} has no effect: it applies to no SASL listener`);
  }
}

function sectionOf({ name }: DeclaredListener): string {
  return `${name.toLowerCase()}.${SERVER}`;
}

function jaasSetting(mechanism: string): string {
  return `${mechanism.toLowerCase()}.sasl.jaas.config`;
}
