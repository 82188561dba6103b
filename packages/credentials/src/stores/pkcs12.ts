import forge from "node-forge";
import { decryptKey } from "./encrypted-key.ts";
import { type EncodedStore, type StoreContents, WrongPasswordError } from "./store-contents.ts";

/**
 * Opens a PKCS12 file from OpenSSL or Java, with or without keys.
 *
 * @throws WrongPasswordError, or Error if the file is not PKCS12.
 */
export function openPkcs12({ bytes, password, keyPassword }: EncodedStore): StoreContents {
  const bags = bagsOf(bytes, password);
  const keyBags = bags.filter(({ type }) => type !== forge.pki.oids.certBag);
  return {
    keys: keyPassword === null ? [] : keyBags.map((bag) => keyOf(bag, keyPassword, password)),
    certificates: bags.filter(({ type }) => type === forge.pki.oids.certBag).map(certificateOf),
  };
}

/** Returns the entries with their keys still encrypted. The library has no option for a separate key password. */
function bagsOf(bytes: Uint8Array, password: string): forge.pkcs12.Bag[] {
  const { decryptPrivateKeyInfo } = forge.pki;
  Object.assign(forge.pki, { decryptPrivateKeyInfo: (encrypted: forge.asn1.Asn1) => encrypted });
  try {
    const file = forge.asn1.fromDer(Buffer.from(bytes).toString("latin1"));
    return forge.pkcs12.pkcs12FromAsn1(file, password).safeContents.flatMap(({ safeBags }) => safeBags);
  } catch (error) {
    const isPassword = /password|decrypt|MAC could not/i.test((error as Error).message);
    throw isPassword ? new WrongPasswordError("storePassword", "the file") : error;
  } finally {
    Object.assign(forge.pki, { decryptPrivateKeyInfo });
  }
}

/** The library parses only unencrypted RSA keys and returns others as raw ASN.1. */
function keyOf({ type, key, asn1 }: forge.pkcs12.Bag, keyPassword: string, storePassword: string): Uint8Array {
  if (key) return derOf(forge.pki.wrapRsaPrivateKey(forge.pki.privateKeyToAsn1(key)));
  if (type !== forge.pki.oids.pkcs8ShroudedKeyBag) return derOf(asn1);
  try {
    return decryptKey(derOf(asn1), keyPassword);
  } catch (error) {
    if (keyPassword === storePassword) throw error;
    // keytool ignores -keypass for PKCS12 and uses the store password.
    return decryptKey(derOf(asn1), storePassword);
  }
}

function certificateOf({ cert, asn1 }: forge.pkcs12.Bag): Uint8Array {
  return derOf(cert ? forge.pki.certificateToAsn1(cert) : asn1);
}

function derOf(value: forge.asn1.Asn1): Uint8Array {
  return Buffer.from(forge.asn1.toDer(value).getBytes(), "latin1");
}
