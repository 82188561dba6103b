/** A client's address. */
export interface Host {
  readonly address: string;
  /** The address as 32 or 128 binary digits; undefined if it is not an IP address. */
  readonly bits: string | undefined;
}

export const ANY_HOST = "*";

/** @param address May have the leading slash of `RequestOrigin.clientHost`. */
export function hostAt(address: string): Host {
  const plain = address.replace(/^\//, "");
  return { address: plain, bits: addressBits(plain) };
}

/**
 * Returns a predicate for the host of an ACL. Addresses are compared by value, because Java writes `::1` in full.
 *
 * @param pattern `*`, an address, or a range such as `10.0.0.0/8`.
 */
export function hostTest(pattern: string): (host: Host) => boolean {
  if (pattern === ANY_HOST) return anywhere;
  const range = pattern.includes("/") ? rangeBits(pattern) : undefined;
  if (range !== undefined) return ({ bits }) => bits?.length === range.size && bits.startsWith(range.network);
  const wanted = hostAt(pattern);
  return ({ address, bits }) => address === pattern || (bits !== undefined && bits === wanted.bits);
}

const anywhere = () => true;

/** Returns the network prefix of a CIDR range, or undefined if the text is not one. */
export function rangeBits(text: string): { readonly network: string; readonly size: number } | undefined {
  const [, address = "", digits = ""] = /^([^/]+)\/(\d{1,3})$/.exec(text) ?? [];
  const bits = addressBits(address);
  const length = Number(digits);
  if (bits === undefined || length > bits.length) return undefined;
  return { network: bits.slice(0, length), size: bits.length };
}

function addressBits(text: string): string | undefined {
  return text.includes(":") ? bitsOfSix(text.replace(/%.*$/, "")) : bitsOfFour(text);
}

function bitsOfFour(text: string): string | undefined {
  const parts = text.split(".");
  if (parts.length !== 4 || !parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) < 256)) return undefined;
  return parts.map((part) => binary(Number(part), 8)).join("");
}

/** An IPv4-mapped address is treated as IPv4. */
function bitsOfSix(text: string): string | undefined {
  const halves = text.split("::");
  if (halves.length > 2) return undefined;
  const [head, tail = ""] = halves.map(bitsOfGroups);
  if (head === undefined || (halves.length === 2 && tail === undefined)) return undefined;
  const missing = 128 - head.length - tail.length;
  if (halves.length === 2 ? missing < 16 : missing !== 0) return undefined;
  const bits = head + "0".repeat(missing) + tail;
  const mapped = "0".repeat(80) + "1".repeat(16);
  return bits.startsWith(mapped) ? bits.slice(mapped.length) : bits;
}

function bitsOfGroups(text: string): string | undefined {
  if (text === "") return "";
  let bits = "";
  const groups = text.split(":");
  for (const [index, group] of groups.entries()) {
    const isLast = index === groups.length - 1;
    const some = isLast && group.includes(".") ? bitsOfFour(group) : bitsOfGroup(group);
    if (some === undefined) return undefined;
    bits += some;
  }
  return bits;
}

function bitsOfGroup(group: string): string | undefined {
  return /^[\da-f]{1,4}$/i.test(group) ? binary(Number.parseInt(group, 16), 16) : undefined;
}

function binary(value: number, digits: number): string {
  return value.toString(2).padStart(digits, "0");
}
