import { ALLOW_ANONYMOUS, REQUIRES_CREDENTIALS, type StartOptions } from "../config/index.ts";
import type { MetadataImage } from "./image.ts";
import { statementOf } from "./shared-settings.ts";

/**
 * Returns why the node must not start, or null. Listeners cannot be inherited like a shared setting, so a node that has
 * lost the line which secures one is rejected instead.
 *
 * A node is compared with its own last start, so that authentication can be added to a cluster one node at a time. A new
 * node is compared with all others.
 */
export function findOpenedListener(image: MetadataImage, { nodeId, openListeners = [] }: StartOptions): string | null {
  const compared = image.nodes.has(nodeId) ? [nodeId] : [...image.nodes.keys()];
  const wasSecured = compared.length > 0 && compared.every((id) => statementOf(image, id)?.has(REQUIRES_CREDENTIALS));
  if (!wasSecured || openListeners.length === 0) return null;
  const earlier = image.nodes.has(nodeId)
    ? "this node required them at its last start"
    : "all other nodes require them";
  return (
    `listener ${openListeners.join(", ")} accepts clients without credentials, although ${earlier}; check listeners, ` +
    `listener.security.protocol.map and ssl.client.auth, or start once with ${ALLOW_ANONYMOUS}=true if that is intended`
  );
}
