/** Keeps passwords that clients send only over TLS from reaching the console in clear text. */
import type { IncomingMessage } from "node:http";
import { isLoopback } from "@chronik/common";
import type { ConsoleNode } from "../console-node.ts";
import type { ListenerChoice } from "../listener-choice.ts";

type PolicyNode = Pick<ConsoleNode, "isEncrypted"> & {
  readonly access: Pick<ConsoleNode["access"], "requiresToken" | "isAdmin">;
};

export const NEEDS_HTTPS =
  "Clients of this node use TLS, so the console accepts no password over HTTP from another machine. Set " +
  "chronik.admin.ssl=true, or connect through a tunnel.";

/** Returns whether to reject a request, so that the page never shows its forms. */
export function exposesPassword(
  { isEncrypted, access }: PolicyNode,
  choice: ListenerChoice | string,
  { request, address }: { readonly request: IncomingMessage; readonly address: string },
): boolean {
  // Without a configured token, other machines are denied anyway.
  if (isEncrypted || isLoopback(address) || !access.requiresToken || typeof choice === "string") return false;
  // A script that reads the timeline sends the admin token, and no password.
  return choice.listener.security.protocol === "SASL_SSL" && !access.isAdmin(request);
}
