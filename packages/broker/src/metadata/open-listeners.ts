import { ALLOW_ANONYMOUS, REQUIRES_CREDENTIALS, SECURED_LISTENERS, type StartOptions } from "../config/index.ts";
import type { MetadataImage } from "./image.ts";
import { statementOf } from "./shared-settings.ts";

/** Whether there are nodes, and all of their client listeners required credentials at their last start. */
export function requireCredentials(image: MetadataImage, nodes: readonly number[] = [...image.nodes.keys()]): boolean {
  return nodes.length > 0 && nodes.every((nodeId) => statementOf(image, nodeId)?.has(REQUIRES_CREDENTIALS));
}

/**
 * Returns why the node must not start, or null. Listeners cannot be inherited like a shared setting, so a node that has
 * lost the line which secures one is rejected instead.
 *
 * A node is compared with its own last start, so that authentication can be added to a cluster one node at a time. A new
 * node is compared with all others.
 */
export function findOpenedListener(image: MetadataImage, { nodeId, openListeners = [] }: StartOptions): string | null {
  const wasAllSecured = requireCredentials(image, image.nodes.has(nodeId) ? [nodeId] : undefined);
  const secured = statementOf(image, nodeId)?.get(SECURED_LISTENERS)?.split(",") ?? [];
  const opened = openListeners.filter((name) => wasAllSecured || secured.includes(name));
  if (opened.length === 0) return null;
  const earlier = image.nodes.has(nodeId) ? "this node or its backup required them" : "all other nodes require them";
  return (
    `listener ${opened.join(", ")} accepts clients without credentials, although ${earlier}; check listeners, ` +
    `listener.security.protocol.map and ssl.client.auth, or start once with ${ALLOW_ANONYMOUS}=true if that is intended`
  );
}
