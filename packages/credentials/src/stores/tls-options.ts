/** The `node:tls` options that correspond to the `ssl.*` settings, for clients and servers. */
import { constants, type X509Certificate } from "node:crypto";
import { getCiphers, type SecureContextOptions, type SecureVersion } from "node:tls";
import { hasAmbiguousNames } from "../chains/other-paths.ts";
import { invalidSetting } from "../invalid-setting.ts";
import { chainFrom } from "./certificates.ts";
import { type KeyStore, readKeyStore, readTrustStore, type StoreSettings, type StoreTools } from "./stores.ts";

export interface TlsOptions {
  /** For `tls.connect`, `tls.createServer` and `tls.createSecureContext`. */
  readonly context: SecureContextOptions;
  /** Undefined if there is no certificate to present. */
  readonly keyStore: KeyStore | undefined;
}

/** @throws ServerError that names the invalid setting. */
export async function readTlsOptions(settings: StoreSettings, tools: StoreTools = {}): Promise<TlsOptions> {
  const versions = versionsOf(settings);
  const ciphers = ciphersOf(settings);
  const keyStore = await readKeyStore(settings, tools);
  const trustStore = await readTrustStore(settings, tools);
  const ambiguous =
    trustStore !== undefined && hasAmbiguousNames(trustStore.certificates) ? trustStore.certificates : [];
  const context = {
    ...versions,
    ...(ciphers !== null && { ciphers }),
    ...(keyStore !== undefined && {
      key: keyStore.key.export({ type: "pkcs8", format: "pem" }),
      cert: chainToSend(keyStore, ambiguous).map(String).join(""),
    }),
    ...(trustStore !== undefined && {
      ca: trustStore.certificates.map(String),
      ...(trustStore.revocations.length > 0 && { crl: [...trustStore.revocations] }),
      // As in Java, every certificate in a truststore is a trust anchor, not only self-signed ones.
      allowPartialTrustChain: true,
    }),
    // A resumed session lacks the client's intermediate CAs, which `isTrustedClient` may need.
    ...(ambiguous.length > 0 && asksForCertificate(settings) && { secureOptions: constants.SSL_OP_NO_TICKET }),
  };
  return { context, keyStore };
}

/** OpenSSL would complete a single certificate with the first trusted CA of the right name, which Java may reject. */
function chainToSend({ chain }: KeyStore, trusted: readonly X509Certificate[]): readonly X509Certificate[] {
  return chain.length === 1 ? chainFrom(chain[0]!, trusted) : chain;
}

function asksForCertificate(settings: StoreSettings): boolean {
  return (settings.get("ssl.client.auth") || "none") !== "none";
}

const VERSIONS: readonly SecureVersion[] = ["TLSv1", "TLSv1.1", "TLSv1.2", "TLSv1.3"];

function versionsOf(settings: StoreSettings): Pick<SecureContextOptions, "minVersion" | "maxVersion"> {
  const name = "ssl.enabled.protocols";
  const enabled = listOf(settings.get(name) || "TLSv1.2,TLSv1.3");
  const unknown = enabled.find((version) => !VERSIONS.some((one) => one === version));
  if (unknown !== undefined) throw invalidSetting(name, `${unknown} is not one of ${VERSIONS.join(", ")}`);
  const highest = VERSIONS.indexOf(settings.get("ssl.protocol") as SecureVersion);
  const allowed = VERSIONS.filter((one, at) => enabled.includes(one) && (highest === -1 || at <= highest));
  const minVersion = allowed[0];
  const maxVersion = allowed.at(-1);
  if (minVersion === undefined || maxVersion === undefined) {
    throw invalidSetting("ssl.protocol", `${settings.get("ssl.protocol")} is lower than all of ${name}`);
  }
  return { minVersion, maxVersion };
}

function ciphersOf(settings: StoreSettings): string | null {
  const name = "ssl.cipher.suites";
  const given = listOf(settings.get(name) ?? "");
  if (given.length === 0) return null;
  const known = new Set(getCiphers().map((cipher) => cipher.toUpperCase()));
  return given
    .map((suite) => {
      const cipher = opensslName(suite);
      if (known.has(cipher.toUpperCase())) return cipher;
      throw invalidSetting(name, `${suite} is not a cipher suite that this version of Node.js supports`);
    })
    .join(":");
}

/**
 * Converts an IANA name, as Java uses, to OpenSSL's: `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256` becomes
 * `ECDHE-RSA-AES128-GCM-SHA256`. TLS 1.3 names are the same in both.
 */
function opensslName(suite: string): string {
  const [, exchange, cipher] = /^(?:TLS|SSL)_(.+)_WITH_(.+)$/.exec(suite) ?? [];
  if (exchange === undefined || cipher === undefined) return suite;
  const parts = cipher
    .replace(/^(AES|CAMELLIA|ARIA)_(\d+)_/, "$1$2_")
    .replace(/^(AES\d+)_CBC/, "$1")
    .replace(/(POLY1305)_SHA256$/, "$1")
    .replace(/^3DES_EDE_CBC/, "DES_CBC3");
  return `${exchange === "RSA" ? "" : `${exchange}-`}${parts}`.replaceAll("_", "-");
}

function listOf(text: string): string[] {
  return text
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}
