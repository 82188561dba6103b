import { generateKeyPairSync, randomBytes, sign } from "node:crypto";
import type forge from "node-forge";

/** A private key and its certificate, both in PEM format. */
export interface KeyAndCertificate {
  readonly key: string;
  readonly certificate: string;
}

const OIDS = { ecdsaWithSha256: "1.2.840.10045.4.3.2", commonName: "2.5.4.3", subjectAltName: "2.5.29.17" };
/** Fixed dates, so that a test with a fake clock still gets a valid certificate. */
const VALIDITY = { notBefore: "000101000000Z", notAfter: "20991231235959Z" };
/** Tags of the GeneralName choice. */
const DNS_NAME = 2;
const IP_ADDRESS = 7;
const X509_V3 = "\x02";

/**
 * Generates a self-signed certificate (RFC 5280) for localhost, 127.0.0.1 and ::1. It has an EC key, because generating
 * an RSA key takes longer than starting a node. node-forge builds only RSA certificates, so only its ASN.1 encoder is
 * used.
 */
export async function generateCertificate(): Promise<KeyAndCertificate> {
  // The cast is needed because node-forge has no type declarations for its individual modules.
  const asn1: typeof forge.asn1 = (await import("node-forge/lib/asn1.js" as string)).default;
  const { Class, Type } = asn1;
  type Content = string | forge.asn1.Asn1[];
  const value = (type: number, content: Content, tagClass = Class.UNIVERSAL) =>
    asn1.create(tagClass, type, Array.isArray(content), content);
  const tagged = (tag: number, content: Content) => value(tag, content, Class.CONTEXT_SPECIFIC);
  const sequence = (...items: forge.asn1.Asn1[]) => value(Type.SEQUENCE, items);
  const oid = (id: string) => value(Type.OID, asn1.oidToDer(id).getBytes());
  const der = (item: forge.asn1.Asn1) => Buffer.from(asn1.toDer(item).getBytes(), "latin1");

  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const id = randomBytes(8);
  const algorithm = sequence(oid(OIDS.ecdsaWithSha256));
  // A unique name lets one client trust several of these certificates.
  const commonName = value(Type.UTF8, `Chronik test ${id.toString("hex")}`);
  const name = sequence(value(Type.SET, [sequence(oid(OIDS.commonName), commonName)]));
  const hosts = sequence(
    tagged(DNS_NAME, "localhost"),
    tagged(IP_ADDRESS, "\x7f\0\0\x01"),
    tagged(IP_ADDRESS, "\x01".padStart(16, "\0")),
  );
  const body = sequence(
    tagged(0, [value(Type.INTEGER, X509_V3)]),
    // The first byte keeps the serial number positive.
    value(Type.INTEGER, `\x01${id.toString("latin1")}`),
    algorithm,
    name,
    sequence(value(Type.UTCTIME, VALIDITY.notBefore), value(Type.GENERALIZEDTIME, VALIDITY.notAfter)),
    name,
    asn1.fromDer(publicKey.export({ type: "spki", format: "der" }).toString("latin1")),
    tagged(3, [sequence(sequence(oid(OIDS.subjectAltName), value(Type.OCTETSTRING, der(hosts).toString("latin1"))))]),
  );
  const signature = value(Type.BITSTRING, `\0${sign("sha256", der(body), privateKey).toString("latin1")}`);
  const base64 = der(sequence(body, algorithm, signature)).toString("base64");
  return {
    key: privateKey.export({ type: "pkcs8", format: "pem" }).toString(),
    certificate: `-----BEGIN CERTIFICATE-----\n${base64.replace(/.{1,64}/g, "$&\n")}-----END CERTIFICATE-----\n`,
  };
}
