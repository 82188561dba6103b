/** Relates the client certificates that the registry accepts to those that the Kafka listeners accept. */
import { X509Certificate } from "node:crypto";
import type { SecureContextOptions } from "node:tls";
import type { ListenerGuard, ListenerTls } from "@chronik/security";
import type { RegistryTls } from "./calls.ts";

/** Returns the registry's TLS state, with the revocation lists of every listener that verifies certificates. */
export function registryTlsOf({ rules }: ListenerTls, guards: readonly ListenerGuard[]): RegistryTls {
  const contexts = rules.clientAuth === "none" ? [] : verifyingContexts(guards);
  return { context: rules.context, revocationLists: [...new Set(contexts.flatMap(({ crl }) => pemsOf(crl)))] };
}

/** Returns a warning if the registry trusts a CA that no listener does, as after a CA was replaced only for them. */
export function findTrustWarning({ rules }: ListenerTls, guards: readonly ListenerGuard[]): string | null {
  const contexts = verifyingContexts(guards);
  if (rules.clientAuth === "none" || contexts.length === 0) return null;
  const shared = new Set(contexts.flatMap(({ ca }) => pemsOf(ca)));
  const other = pemsOf(rules.context.ca).find((pem) => !shared.has(pem));
  if (other === undefined) return null;
  return (
    `the schema registry accepts client certificates from ${new X509Certificate(other).subject.replaceAll("\n", ", ")}` +
    ", which no Kafka listener trusts: set listener.name.registry.ssl.truststore.location to the CAs of its clients"
  );
}

function verifyingContexts(guards: readonly ListenerGuard[]): SecureContextOptions[] {
  return guards.flatMap(({ tls }) => (tls === undefined || tls.rules.clientAuth === "none" ? [] : [tls.rules.context]));
}

function pemsOf(value: SecureContextOptions["ca"]): string[] {
  return [value ?? []].flat().map(String);
}
