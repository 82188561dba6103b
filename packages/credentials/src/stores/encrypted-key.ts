/**
 * Decrypts PKCS #8 keys, including those with the older schemes that Java reads and OpenSSL 3 has disabled: DES from
 * PKCS #5, and RC2 and RC4 from PKCS #12.
 */
import { createHash, createPrivateKey } from "node:crypto";
import forge from "node-forge";
import { WrongPasswordError } from "./store-contents.ts";

/** Byte strings are in Latin-1, as forge expects. */
interface Encrypted {
  readonly data: string;
  readonly password: string;
  readonly salt: string;
  readonly iterations: number;
}

/** By object identifier. */
const LEGACY_SCHEMES: Readonly<Record<string, (encrypted: Encrypted) => string>> = {
  "1.2.840.113549.1.5.3": (encrypted) => decryptDes(encrypted, "md5"),
  "1.2.840.113549.1.5.10": (encrypted) => decryptDes(encrypted, "sha1"),
  "1.2.840.113549.1.12.1.1": (encrypted) => decryptRc4(encrypted, 16),
  "1.2.840.113549.1.12.1.2": (encrypted) => decryptRc4(encrypted, 5),
  "1.2.840.113549.1.12.1.5": (encrypted) => decryptRc2(encrypted, 16),
  "1.2.840.113549.1.12.1.6": (encrypted) => decryptRc2(encrypted, 5),
};

/** PBES2 and the triple DES schemes of PKCS #12, which OpenSSL decrypts. */
const CURRENT_SCHEMES = ["1.2.840.113549.1.5.13", "1.2.840.113549.1.12.1.3", "1.2.840.113549.1.12.1.4"];

/**
 * @param bytes A DER-encoded EncryptedPrivateKeyInfo (RFC 5208).
 * @throws WrongPasswordError, or Error if the encryption scheme is not supported.
 */
export function decryptKey(bytes: Uint8Array, password: string): Uint8Array {
  const [algorithm, data] = childrenOf(forge.asn1.fromDer(Buffer.from(bytes).toString("latin1")));
  const [identifier, parameters] = childrenOf(algorithm!);
  const scheme = forge.asn1.derToOid(identifier!.value as string);
  const decrypt = LEGACY_SCHEMES[scheme];
  if (decrypt === undefined && !CURRENT_SCHEMES.includes(scheme)) {
    throw new Error(`the encryption scheme ${scheme} is not supported`);
  }
  try {
    if (decrypt === undefined) return validKey(Buffer.from(bytes), password);
    const [salt, count] = childrenOf(parameters!).map(({ value }) => value as string);
    const iterations = forge.asn1.derToInteger(count!);
    return validKey(Buffer.from(decrypt({ data: data!.value as string, password, salt: salt!, iterations }), "latin1"));
  } catch {
    // These schemes have no integrity check: a wrong password yields bytes that are not a key.
    throw new WrongPasswordError("keyPassword", "the key");
  }
}

function childrenOf({ value }: forge.asn1.Asn1): forge.asn1.Asn1[] {
  return value as forge.asn1.Asn1[];
}

function validKey(key: Buffer, passphrase = ""): Uint8Array {
  return createPrivateKey({ key, format: "der", type: "pkcs8", passphrase }).export({ type: "pkcs8", format: "der" });
}

/** PBES1 (RFC 8018, section 6.1). */
function decryptDes({ data, password, salt, iterations }: Encrypted, hash: string): string {
  let derived: Buffer = Buffer.concat([Buffer.from(password), Buffer.from(salt, "latin1")]);
  for (let round = 0; round < iterations; round++) derived = createHash(hash).update(derived).digest();
  const cipher = forge.cipher.createDecipher("DES-CBC", derived.toString("latin1", 0, 8));
  cipher.start({ iv: derived.toString("latin1", 8, 16) });
  cipher.update(forge.util.createBuffer(data));
  cipher.finish();
  return cipher.output.getBytes();
}

/** The key derivation of RFC 7292, appendix B. */
function derive({ password, salt, iterations }: Encrypted, purpose: "key" | "iv", length: number): string {
  const id = purpose === "key" ? 1 : 2;
  return forge.pkcs12.generateKey(password, forge.util.createBuffer(salt), id, iterations, length).getBytes();
}

function decryptRc2(encrypted: Encrypted, keyBytes: number): string {
  const cipher = forge.rc2.createDecryptionCipher(derive(encrypted, "key", keyBytes), keyBytes * 8);
  cipher.start(derive(encrypted, "iv", 8));
  cipher.update(forge.util.createBuffer(encrypted.data));
  cipher.finish();
  return cipher.output.getBytes();
}

/** Neither Node.js nor forge provides RC4. */
function decryptRc4(encrypted: Encrypted, keyBytes: number): string {
  const key = Buffer.from(derive(encrypted, "key", keyBytes), "latin1");
  const state = Uint8Array.from({ length: 256 }, (_, index) => index);
  let j = 0;
  const shuffle = (i: number, offset: number): number => {
    j = (j + state[i]! + offset) % 256;
    [state[i], state[j]] = [state[j]!, state[i]!];
    return state[(state[i]! + state[j]!) % 256]!;
  };
  for (let i = 0; i < 256; i++) shuffle(i, key[i % keyBytes]!);
  j = 0;
  const plain = Buffer.from(encrypted.data, "latin1").map((byte, index) => byte ^ shuffle((index + 1) % 256, 0));
  return Buffer.from(plain).toString("latin1");
}
