import { fromSaslName, parseAuthorizationId } from "@chronik/credentials";
import { textOf } from "./mechanism.ts";

/** The client-first message: `n,,n=user,r=nonce`. */
export interface ClientFirst {
  /** The authorization id, or an empty string if there is none. */
  readonly authorizationId: string;
  readonly user: string;
  readonly nonce: string;
  /** The name is the id of a delegation token, and the password its HMAC (KIP-48). */
  readonly isToken: boolean;
  /** The message without its GS2 header. */
  readonly bare: string;
}

/** The client-final message: `c=biws,r=nonce,p=proof`. */
export interface ClientFinal {
  readonly nonce: string;
  readonly proof: Uint8Array;
  readonly withoutProof: string;
}

/** Returns null if the message is malformed. As in Kafka, extensions other than `tokenauth` are ignored. */
export function readClientFirst(message: Uint8Array): ClientFirst | null {
  const [, header, bare] = /^([^,]*,[^,]*),(.*)$/s.exec(textOf(message) ?? "") ?? [];
  if (header === undefined || bare === undefined) return null;
  const authorizationId = parseAuthorizationId(header);
  const [name, nonce, ...extensions] = bare.split(",");
  const user = name!.startsWith("n=") ? fromSaslName(name!.slice(2)) : null;
  if (authorizationId === null || user === null || !isNonce(nonce) || !extensions.every(isExtension)) return null;
  return { authorizationId, user, nonce: nonce.slice(2), isToken: extensions.some(isTokenAuth), bare };
}

/**
 * Returns null if the message is malformed. The channel binding is not compared with the header, because neither
 * channel binding nor impersonation is supported.
 */
export function readClientFinal(message: Uint8Array): ClientFinal | null {
  const text = textOf(message) ?? "";
  const end = text.lastIndexOf(",p=");
  const withoutProof = text.slice(0, Math.max(end, 0));
  const proof = text.slice(end + 3);
  const [binding, nonce, ...extensions] = withoutProof.split(",");
  const isWhole = /^c=[\w+/]+={0,2}$/.test(binding!) && isNonce(nonce) && extensions.every(isExtension);
  if (!isWhole || !/^[A-Za-z0-9+/]+={0,2}$/.test(proof)) return null;
  return { nonce: nonce!.slice(2), proof: Buffer.from(proof, "base64"), withoutProof };
}

function isNonce(attribute: string | undefined): attribute is string {
  return attribute !== undefined && /^r=[\x21-\x7e]+$/.test(attribute);
}

function isExtension(attribute: string): boolean {
  return /^[A-Za-z]+=./s.test(attribute);
}

function isTokenAuth(attribute: string): boolean {
  return attribute.toLowerCase() === "tokenauth=true";
}
