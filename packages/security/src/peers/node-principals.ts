/**
 * Decides which trusted certificates the controller listener accepts as nodes.
 *
 * A node can read and change everything, so a client certificate must never pass as one. The CA is enough to tell
 * them apart only if it signs nothing but node certificates. Otherwise the nodes have to be named, and a configuration
 * that leaves this open is rejected.
 */
import { X509Certificate } from "node:crypto";
import type { HandshakeRules } from "../tls/client-handshakes.ts";
import { subjectOf } from "../tls/distinguished-name.ts";

export const NODE_PRINCIPALS = "chronik.cluster.node.principals";
const SUPER_USERS = "super.users";
const ANY = "User:*";

export interface NodePrincipalSettings {
  /** The name of the controller listener. */
  readonly listener: string;
  /** The value of {@link NODE_PRINCIPALS}. */
  readonly nodePrincipals: readonly string[];
  readonly superUsers: readonly string[];
  /** Whether `ssl.principal.mapping.rules` can turn a certificate into any name. */
  readonly hasMappingRules: boolean;
  /** The hosts in `controller.quorum.voters`. */
  readonly voterHosts: readonly string[];
}

/** The TLS state of the controller listener, and of the client listeners by name. */
export interface ListenerTrust {
  readonly controller: HandshakeRules;
  readonly clients: ReadonlyMap<string, HandshakeRules>;
}

export type NodePolicy =
  /** Accepts only the principals that a setting lists. */
  | { readonly kind: "listed"; readonly setting: string; readonly principals: readonly string[] }
  /** Accepts every certificate that the controller listener trusts. */
  | { readonly kind: "trusted"; readonly warning?: string }
  /** Accepts nothing. */
  | { readonly kind: "invalid"; readonly problem: string };

export function resolveNodePolicy(settings: NodePrincipalSettings, trust: ListenerTrust): NodePolicy {
  const { listener, nodePrincipals, superUsers, hasMappingRules, voterHosts } = settings;
  const own = principalOf(new X509Certificate(trust.controller.context.cert as string).raw, trust.controller);
  const invalid = (problem: string): NodePolicy => ({ kind: "invalid", problem });
  const listNodes =
    `set ${NODE_PRINCIPALS} on every node to the principals of all node certificates, separated by ` +
    `semicolons (this node is ${own})`;

  if (nodePrincipals.length > 0 && !nodePrincipals.includes(ANY)) {
    if (nodePrincipals.includes(own)) return { kind: "listed", setting: NODE_PRINCIPALS, principals: nodePrincipals };
    return invalid(`${NODE_PRINCIPALS} does not include this node's certificate: add ${own} to it on every node`);
  }

  const sharing = [...trust.clients].filter(([, rules]) => sharesCa(rules, trust.controller));
  const mutualTls = sharing.find(([, rules]) => rules.clientAuth !== "none")?.[0];
  const sharedCa = (client: string) =>
    `client certificates could be accepted as nodes, because listeners ${client} and ${listener} trust the ` +
    `same CA: ${listNodes}, or set listener.name.${listener.toLowerCase()}.ssl.truststore.location to a CA ` +
    "that signs only node certificates";
  if (nodePrincipals.includes(ANY)) return mutualTls === undefined ? { kind: "trusted" } : invalid(sharedCa(mutualTls));

  // As in Kafka, super.users can name the nodes. Without mapping rules, a certificate's principal contains "=".
  const certificateUsers = superUsers.filter((user) => hasMappingRules || user.includes("="));
  if (certificateUsers.includes(own)) {
    const isNode = (user: string) => user === own || voterHosts.includes(commonNameOf(user));
    const other = certificateUsers.find((user) => !isNode(user));
    if (mutualTls === undefined || other === undefined) {
      return { kind: "listed", setting: SUPER_USERS, principals: certificateUsers };
    }
    return invalid(`${other} in ${SUPER_USERS} may be a node or a client, and ${sharedCa(mutualTls)}`);
  }

  if (mutualTls !== undefined) return invalid(sharedCa(mutualTls));
  if (certificateUsers.length > 0) {
    return invalid(
      `${SUPER_USERS} includes ${certificateUsers[0]} but not this node, so it is unclear whether it lists the ` +
        `nodes: ${listNodes}, or to ${ANY} if the CA of listener ${listener} signs only node certificates`,
    );
  }
  // A listener that requests no certificates is only a hint that clients have some. An operator who sets super.users
  // restricts what clients may do, and must not be left with a way around that.
  const hint = sharing[0]?.[0];
  if (hint === undefined) return { kind: "trusted" };
  return superUsers.length > 0 ? invalid(sharedCa(hint)) : { kind: "trusted", warning: sharedCa(hint) };
}

/** Returns why the holder of a trusted certificate is not a node, or null if it is one. */
export function nodeRejectionReason(policy: NodePolicy, principal: string): string | null {
  if (policy.kind === "invalid") return policy.problem;
  if (policy.kind === "trusted" || policy.principals.includes(principal)) return null;
  return `${principal} is not in ${policy.setting}`;
}

/** @param certificate DER-encoded. */
export function principalOf(certificate: Buffer, { principalRules }: HandshakeRules): string {
  const name = subjectOf(certificate);
  return `User:${principalRules?.(name) ?? name}`;
}

function commonNameOf(principal: string): string {
  const name = principal.slice(principal.indexOf(":") + 1);
  return /(?:^|,)CN=([^,]+)/.exec(name)?.[1] ?? name;
}

/** Whether the truststores have a CA in common, or a CA in one has signed a CA in the other. */
function sharesCa(client: HandshakeRules, controller: HandshakeRules): boolean {
  const clientCas = casOf(client);
  return casOf(controller).some((nodeCa) =>
    clientCas.some((ca) => ca.publicKey.equals(nodeCa.publicKey) || ca.checkIssued(nodeCa) || nodeCa.checkIssued(ca)),
  );
}

function casOf({ context }: HandshakeRules): readonly X509Certificate[] {
  return [context.ca ?? []].flat().map((pem) => new X509Certificate(pem));
}
