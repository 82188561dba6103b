/**
 * Reads Kafka's keystore and truststore settings (`ssl.keystore.*` and `ssl.truststore.*`) for listeners and clients.
 * Supports PEM files, inline PEM, and PKCS12 and JKS files. The format is detected, whatever type is declared.
 */
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { readFile } from "node:fs/promises";
import { systemErrorCode } from "@chronik/common";
import { withoutCycles } from "../chains/cross-signatures.ts";
import { invalidSetting } from "../invalid-setting.ts";
import { certificatesIn, chainFrom, privateKeysIn, revocationsIn, validityProblem } from "./certificates.ts";
import { type DecodeStore, decodeOnWorker } from "./decode-on-worker.ts";
import { decodePem } from "./pem-text.ts";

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
  readonly decodeStore?: DecodeStore;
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
    const found = await fromPem(`${key}\n${chain}`, { settings, setting: "ssl.keystore.key", tools });
    return joined(found, null, "ssl.keystore.certificate.chain");
  }
  if (location === null) return undefined;
  const setting = `ssl.keystore.location=${location}`;
  const bytes = await read(location, setting);
  const pem = pemOf(bytes, setting);
  const found =
    pem !== null
      ? await fromPem(pem, { settings, setting, tools })
      : await fromBinary(bytes, { settings, which: "ssl.keystore", location, tools });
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
  const pem = pemOf(bytes, setting);
  if (pem !== null) return trusted(pem, location, setting);
  const { certificates } = await fromBinary(bytes, { settings, which: "ssl.truststore", location, tools });
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  return { certificates: withoutCycles(certificates, setting), revocations: [], file: location };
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

/** Returns null if the file is not PEM. */
function pemOf(bytes: Buffer, setting: string): string | null {
  const pem = magicOf(bytes) === JKS_MAGIC ? null : decodePem(bytes);
  if (pem !== null && "problem" in pem) throw invalidSetting(setting, `the file ${pem.problem}`);
  return pem?.text ?? null;
}

interface PemSource {
  readonly settings: StoreSettings;
  readonly setting: string;
  readonly tools: StoreTools;
}

async function fromPem(pem: string, source: PemSource): Promise<Found> {
  const keys = await Promise.all(privateKeysIn(pem).map((key) => openKey(key, source)));
  return { keys, certificates: pemCertificates(pem, source.setting) };
}

async function openKey(pem: string, { settings, setting, tools }: PemSource): Promise<KeyObject> {
  const password = settings.get("ssl.key.password") ?? "";
  const isEncrypted = /ENCRYPTED/.test(pem);
  if (isEncrypted && !password) throw invalidSetting(setting, "the key is encrypted; set ssl.key.password");
  try {
    return createPrivateKey(isEncrypted ? { key: pem, passphrase: password } : pem);
  } catch (cause) {
    if (!isEncrypted) throw invalidSetting(setting, "the private key cannot be read", cause);
    const wrongPassword = invalidSetting("ssl.key.password", `cannot decrypt the key of ${setting}`, cause);
    const base64 = /BEGIN ENCRYPTED PRIVATE KEY-+([^-]*)/.exec(pem)?.[1];
    if (base64 === undefined) throw wrongPassword;
    // The key may use a scheme that OpenSSL has disabled.
    const store = { format: "PKCS8", bytes: Buffer.from(base64, "base64"), password, keyPassword: password } as const;
    const decoded = await (tools.decodeStore ?? decodeOnWorker)(store);
    if (!("failure" in decoded)) return fromDer(decoded.keys[0]!);
    if (decoded.failure !== "unreadable") throw wrongPassword;
    throw invalidSetting(setting, `${decoded.message}; convert the key with openssl pkcs8 -topk8 -v2 aes256`);
  }
}

function fromDer(key: Uint8Array): KeyObject {
  return createPrivateKey({ key: Buffer.from(key), format: "der", type: "pkcs8" });
}

function pemCertificates(pem: string, setting: string): X509Certificate[] {
  try {
    return certificatesIn(pem);
  } catch (cause) {
    throw invalidSetting(setting, "a certificate in it cannot be read", cause);
  }
}

async function fromBinary(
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
  const ownKeyPassword = from.settings.get("ssl.key.password");
  const keyPassword = which === "ssl.keystore" ? ownKeyPassword || password : null;
  if (magicOf(bytes) === JCEKS_MAGIC) throw invalidSetting(setting, `JCEKS is not supported; ${toConvert(location)}`);
  const format = magicOf(bytes) === JKS_MAGIC ? "JKS" : "PKCS12";
  // PKCS12 starts with a DER SEQUENCE.
  if (format === "PKCS12" && bytes[0] !== 0x30) throw invalidSetting(setting, "the file is not PEM, PKCS12 or JKS");
  const unreadable = (reason: string) => {
    const advice = format === "JKS" ? `; if Java reads it, ${toConvert(location)}` : "";
    return invalidSetting(setting, `the file cannot be read as ${format} (${reason})${advice}`);
  };
  const decoded = await (tools.decodeStore ?? decodeOnWorker)({ format, bytes, password, keyPassword });
  if (!("failure" in decoded)) {
    try {
      const certificates = decoded.certificates.map((certificate) => new X509Certificate(certificate));
      return { keys: decoded.keys.map(fromDer), certificates };
    } catch (error) {
      throw unreadable((error as Error).message);
    }
  }
  const { failure, message } = decoded;
  if (failure === "unreadable") throw unreadable(message);
  if (failure === "keyPassword" && keyPassword !== "") {
    const subject = `${message} in ${location}`;
    const reason = ownKeyPassword ? `wrong password for ${subject}` : `must be set: ${subject} has its own password`;
    throw invalidSetting("ssl.key.password", reason);
  }
  const reason = password === "" ? "must be set: the file has a password" : `wrong password for ${location}`;
  throw invalidSetting(`${which}.password`, reason);
}

const JKS_MAGIC = "feedfeed";
const JCEKS_MAGIC = "cececece";

function magicOf(bytes: Buffer): string {
  return bytes.toString("hex", 0, 4);
}

function toConvert(location: string): string {
  const target = `${location.replace(/\.(jks|jceks|keystore|truststore)$/i, "")}.p12`;
  return `convert it: keytool -importkeystore -srckeystore ${location} -destkeystore ${target} -deststoretype PKCS12`;
}

/** Returns the first key that has a certificate, with its chain. Prefers a certificate that is currently valid. */
function joined({ keys, certificates }: Found, file: string | null, setting: string): KeyStore {
  if (keys.length === 0) throw invalidSetting(setting, "there is no private key in it");
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  const pairs = keys.flatMap((key) =>
    certificates
      .filter((leaf) => leaf.checkPrivateKey(key))
      .map((leaf) => ({ key, leaf, fault: validityProblem(leaf) })),
  );
  const pair = pairs.find(({ fault }) => fault === undefined) ?? pairs[0];
  if (pair === undefined) throw invalidSetting(setting, "the private key does not belong to the certificate");
  const warnings = pair.fault === undefined ? [] : [`${setting}: its certificate ${pair.fault}`];
  return { key: pair.key, chain: chainFrom(pair.leaf, certificates), file, warnings };
}

function trusted(pem: string, file: string | null, setting: string): TrustStore {
  const certificates = pemCertificates(pem, setting);
  if (certificates.length === 0) throw invalidSetting(setting, "there is no certificate in it");
  return { certificates: withoutCycles(certificates, setting), revocations: revocationsIn(pem), file };
}
