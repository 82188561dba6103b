import type { HandshakeRules } from "./client-handshakes.ts";
import { parsePrincipalRules } from "./principal-rules.ts";

/** Handshake rules as plain data, which can be posted to another thread. */
export interface PortableRules extends Omit<HandshakeRules, "principalRules"> {
  /** `ssl.principal.mapping.rules`. Null if certificates do not determine the principal. */
  readonly mapping: string | null;
}

/** @throws ServerError if the mapping is invalid. */
export function parseRules({ context, clientAuth, mapping }: PortableRules): HandshakeRules {
  // A posted Buffer arrives as a Uint8Array.
  const keys = context.ticketKeys && { ticketKeys: Buffer.from(context.ticketKeys) };
  return {
    context: { ...context, ...keys },
    clientAuth,
    principalRules: mapping === null ? null : parsePrincipalRules(mapping),
  };
}
