import forge from "node-forge";

/** The contents of a PKCS12 file, DER-encoded. */
export interface Pkcs12Contents {
  /** PKCS #8. */
  readonly keys: readonly Uint8Array[];
  readonly certificates: readonly Uint8Array[];
}

/**
 * Opens a PKCS12 file from OpenSSL or Java, with or without keys. This takes up to a second of CPU time, so nodes call
 * it on a worker thread.
 *
 * @throws Error if the file is not PKCS12 or the password is wrong.
 */
export function openPkcs12(bytes: Uint8Array, password: string): Pkcs12Contents {
  const file = forge.asn1.fromDer(Buffer.from(bytes).toString("latin1"));
  const bags = forge.pkcs12.pkcs12FromAsn1(file, password).safeContents.flatMap(({ safeBags }) => safeBags);
  return {
    keys: bags.filter(({ type }) => type !== forge.pki.oids.certBag).flatMap(keyOf),
    certificates: bags.filter(({ type }) => type === forge.pki.oids.certBag).map(certificateOf),
  };
}

/** The library parses only RSA keys and returns others as raw ASN.1. */
function keyOf({ key, asn1 }: forge.pkcs12.Bag): Uint8Array[] {
  if (key) return [derOf(forge.pki.wrapRsaPrivateKey(forge.pki.privateKeyToAsn1(key)))];
  return asn1 ? [derOf(asn1)] : [];
}

function certificateOf({ cert, asn1 }: forge.pkcs12.Bag): Uint8Array {
  return derOf(cert ? forge.pki.certificateToAsn1(cert) : asn1);
}

function derOf(value: forge.asn1.Asn1): Uint8Array {
  return Buffer.from(forge.asn1.toDer(value).getBytes(), "latin1");
}
