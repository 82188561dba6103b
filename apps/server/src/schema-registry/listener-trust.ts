/** Relates the client certificates that the registry accepts to those that the Kafka listeners accept. */
import type { SecureContextOptions } from "node:tls";
import type { ListenerGuard, ListenerTls } from "@chronik/security";
import type { RegistryTls } from "./calls.ts";

/** Returns the registry's TLS state, with the revocation lists of every listener that verifies certificates. */
export function registryTlsOf({ rules }: ListenerTls, guards: readonly ListenerGuard[]): RegistryTls {
  const contexts = rules.clientAuth === "none" ? [] : verifyingContexts(guards);
  return { context: rules.context, revocationLists: [...new Set(contexts.flatMap(({ crl }) => pemsOf(crl)))] };
}

function verifyingContexts(guards: readonly ListenerGuard[]): SecureContextOptions[] {
  return guards.flatMap(({ tls }) => (tls === undefined || tls.rules.clientAuth === "none" ? [] : [tls.rules.context]));
}

function pemsOf(value: SecureContextOptions["ca"]): string[] {
  return [value ?? []].flat().map(String);
}
