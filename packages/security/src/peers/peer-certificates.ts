import type { Logger } from "@chronik/broker";
import { ServerError } from "@chronik/common";
import { allowsUsage, certificatesIn } from "@chronik/credentials";
import type { ListenerGuard } from "../listener-guard.ts";
import type { HandshakeRules } from "../tls/client-handshakes.ts";
import { ListenerTls } from "../tls/listener-tls.ts";
import { NODE_PRINCIPALS, type NodePolicy, type NodePrincipalSettings, resolveNodePolicy } from "./node-principals.ts";
import { controllerListenerName, type PeerConfig } from "./peer-config.ts";
import type { NodeCertificates } from "./peer-credentials.ts";

/** Calls back with the certificates in effect: now, and whenever they change. */
export type FollowCertificates = (follower: (certificates: NodeCertificates) => void) => void;

const TRUSTSTORE = ["ssl.truststore.location", "ssl.truststore.certificates"] as const;
const NO_CA =
  `${TRUSTSTORE[0]}: must be set, because otherwise any publicly trusted certificate would be accepted as a node: ` +
  "set it to the CA of the node certificates";

/**
 * Loads the certificates of the controller listener. Returns a problem if they are good only for a server.
 *
 * @param guards The client listeners, whose truststores show whether clients share a CA with the nodes.
 * @throws ServerError if the TLS settings are invalid or unsafe.
 */
export async function openPeerCertificates(
  config: PeerConfig,
  guards: readonly ListenerGuard[],
  logger: Logger,
): Promise<{ readonly follow: FollowCertificates; readonly close: () => void } | { readonly problem: string }> {
  const { raftSecurity: security } = config;
  const { settings } = security;
  const listener = controllerListenerName(config);
  const tls = await ListenerTls.open({ listener, security, logger });
  const problem = keyUsageProblem(tls.rules) ?? (TRUSTSTORE.some((name) => settings.get(name)) ? undefined : NO_CA);
  if (problem !== undefined) {
    tls.close();
    return { problem };
  }
  const clients = guards.flatMap((guard) =>
    guard.tls === undefined ? [] : [[guard.listener.name, guard.tls] as const],
  );
  const principalSettings = principalSettingsOf(config, listener);
  const policyWith = (rulesOf: (each: ListenerTls) => HandshakeRules): NodePolicy =>
    resolveNodePolicy(principalSettings, {
      controller: rulesOf(tls),
      clients: new Map(clients.map(([name, each]) => [name, rulesOf(each)])),
    });
  const currentPolicy = () => policyWith((each) => each.rules);

  const policy = currentPolicy();
  if (policy.kind === "invalid") {
    tls.close();
    throw new ServerError("INVALID_CONFIGURATION", policy.problem);
  }
  if (policy.kind === "trusted" && policy.warning !== undefined) logger.warn(policy.warning);
  // Stores are reloaded while the node runs. A reload must not produce a configuration that a start would reject.
  for (const reloading of [tls, ...clients.map(([, each]) => each)]) {
    reloading.validateReloads((rules) => {
      const next = policyWith((each) => (each === reloading ? rules : each.rules));
      if (next.kind === "invalid") return next.problem;
      return reloading === tls ? keyUsageProblem(rules) : undefined;
    });
  }
  const checksHost = settings.get("ssl.endpoint.identification.algorithm") !== "";
  const follow: FollowCertificates = (follower) => {
    const report = (): void => {
      // Nodes do not resume sessions.
      const rules = { ...tls.portableRules, context: tls.rules.context };
      follower({ rules, policy: currentPolicy(), checksHost });
    };
    // The policy also depends on the truststores of the client listeners.
    for (const each of [tls, ...clients.map(([, client]) => client)]) each.follow(report);
  };
  return { follow, close: () => tls.close() };
}

/** A node presents its certificate both when it accepts a connection and when it opens one. */
function keyUsageProblem({ context }: HandshakeRules): string | undefined {
  const chain = certificatesIn(context.cert as string);
  const missing = (["clientAuth", "serverAuth"] as const).find(
    (usage) => !chain.every((one) => allowsUsage(one, usage)),
  );
  if (missing === undefined) return undefined;
  return (
    `nodes authenticate each other in both directions, but the extendedKeyUsage of the certificate or its CA lacks ` +
    `${missing}: use a certificate with extendedKeyUsage=serverAuth,clientAuth`
  );
}

function principalSettingsOf({ broker, raftSecurity, voters }: PeerConfig, listener: string): NodePrincipalSettings {
  const principalsIn = (name: string) =>
    (broker.nodeConfigs.get(name)?.value.split(";") ?? []).map((each) => each.trim()).filter((each) => each !== "");
  return {
    listener,
    nodePrincipals: principalsIn(NODE_PRINCIPALS),
    superUsers: principalsIn("super.users"),
    hasMappingRules: (raftSecurity.settings.get("ssl.principal.mapping.rules") || "DEFAULT") !== "DEFAULT",
    voterHosts: [...voters.values()].map(({ host }) => host),
  };
}
