import { isTrustedClient, tryOtherPaths } from "@chronik/credentials";
import type { ClusterKey, PeerCertificates, SecureSocketsOptions } from "@chronik/transport-tcp";
import { type PortableRules, parseRules } from "../tls/portable-rules.ts";
import { type NodePolicy, nodeRejectionReason, principalOf } from "./node-principals.ts";

/** How nodes authenticate each other, as plain data that can be posted to another thread. */
export interface PeerCredentials {
  readonly keys: readonly ClusterKey[];
  readonly certificates?: NodeCertificates;
  /** See `SecureSocketsOptions`. */
  readonly credentialName: string;
  readonly plaintext: boolean;
}

export interface NodeCertificates {
  readonly rules: PortableRules;
  readonly policy: NodePolicy;
  readonly checksHost: boolean;
}

/** @param latest Returns the credentials in effect. Only the rules and the policy of their certificates may change. */
export function secureOptionsOf(latest: () => PeerCredentials): SecureSocketsOptions {
  const { keys, certificates: first, credentialName, plaintext } = latest();
  if (first === undefined) return { credentials: { keys }, credentialName, plaintext };
  const certificates: PeerCertificates = {
    context: () => latest().certificates!.rules.context,
    checksHost: first.checksHost,
    verifier: { isTrustedClient, prepareDialed: tryOtherPaths },
    judge: ({ raw }) => {
      const { rules, policy } = latest().certificates!;
      return nodeRejectionReason(policy, principalOf(raw, parseRules(rules)));
    },
  };
  return { credentials: { certificates, ...(keys.length > 0 && { keys }) }, credentialName, plaintext };
}
