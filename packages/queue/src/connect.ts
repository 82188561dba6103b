/** Translates between the package's options and errors and those of the client. */
import { setMaxListeners } from "node:events";
import { createSecureContext } from "node:tls";
import { types } from "node:util";
import {
  type Advice,
  ClientError,
  Cluster,
  isRetriableError,
  oauthBearer,
  plain,
  type SaslClient,
  scram,
  type TlsSettings,
  within,
} from "@chronik/client";
import { type Address, parseServer } from "@chronik/common";
import { errorInfo } from "@chronik/kafka-protocol";
import { invalid, isRecord } from "./arguments.ts";
import { QueueError } from "./errors.ts";
import { CLIENT_OPTIONS, checkOptionNames } from "./option-names.ts";
import type { ConnectionOptions, SaslOptions } from "./types.ts";

const REQUEST_TIMEOUT_MS = 30_000;
const ADVICE: Advice = {
  noBroker: "check the brokers option",
  enableTls: "set the ssl option",
  disableTls: "remove the ssl option",
  maybeEnableTls: "does the broker require the ssl option?",
  maybeDisableTls: "does the broker use TLS?",
  trustCa: "set ssl.ca",
  checkCertificate: "check ssl.cert and ssl.key",
  tlsVersions: "the range from ssl.minVersion to ssl.maxVersion",
  mechanism: "sasl.mechanism",
  checkPassword: "check sasl.username, sasl.password and sasl.mechanism",
  enableSasl: () => "set the sasl option",
  disableSasl: () => "remove the sasl option",
};
const TLS_CONNECTION_OPTIONS = ["secureContext", "servername", "rejectUnauthorized", "checkServerIdentity"];
/** The options of `tls.createSecureContext()`. */
const TLS_CONTEXT_OPTIONS = [
  "ca",
  "cert",
  "key",
  "pfx",
  "passphrase",
  "crl",
  "allowPartialTrustChain",
  "minVersion",
  "maxVersion",
  "ciphers",
  "sigalgs",
  "ecdhCurve",
  "dhparam",
  "honorCipherOrder",
  "secureOptions",
  "secureProtocol",
  "clientCertEngine",
  "privateKeyEngine",
  "privateKeyIdentifier",
  "sessionIdContext",
  "sessionTimeout",
];

/**
 * Returns a client that connects on demand, and disconnects when the signal is aborted.
 *
 * @throws TypeError if an option is invalid.
 */
export function connect(options: ConnectionOptions, signal: AbortSignal): Cluster {
  if (options !== undefined) checkOptionNames("the constructor", options, CLIENT_OPTIONS);
  const servers = parseBrokers(options?.brokers);
  const { clientId = "chronik-queue", ssl, sasl } = options;
  if (typeof clientId !== "string" && clientId !== null) throw invalid("clientId", "a string", clientId);
  // Every connection listens to the signal.
  setMaxListeners(0, signal);
  return new Cluster(servers, {
    clientId,
    requestTimeoutMs: REQUEST_TIMEOUT_MS,
    tls: ssl ? tlsSettings(ssl === true ? {} : ssl) : null,
    sasl: sasl ? saslClient(sasl) : null,
    advice: ADVICE,
    signal,
  });
}

/** @throws TypeError */
export function checkName(what: string, name: string): string {
  if (typeof name !== "string" || name === "") throw new TypeError(`${what} must be a non-empty string`);
  return name;
}

/** Converts the client's errors to the public class, and wraps thrown values that are not errors. */
export function publicError(error: unknown): Error {
  if (error instanceof ClientError) {
    const code = error.kafkaCode === null ? null : (errorInfo(error.kafkaCode)?.name ?? null);
    return new QueueError(error.message, { retriable: isRetriableError(error), code, cause: error.cause });
  }
  // Under Jest, the errors of Node.js belong to another realm and are not instances of this `Error`.
  if (error instanceof Error || types.isNativeError(error)) return error;
  return new Error(plainMessageOf(error) ?? "a value that is not an Error was thrown", { cause: error });
}

/**
 * Names the addresses in a timeout that has no cause. A server of another protocol, such as Redis, accepts the
 * connection and stays silent, so a short `callTimeout` expires before the first attempt has failed.
 */
export function withBrokersAdvice(error: unknown, brokers: string): unknown {
  if (!(error instanceof ClientError) || error.code !== "TIMED_OUT" || error.cause !== undefined) return error;
  return new ClientError(error.code, `${error.message}; if ${brokers} is not a Kafka broker, ${ADVICE.noBroker}`);
}

