import { ServerError } from "@chronik/common";
import type { ListenerSecurity } from "./listener-security.ts";
import { createAuthenticator, type DynamicAuthenticator } from "./sasl/create-authenticator.ts";
import { checkJwksStores } from "./sasl/login-options.ts";
import type { AuthenticatorTools } from "./sasl/mechanism.ts";
import { ListenerTls } from "./tls/listener-tls.ts";

export interface GuardedListener {
  readonly name: string;
  readonly security: ListenerSecurity;
  /** Dynamic settings of client listeners that also apply to this one: the client listener, by setting name. */
  readonly follows?: ReadonlyMap<string, string> | undefined;
}

/** The security of one listener: TLS, SASL, both or neither. */
export interface ListenerGuard {
  readonly listener: GuardedListener;
  readonly tls: ListenerTls | undefined;
  readonly sasl: DynamicAuthenticator | undefined;
}

/** @throws ServerError if the listener's security settings are invalid. */
export async function openListenerGuard(listener: GuardedListener, tools: AuthenticatorTools): Promise<ListenerGuard> {
  const { name, security } = listener;
  const { protocol } = security;
  const sasl = protocol.startsWith("SASL_") ? await authenticatorFor(listener, tools) : undefined;
  const tls = protocol.endsWith("SSL")
    ? await ListenerTls.open({ listener: name, security, logger: tools.logger })
    : undefined;
  return { listener, tls, sasl };
}

async function authenticatorFor(
  { name, security }: GuardedListener,
  tools: AuthenticatorTools,
): Promise<DynamicAuthenticator> {
  try {
    const authenticator = createAuthenticator(security.settings, tools);
    if (authenticator.mechanisms.includes("OAUTHBEARER")) await checkJwksStores(security.settings);
    return authenticator;
  } catch (error) {
    if (!(error instanceof ServerError)) throw error;
    throw new ServerError(error.code, `listener ${name}: ${error.message}`);
  }
}
