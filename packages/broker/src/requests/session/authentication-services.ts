import type { BrokerOptions } from "../../config/index.ts";
import type { Metadata } from "../../metadata/index.ts";
import { credentialsOf, tokenPasswords } from "../../metadata/index.ts";
import type { BrokerPorts } from "../../ports.ts";
import type { AuthenticationServices } from "./authentication.ts";

/** Authenticates clients against the node's current metadata, and counts the failures by listener. */
export function authenticationServices(
  node: { readonly ports: BrokerPorts; readonly options: BrokerOptions },
  metadata: Pick<Metadata, "image" | "onChange">,
  failures: Map<string, number>,
): AuthenticationServices {
  const { clock } = node.ports;
  const passwords = tokenPasswords(node.options, node.ports);
  return {
    clock,
    metadata,
    credentials: () => credentialsOf(metadata.image, clock.nowMs(), passwords),
    onFailure: (listener) => void failures.set(listener, (failures.get(listener) ?? 0) + 1),
  };
}
