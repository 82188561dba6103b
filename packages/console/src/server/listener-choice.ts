import { isWildcard, LOOPBACK } from "@chronik/common";
import type { Credentials } from "../api.ts";
import type { ConsoleNode, Listener } from "./console-node.ts";

/** The listener through which the console queries the cluster, and the authentication that it requires. */
export interface ListenerChoice {
  readonly listener: Listener;
  /** The available SASL mechanisms. Empty if no authentication is required. */
  readonly mechanisms: readonly Credentials["mechanism"][];
}

const BY_PASSWORD: readonly Credentials["mechanism"][] = ["SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN"];

/**
 * Chooses the console's listener, or returns a message for the viewer if none is usable. If any listener uses SASL, the
 * console requires authentication, even if another listener is open.
 */
export function chooseListener(listeners: readonly Listener[]): ListenerChoice | string {
  const guarded = listeners.filter(({ security }) => security.protocol.startsWith("SASL_"));
  for (const listener of guarded) {
    const enabled = listener.security.settings.get("sasl.enabled.mechanisms")?.split(/\s*,\s*/) ?? [];
    const mechanisms = BY_PASSWORD.filter((mechanism) => enabled.includes(mechanism));
    if (mechanisms.length > 0 && !requiresCertificate(listener)) return { listener, mechanisms };
  }
  const open = listeners.find((listener) => !requiresCertificate(listener));
  if (guarded.length === 0 && open !== undefined) return { listener: open, mechanisms: [] };
  const why = guarded.length === 0 ? "requires a client certificate" : "supports authentication by password alone";
  return guarded.length === 0
    ? `Every listener of this node ${why}, which the console cannot present for you. Add a listener with SCRAM ` +
        "authentication, for example SASL_SSL with sasl.enabled.mechanisms=SCRAM-SHA-256."
    : `No listener of this node ${why}. Add SCRAM-SHA-256 to sasl.enabled.mechanisms of a listener that does not ` +
        "require a client certificate.";
}

/** Returns the chosen listener if the console can query the cluster through it now, or else a message for the viewer. */
export function availableListener(choice: ListenerChoice | string, node: ConsoleNode): ListenerChoice | string {
  const reason = node.notReadyReason();
  if (typeof choice === "string" || reason === null) return choice;
  return `This node is not serving clients (${reason}). Try again in a moment.`;
}

function requiresCertificate({ security: { protocol, settings } }: Listener): boolean {
  return protocol.endsWith("SSL") && settings.get("ssl.client.auth") === "required";
}

/** Returns the host at which the listener is reachable from this machine. */
export function ownHost({ bind }: Listener): string {
  return isWildcard(bind.host) ? LOOPBACK : bind.host;
}
