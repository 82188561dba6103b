import { parseAuthorizationId } from "@chronik/credentials";
import { textOf } from "./mechanism.ts";

/** The initial client response of OAUTHBEARER (RFC 7628, section 3.1). */
export interface BearerMessage {
  /** The authorization id, or an empty string if there is none. */
  readonly authorizationId: string;
  readonly token: string;
}

/**
 * Parses `n,,^Aauth=Bearer token^Aname=value^A^A`, where `^A` is the byte 0x01. Extensions are ignored. Returns null if
 * the message is malformed.
 */
export function readBearerMessage(message: Uint8Array): BearerMessage | null {
  const parts = textOf(message)?.split("\x01") ?? [];
  const [header, ...pairs] = parts;
  const ends = pairs.splice(-2);
  if (header?.endsWith(",") !== true || ends.length !== 2 || ends.some((end) => end !== "")) return null;
  const authorizationId = parseAuthorizationId(header.slice(0, -1));
  if (authorizationId === null || !pairs.every(isPair)) return null;
  const credentials = pairs.filter((pair) => pair.startsWith("auth="));
  const token = /^auth=bearer +([\w.~+/-]+=*) *$/i.exec(credentials[0] ?? "")?.[1];
  return token === undefined || credentials.length > 1 ? null : { authorizationId, token };
}

function isPair(text: string): boolean {
  return /^[A-Za-z]+=[\x21-\x7e \t\r\n]+$/.test(text);
}
