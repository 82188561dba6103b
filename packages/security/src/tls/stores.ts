/**
 * Reads Kafka's keystore and truststore settings (`ssl.keystore.*` and `ssl.truststore.*`) for listeners and clients.
 * Supports PEM files, inline PEM and PKCS12 files.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { systemErrorCode } from "@chronik/common";
import { invalidSetting } from "../invalid-setting.ts";
import { certificatesIn, chainFrom, privateKeysIn, revocationsIn, validityProblem } from "./certificates.ts";
import { type ReadPkcs12, readPkcs12 } from "./read-pkcs12.ts";

/** A private key with its certificate chain. */
export interface KeyStore {
  readonly key: KeyObject;
  /** The leaf certificate, followed by its issuers. */
  readonly chain: readonly X509Certificate[];
  /** The source file, or null for inline PEM. */
  readonly file: string | null;
  /** Problems that will make peers reject it, such as an expired certificate. */
  readonly warnings: readonly string[];
}

/** The trusted certificates. */
export interface TrustStore {
  readonly certificates: readonly X509Certificate[];
  /** Certificate revocation lists from the same PEM source. If there is one, every CA needs its own. */
  readonly revocations: readonly string[];
  readonly file: string | null;
}

/** Kafka setting names without a prefix. Empty values count as unset. */
export type StoreSettings = ReadonlyMap<string, string>;

export interface StoreTools {
  /** Default: a worker thread, which is available only in the built package. */
  readonly readPkcs12?: ReadPkcs12;
}

/**
 * Returns undefined if no keystore is configured.
 *
 * @throws ServerError that names the invalid setting.
 */
export async function readKeyStore(settings: StoreSettings, tools: StoreTools = {}): Promise<KeyStore | undefined> {
  const location = settings.get("ssl.keystore.location") || null;
  const key = settings.get("ssl.keystore.key");
  const chain = settings.get("ssl.keystore.certificate.chain");
  if (key || chain) {
    if (location !== null) throw invalidSetting("ssl.keystore.location", "ssl.keystore.key is also set; remove one");
    if (!key) throw invalidSetting("ssl.keystore.key", "must be set together with ssl.keystore.certificate.chain");
    if (!chain) throw invalidSetting("ssl.keystore.certificate.chain", "must be set together with ssl.keystore.key");
    const found = fromPem(`${key}\n${chain}`, settings, "ssl.keystore.key");
    return joined(found, null, "ssl.keystore.certificate.chain");
  }
  if (location === null) return undefined;
  const setting = `ssl.keystore.location=${location}`;
  const bytes = await read(location, setting);
  const found = isPem(bytes)
    ? fromPem(bytes.toString(), settings, setting)
    : await fromPkcs12(bytes, { settings, which: "ssl.keystore", location, tools });
  return joined(found, location, setting);
}

/**
 * Returns undefined if no truststore is configured, in which case the CAs of Node.js apply.
 *
 * @throws ServerError that names the invalid setting.
 */
export async function readTrustStore(settings: StoreSettings, tools: StoreTools = {}): Promise<TrustStore | undefined> {
  const location = settings.get("ssl.truststore.location") || null;
  const texts = settings.get("ssl.truststore.certificates");
  if (texts) {
    if (location === null) return trusted(texts, null, "ssl.truststore.certificates");
    throw invalidSetting("ssl.truststore.location", "ssl.truststore.certificates is also set; remove one");
  }
  if (location === null) return undefined;
  const setting = `ssl.truststore.location=${location}`;
  const bytes = await read(location, setting);
  if (isPem(bytes)) return trusted(bytes.toString(), location, setting);
  const { certificates } = await fromPkcs12(bytes, { settings, which: "ssl.truststore", location, tools });
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  return { certificates, revocations: [], file: location };
}

interface Found {
  readonly keys: readonly KeyObject[];
  readonly certificates: readonly X509Certificate[];
}

async function read(location: string, setting: string): Promise<Buffer> {
  try {
    return await readFile(location);
  } catch (error) {
    const reasons: Readonly<Record<string, string>> = {
      ENOENT: "the file does not exist",
      EACCES: "permission denied",
      EISDIR: "it is a directory, not a file",
    };
    throw invalidSetting(setting, reasons[systemErrorCode(error) ?? ""] ?? (error as Error).message);
  }
}

