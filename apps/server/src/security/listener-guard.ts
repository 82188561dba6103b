import { ServerError } from "@chronik/common";
import type { AuthenticatorTools, ListenerSecurity } from "@chronik/security";
import { createAuthenticator, type DynamicAuthenticator, ListenerTls } from "@chronik/security";
import type { ClientListenerConfig } from "../config/listener-addresses.ts";

/** The security of one listener: TLS, SASL, both or neither. */
export interface ListenerGuard {
  readonly listener: ClientListenerConfig;
  readonly tls: ListenerTls | undefined;
  readonly signIn: DynamicAuthenticator | undefined;
}

/** @throws ServerError if the listener's security settings are invalid. */
export async function openListenerGuard(
  listener: ClientListenerConfig,
  tools: AuthenticatorTools,
): Promise<ListenerGuard> {
  const { name, security } = listener;
  const { protocol } = security;
  const signIn = protocol.startsWith("SASL_") ? authenticatorFor(name, { security, tools }) : undefined;
  const tls = protocol.endsWith("SSL")
    ? await ListenerTls.open({ listener: name, security, logger: tools.logger })
    : undefined;
  return { listener, tls, signIn };
}

function authenticatorFor(
  listener: string,
  { security, tools }: { readonly security: ListenerSecurity; readonly tools: AuthenticatorTools },
): DynamicAuthenticator {
  try {
    return createAuthenticator(security.settings, tools);
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    throw new ServerError(error.code, `listener ${listener}: ${error.message}`);
  }
}
