import { constants, createPublicKey, generateKeyPairSync, privateEncrypt } from "node:crypto";
import forge from "node-forge";

/** A private key and its certificate. */
export interface Holder {
  readonly key: string;
  readonly certificate: string;
}

export interface CertificateOptions {
  /** Attributes as `shortName=value`. */
  readonly subject: readonly string[];
  /** Default: self-signed. */
  readonly issuer?: Holder;
  readonly isAuthority?: boolean;
  /** Whether the extended key usage is only serverAuth. */
  readonly isServerOnly?: boolean;
  /** Certifies this holder's key again, as a renewal or a cross-signature does. Default: a new key. */
  readonly keyOf?: Holder;
  /** Whether it has subject and authority key identifiers. */
  readonly hasKeyIds?: boolean;
  /** In forge's notation. Each replaces a default extension of the same name. */
  readonly extensions?: readonly { readonly name?: string; readonly [field: string]: unknown }[];
  /** Default: SHA-256. */
  readonly hasSha1?: boolean;
  /** Default: yesterday. */
  readonly fromDay?: number;
  /** Default: tomorrow. */
  readonly toDay?: number;
}

const DAY_MS = 86_400_000;
let serial = 1;

interface KeyPair {
  readonly publicKey: string;
  readonly privateKey: string;
}

/** Generating 2048-bit RSA keys is slow, so certificates reuse a pool that is larger than any test file needs. */
const KEYS_MAX = 16;
const keys: KeyPair[] = [];

function nextKey(): KeyPair {
  const key =
    keys.length >= KEYS_MAX
      ? keys.shift()!
      : generateKeyPairSync("rsa", {
          modulusLength: 2048,
          publicKeyEncoding: { type: "spki", format: "pem" },
          privateKeyEncoding: { type: "pkcs8", format: "pem" },
        });
  keys.push(key);
  return key;
}

/** The DigestInfo prefix for an RSA signature over SHA-256 (RFC 8017, section 9.2). */
const SHA256_INFO = Buffer.from("3031300d060960864801650304020105000420", "hex");

/** Produces the same signatures as forge's keys, much faster. */
function signerOf(key: string): forge.pki.rsa.PrivateKey {
  const sign = (digest: forge.md.MessageDigest) => {
    const info = Buffer.concat([SHA256_INFO, Buffer.from(digest.digest().getBytes(), "latin1")]);
    return privateEncrypt({ key, padding: constants.RSA_PKCS1_PADDING }, info).toString("latin1");
  };
  return { sign } as unknown as forge.pki.rsa.PrivateKey;
}

function publicKeyOf(privateKey: string): forge.pki.rsa.PublicKey {
  return forge.pki.publicKeyFromPem(createPublicKey(privateKey).export({ type: "spki", format: "pem" }) as string);
}

/** Issues a certificate for localhost. Its key differs from those of the previous fifteen. */
export function issue(options: CertificateOptions): Holder {
  const { subject, issuer, isAuthority = false, isServerOnly = false, fromDay = -1, toDay = 1 } = options;
  const { keyOf, hasKeyIds = false, extensions = [] } = options;
  const privateKey = keyOf?.key ?? nextKey().privateKey;
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = publicKeyOf(privateKey);
  certificate.serialNumber = (serial++).toString(16).padStart(4, "0");
  certificate.validity.notBefore = new Date(Date.now() + fromDay * DAY_MS);
  certificate.validity.notAfter = new Date(Date.now() + toDay * DAY_MS);
  const attributes = subject.map((text) => {
    const [shortName, value] = text.split("=");
    return { shortName: shortName!, value: value!, valueTagClass: forge.asn1.Type.UTF8 as unknown as forge.asn1.Class };
  });
  certificate.setSubject(attributes);
  certificate.setIssuer(
    issuer === undefined ? attributes : forge.pki.certificateFromPem(issuer.certificate).subject.attributes,
  );
  const keyIdentifier = forge.pki.getPublicKeyFingerprint(publicKeyOf(issuer?.key ?? privateKey)).getBytes();
  const defaults = [
    { name: "basicConstraints", cA: isAuthority, critical: true },
    { name: "subjectAltName", altNames: [{ type: 2, value: "localhost" }] },
    ...(isServerOnly ? [{ name: "extKeyUsage", serverAuth: true }] : []),
    ...(hasKeyIds ? [{ name: "subjectKeyIdentifier" }, { name: "authorityKeyIdentifier", keyIdentifier }] : []),
  ];
  const isReplaced = ({ name }: { name: string }) => extensions.some((each) => each.name === name);
  certificate.setExtensions([...defaults.filter((each) => !isReplaced(each)), ...extensions]);
  const signingKey = issuer?.key ?? privateKey;
  if (options.hasSha1) certificate.sign(forge.pki.privateKeyFromPem(signingKey), forge.md.sha1.create());
  else certificate.sign(signerOf(signingKey), forge.md.sha256.create());
  return { key: privateKey, certificate: forge.pki.certificateToPem(certificate) };
}