function isPem(bytes: Buffer): boolean {
  return bytes.includes("-----BEGIN ");
}

function fromPem(pem: string, settings: StoreSettings, setting: string): Found {
  const keys = privateKeysIn(pem).map((key) => openKey(key, settings.get("ssl.key.password"), setting));
  return { keys, certificates: pemCertificates(pem, setting) };
}

function openKey(pem: string, password: string | undefined, setting: string): KeyObject {
  const isEncrypted = /ENCRYPTED/.test(pem);
  if (isEncrypted && !password) throw invalidSetting(setting, "the key is encrypted; set ssl.key.password");
  try {
    return createPrivateKey(isEncrypted ? { key: pem, passphrase: password! } : pem);
  } catch (cause) {
    if (isEncrypted) throw invalidSetting("ssl.key.password", `cannot decrypt the key of ${setting}`, cause);
    throw invalidSetting(setting, "the private key cannot be read", cause);
  }
}

function pemCertificates(pem: string, setting: string): X509Certificate[] {
  try {
    return certificatesIn(pem);
  } catch (cause) {
    throw invalidSetting(setting, "a certificate in it cannot be read", cause);
  }
}

async function fromPkcs12(
  bytes: Buffer,
  from: {
    readonly settings: StoreSettings;
    readonly which: "ssl.keystore" | "ssl.truststore";
    readonly location: string;
    readonly tools: StoreTools;
  },
): Promise<Found> {
  const { which, location, tools } = from;
  const setting = `${which}.location=${location}`;
  const password = from.settings.get(`${which}.password`) ?? "";
  if (JAVA_FORMATS.includes(bytes.toString("hex", 0, 4))) throw invalidSetting(setting, toConvert(location));
  // PKCS12 starts with a DER SEQUENCE.
  if (bytes[0] !== 0x30) throw invalidSetting(setting, "the file is neither PEM nor PKCS12");
  try {
    const { keys, certificates } = await (tools.readPkcs12 ?? readPkcs12)(bytes, password);
    return {
      keys: keys.map((key) => createPrivateKey({ key: Buffer.from(key), format: "der", type: "pkcs8" })),
      certificates: certificates.map((certificate) => new X509Certificate(certificate)),
    };
  } catch (cause) {
    const { message } = cause as Error;
    if (!/password|decrypt|MAC could not/i.test(message)) {
      throw invalidSetting(setting, `the file cannot be read as PKCS12 (${message})`, cause);
    }
    const reason = password === "" ? "must be set: the file has a password" : `wrong password for ${location}`;
    throw invalidSetting(`${which}.password`, reason, cause);
  }
}

/** The magic numbers of JKS and JCEKS files. */
const JAVA_FORMATS: readonly string[] = ["feedfeed", "cececece"];

function toConvert(location: string): string {
  const target = `${location.replace(/\.(jks|keystore|truststore)$/i, "")}.p12`;
  const command = `keytool -importkeystore -srckeystore ${location} -destkeystore ${target} -deststoretype PKCS12`;
  return `JKS files are not supported; convert it: ${command}`;
}

/** Returns the first key that has a certificate, with its chain. */
function joined({ keys, certificates }: Found, file: string | null, setting: string): KeyStore {
  if (keys.length === 0) throw invalidSetting(setting, "there is no private key in it");
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  for (const key of keys) {
    const leaf = certificates.find((certificate) => certificate.checkPrivateKey(key));
    if (leaf === undefined) continue;
    const fault = validityProblem(leaf);
    const warnings = fault === undefined ? [] : [`${setting}: its certificate ${fault}`];
    return { key, chain: chainFrom(leaf, certificates), file, warnings };
  }
  throw invalidSetting(setting, "the private key does not belong to the certificate");
}

function trusted(pem: string, file: string | null, setting: string): TrustStore {
  const certificates = pemCertificates(pem, setting);
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  return { certificates, revocations: revocationsIn(pem), file };
}