/** Returns a string, or the `message` of an object; null if there is none, or its getter throws. */
export function plainMessageOf(value: unknown): string | null {
  try {
    const message = Object(value) === value ? (value as { message?: unknown }).message : value;
    return typeof message === "string" ? message : null;
  } catch {
    return null;
  }
}

function parseBrokers(brokers: ConnectionOptions["brokers"]): Address[] {
  const list = typeof brokers === "string" ? brokers.split(",") : brokers;
  if (!Array.isArray(list) || list.length === 0)
    throw new TypeError('brokers must be a list such as ["localhost:9092"]');
  return list.map((broker) => {
    // Checked first, because the other problems quote the text.
    if (String(broker).includes("@")) throw new TypeError("brokers cannot contain credentials; use the sasl option");
    const parsed = parseServer(String(broker).trim());
    if (!parsed.ok) throw new TypeError(`brokers: ${parsed.problem}`);
    return parsed.value;
  });
}

/** Not an error, because programs pass whole objects that they also use for other clients. */
function warnOfUnused(what: string, options: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || known.includes(name)) continue;
    process.emitWarning(`${what} option ${JSON.stringify(name)} has no effect`, { type: "QueueWarning" });
  }
}

function tlsSettings(options: Exclude<ConnectionOptions["ssl"], boolean | undefined>): TlsSettings {
  if (!isRecord(options)) throw new TypeError("ssl must be a boolean, or an object with options of tls.connect()");
  // A given context already has its certificates and ciphers.
  warnOfUnused("ssl", options, [...TLS_CONNECTION_OPTIONS, ...(options.secureContext ? [] : TLS_CONTEXT_OPTIONS)]);
  const { secureContext, checkServerIdentity, rejectUnauthorized, servername, cert, pfx } = options;
  if (servername && typeof servername !== "string") throw invalid("ssl.servername", "a string", servername);
  if (checkServerIdentity && typeof checkServerIdentity !== "function") {
    throw invalid("ssl.checkServerIdentity", "a function", checkServerIdentity);
  }
  return {
    context: secureContext ?? createSecureContext(options),
    ...(secureContext === undefined && { trust: options }),
    verifiesHost: true,
    verifiesChain: rejectUnauthorized !== false,
    presentsCertificate: (cert ?? pfx ?? secureContext) !== undefined,
    ...(checkServerIdentity && { checkIdentity: checkServerIdentity }),
    ...(servername && { servername }),
  };
}

function saslClient(options: SaslOptions): SaslClient {
  const mechanism = String(options.mechanism).toUpperCase();
  if (mechanism === "OAUTHBEARER") return tokenClient(options);
  if (mechanism !== "PLAIN" && mechanism !== "SCRAM-SHA-256" && mechanism !== "SCRAM-SHA-512") {
    throw new TypeError("sasl.mechanism must be plain, scram-sha-256, scram-sha-512 or oauthbearer");
  }
  warnOfUnused("sasl", options, ["mechanism", "username", "password"]);
  const { username, password } = options as Extract<SaslOptions, { username: string }>;
  const credentials = {
    username: checkName("sasl.username", username),
    password: checkName("sasl.password", password),
  };
  return mechanism === "PLAIN" ? plain(credentials) : scram({ ...credentials, mechanism });
}

function tokenClient(options: SaslOptions): SaslClient {
  warnOfUnused("sasl", options, ["mechanism", "oauthBearerProvider"]);
  const { oauthBearerProvider } = options as Extract<SaslOptions, { mechanism: "oauthbearer" }>;
  if (typeof oauthBearerProvider !== "function") throw new TypeError("sasl.oauthBearerProvider must be a function");
  let latest: SaslClient;
  const prepare = async () => {
    try {
      const { value, extensions = {} } = await within(REQUEST_TIMEOUT_MS, oauthBearerProvider());
      const token = checkName("the token's value", value);
      latest = oauthBearer({ token: () => token, extensions: new Map(Object.entries(extensions)) });
    } catch (cause) {
      throw new ClientError("NOT_NOW", `sasl.oauthBearerProvider failed: ${publicError(cause).message}`, { cause });
    }
  };
  return { mechanism: "OAUTHBEARER", principal: null, prepare, begin: () => latest.begin() };
}
