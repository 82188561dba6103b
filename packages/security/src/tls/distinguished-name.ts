/** Formats certificate names as Java does, which is the form used in Kafka ACLs: `CN=alice,O=Example\, Inc`. */
import { fieldsOf, parts, type Value } from "@chronik/credentials/der";

/**
 * Returns the distinguished name of a certificate's subject.
 *
 * @param certificate DER-encoded and already validated by Node.js.
 */
export function subjectOf(certificate: Uint8Array): string {
  return nameOf(fieldsOf(certificate).subject);
}

/**
 * RFC 2253 as in Java's `X500Principal.getName()`: last component first, with attributes that have no keyword in hex.
 */
export function nameOf(name: Value): string {
  const relative = parts(name).map((set) => parts(set).map(attribute).join("+"));
  return relative.reverse().join(",");
}

function attribute(pair: Value): string {
  const [type, value] = parts(pair);
  const identifier = dotted(type!.content);
  const word = WORDS.get(identifier);
  if (word !== undefined && STRINGS.has(value!.tag)) return `${word}=${escaped(value!.content)}`;
  return `${word ?? identifier}=#${value!.whole.toHex()}`;
}

const WORDS: ReadonlyMap<string, string> = new Map([
  ["2.5.4.3", "CN"],
  ["2.5.4.6", "C"],
  ["2.5.4.7", "L"],
  ["2.5.4.8", "ST"],
  ["2.5.4.9", "STREET"],
  ["2.5.4.10", "O"],
  ["2.5.4.11", "OU"],
  ["0.9.2342.19200300.100.1.1", "UID"],
  ["0.9.2342.19200300.100.1.25", "DC"],
]);

/**
 * Java decodes every string type as UTF-8, producing replacement characters for the others. Existing ACLs contain
 * those, so this does the same.
 */
function escaped(bytes: Uint8Array): string {
  const text = Buffer.from(bytes)
    .toString()
    .replace(/[,=+<>#;"\\]/g, "\\$&")
    .replaceAll("\0", "\\00");
  return text.replace(/^[ \r]+|[ \r]+$/g, (spaces) => spaces.replace(/./gs, "\\$&"));
}

/** The DER tags of UTF8String, PrintableString, T61String, IA5String, GeneralString, UniversalString, BMPString. */
const STRINGS: ReadonlySet<number> = new Set([0x0c, 0x13, 0x14, 0x16, 0x1b, 0x1c, 0x1e]);

function dotted(identifier: Uint8Array): string {
  const numbers: number[] = [];
  let number = 0;
  for (const byte of identifier) {
    number = number * 128 + (byte & 0x7f);
    if (byte >= 0x80) continue;
    numbers.push(number);
    number = 0;
  }
  const [first = 0, ...rest] = numbers;
  const top = Math.min(2, Math.floor(first / 40));
  return [top, first - top * 40, ...rest].join(".");
}
