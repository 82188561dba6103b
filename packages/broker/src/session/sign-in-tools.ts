import type { BrokerOptions } from "../config/broker-options.ts";
import { credentialsOf } from "../metadata/credentials.ts";
import type { Metadata } from "../metadata/ports.ts";
import { tokenPasswords } from "../metadata/token-passwords.ts";
import type { BrokerPorts } from "../ports.ts";
import type { SignInTools } from "./sign-in.ts";

/** Clients are known by what the node's metadata says when they come. */
export function signInTools(
  node: { readonly ports: BrokerPorts; readonly options: BrokerOptions },
  metadata: Pick<Metadata, "image" | "onChange">,
): SignInTools {
  const { clock } = node.ports;
  const passwords = tokenPasswords(node.options, node.ports);
  return { clock, metadata, credentials: () => credentialsOf(metadata.image, clock.nowMs(), passwords) };
}
