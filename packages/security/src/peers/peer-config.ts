import type { Address } from "@chronik/common";
import type { ListenerSecurity } from "../listener-security.ts";

/** The part of a node's configuration that decides how nodes authenticate each other. */
export interface PeerConfig {
  readonly raftListener: Address;
  readonly raftSecurity: ListenerSecurity;
  readonly voters: ReadonlyMap<number, Address>;
  readonly access: {
    readonly clusterSecrets: readonly string[];
    readonly plaintextPeers: boolean;
    readonly rejectsPeers?: boolean;
  };
  readonly broker: { readonly nodeConfigs: ReadonlyMap<string, { readonly value: string }> };
}

export function controllerListenerName({ broker }: PeerConfig): string {
  return broker.nodeConfigs.get("controller.listener.names")?.value ?? "CONTROLLER";
}
