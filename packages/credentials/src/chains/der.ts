/** Reads DER that OpenSSL has already validated. */

export interface Value {
  readonly tag: number;
  readonly content: Uint8Array;
  readonly whole: Uint8Array;
}

/** The tag of a certificate's optional version. */
const VERSION = 0xa0;
const EXTENSIONS = 0xa3;

export function fieldsOf(certificate: Uint8Array): { serialNumber: Value; issuer: Value; subject: Value } {
  const fields = parts(parts(one(certificate))[0]!);
  const [serialNumber, _algorithm, issuer, _validity, subject] = fields.slice(fields[0]!.tag === VERSION ? 1 : 0);
  return { serialNumber: serialNumber!, issuer: issuer!, subject: subject! };
}

export interface Extension {
  /** The content of its object identifier, in hexadecimal. */
  readonly id: string;
  readonly isCritical: boolean;
  /** DER that OpenSSL validates only if it knows the extension. */
  readonly value: Uint8Array;
}

export function extensionsOf(certificate: Uint8Array): Extension[] {
  const tagged = parts(parts(one(certificate))[0]!).find(({ tag }) => tag === EXTENSIONS);
  if (tagged === undefined) return [];
  return parts(one(tagged.content)).map((extension) => {
    const fields = parts(extension);
    const isCritical = fields.length === 3 && fields[1]!.content[0] !== 0;
    return { id: fields[0]!.content.toHex(), isCritical, value: fields.at(-1)!.content };
  });
}

export function parts({ content }: Value): Value[] {
  const values: Value[] = [];
  for (let at = 0; at < content.length; at += values.at(-1)!.whole.length) values.push(one(content.subarray(at)));
  return values;
}

/** Parses the first DER value. The certificate fields read here never have multi-byte tags. */
export function one(bytes: Uint8Array): Value {
  const first = bytes[1] ?? 0;
  const lengthBytes = first < 0x80 ? 0 : first & 0x7f;
  let length = lengthBytes === 0 ? first : 0;
  for (const byte of bytes.subarray(2, 2 + lengthBytes)) length = length * 256 + byte;
  const begin = 2 + lengthBytes;
  const content = bytes.subarray(begin, begin + length);
  return { tag: bytes[0] ?? 0, content, whole: bytes.subarray(0, begin + length) };
}
