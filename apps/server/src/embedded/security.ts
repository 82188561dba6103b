import { pbkdf2Sync, randomBytes } from "node:crypto";
import { SECURITY_PROTOCOLS } from "@chronik/common";
import { formatJaas, isScram, SCRAM_HASHES, SCRAM_ITERATIONS_MIN } from "@chronik/credentials";
import { alterUserScramCredentials } from "@chronik/kafka-protocol";
import { LOGIN_MODULES } from "../config/images/jaas-file.ts";
import { generateCertificate } from "./certificate.ts";
import type { SaslUser, Security } from "./client-settings.ts";
import { formatValue, invalid } from "./controls/control-error.ts";
import { expectOptions } from "./controls/known-options.ts";
import { expectNoError, withRetries } from "./controls/retry.ts";
import type { Testbed } from "./controls/testbed.ts";
import type { ConfigValues } from "./member.ts";
import type { KafkaOptions, SecurityOptions } from "./types.ts";

const MECHANISMS = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"] as const;
/** The mechanism numbers of AlterUserScramCredentials. */
const SCRAM_TYPES = { "SCRAM-SHA-256": 1, "SCRAM-SHA-512": 2 } as const;
/** Settings that would make the listener differ from what the client settings describe. */
const CONFLICTING = ["listeners", "listener.security.protocol.map"];

/**
 * Returns null if the option is not set.
 *
 * @throws ControlError if the option is invalid. The message never contains the password.
 */
export async function resolveSecurity({ security, configs = {} }: KafkaOptions): Promise<Security | null> {
  if (security === undefined) return null;
  const options = typeof security === "string" ? { protocol: security } : security;
  expectOptions("security", options);
  const conflict = CONFLICTING.find((name) => name in configs);
  if (conflict !== undefined) throw invalid(`security cannot be combined with ${conflict} in configs; remove one`);
  const protocol = oneOf("protocol", options.protocol, SECURITY_PROTOCOLS);
  const hasSasl = protocol.startsWith("SASL_");
  if (!hasSasl && (options.mechanism ?? options.username ?? options.password) !== undefined)
    throw invalid(`security has SASL options, but ${protocol} does not use SASL; use SASL_${protocol}`);
  const user = hasSasl ? userOf(options) : null;
  return { protocol, user, tls: protocol.endsWith("SSL") ? await generateCertificate() : null };
}

function userOf(options: SecurityOptions): SaslUser {
  const { mechanism = "PLAIN", username = "test", password = randomBytes(16).toString("hex") } = options;
  for (const [name, text] of Object.entries({ username, password })) {
    if (typeof text !== "string" || !/^\P{Cc}+$/u.test(text))
      throw invalid(`security.${name} must be a non-empty string without control characters`);
  }
  return { mechanism: oneOf("mechanism", mechanism, MECHANISMS), username, password };
}

/** Ignores case, because KafkaJS and librdkafka write these names in lowercase. */
function oneOf<Name extends string>(option: string, given: unknown, names: readonly Name[]): Name {
  const name = names.find((each) => each === String(given).toUpperCase());
  if (name !== undefined) return name;
  throw invalid(`security.${option} must be one of ${names.join(", ")}; not ${formatValue(given)}`);
}

/** Returns the broker settings of a client listener that is named after its protocol. */
export function securityConfigs({ protocol, tls, user }: Security): ConfigValues {
  const prefix = `listener.name.${protocol.toLowerCase()}.`;
  return {
    ...(tls && keyStoreConfigs(prefix, tls)),
    ...(user && { "sasl.enabled.mechanisms": user.mechanism }),
    ...(user?.mechanism === "PLAIN" && { [`${prefix}plain.sasl.jaas.config`]: plainLoginOf(user) }),
  };
}

function keyStoreConfigs(prefix: string, tls: NonNullable<Security["tls"]>): ConfigValues {
  return {
    [`${prefix}ssl.keystore.type`]: "PEM",
    [`${prefix}ssl.keystore.key`]: tls.key,
    [`${prefix}ssl.keystore.certificate.chain`]: tls.certificate,
  };
}

function plainLoginOf({ username, password }: SaslUser): string {
  return formatJaas({ className: LOGIN_MODULES.PLAIN, options: new Map([[`user_${username}`, password]]) });
}

/** Stores the credential of a SCRAM user. `chronik.bootstrap.users` would not apply to an existing data directory. */
export async function storeScramUser({ nodes, signal, security }: Testbed): Promise<void> {
  const user = security?.user;
  if (!user || !isScram(user.mechanism)) return;
  const hash = SCRAM_HASHES[user.mechanism];
  const salt = randomBytes(hash.bytes);
  const iterations = SCRAM_ITERATIONS_MIN;
  const saltedPassword = pbkdf2Sync(user.password, salt, iterations, hash.bytes, hash.name);
  const upsertions = [
    { name: user.username, mechanism: SCRAM_TYPES[user.mechanism], iterations, salt, saltedPassword },
  ];
  await withRetries(signal, async () => {
    const { results } = await nodes.requestAny(alterUserScramCredentials, { deletions: [], upsertions });
    expectNoError(`user ${user.username} cannot be created`, results[0]!);
  });
}
