import { TLS_SETTINGS } from "./refusal.ts";

/** The first four bytes of HTTP requests and responses. */
const HTTP = /^(GET |POST|PUT |HEAD|DELE|PATC|OPTI|CONN|TRAC|PRI |HTTP)/;

/**
 * Describes the other side's protocol if its first bytes identify it as TLS, HTTP or Kafka. Otherwise returns null.
 *
 * @param preamble At least the first four bytes received.
 */
export function foreignProtocol(preamble: Uint8Array): string | null {
  if (preamble[0] === 0x16 && preamble[1] === 0x03)
    return `it uses TLS, and this node does not: if it is a node, enable TLS here, too (${TLS_SETTINGS})`;
  if (HTTP.test(String.fromCharCode(...preamble.subarray(0, 4))))
    return "it speaks HTTP, but this port is for other nodes";
  // No frame has type 0, but every Kafka request has a 0 there: the high byte of its API key.
  if (preamble[4] === 0 && preamble.subarray(5).some((byte) => byte !== 0))
    return "it is a Kafka client, but this port is for other nodes";
  return null;
}
