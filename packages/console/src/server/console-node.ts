import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { Logger } from "@chronik/broker";
import type { Address } from "@chronik/common";
import type { ListenerSecurity } from "@chronik/security";
import type { Credentials } from "../api.ts";
import type { NodeFacts, ReadDeliveryCounts, ReadRegistry } from "./thread/messages.ts";

/** What the console needs from the node that serves it. */
export interface ConsoleNode {
  readonly nodeId: number;
  readonly clusterId: string;
  readonly logger: Logger;
  readonly access: ConsoleAccess;
  /** Whether ACLs can hide topics from a viewer. */
  readonly hasAuthorizer: boolean;
  /** The value of `chronik.console.mode`. */
  readonly mode: "auto" | "read-only" | "read-write";
  /** Whether the admin port is set up for this machine alone: it is bound to loopback and has no token. */
  readonly isLocalOnly: boolean;
  /** Whether the admin port uses HTTPS. */
  readonly isEncrypted: boolean;
  /** The client listeners. The console connects to one of them. */
  readonly listeners: readonly Listener[];
  /** The CAs that the Raft listener trusts are also trusted for the client listeners of other nodes. */
  readonly raftSecurity: ListenerSecurity;
  /** Null if the node does not run the schema registry. */
  readonly readRegistry: ReadRegistry | null;
  readonly readDeliveryCounts: ReadDeliveryCounts;
  version(): string;
  /** Returns why the node serves no clients now, or null if it does. */
  notReadyReason(): string | null;
  /** Returns the port that the listener is bound to and, if it uses TLS, its current certificate as PEM. */
  bindingOf(listener: Listener): { readonly port: number; readonly certificate: string | null };
  /**
   * Returns a function that reports whether the user's credential has been changed or deleted since this call, even if
   * the user was created again.
   */
  watchCredential(listener: Listener, credentials: Credentials): () => boolean;
  /** Returns whether an ACL that applies to the principal names a host. */
  hasHostAcls(principal: string): boolean;
  /** Returns whether the principal may have fewer permissions at this address, null if unknown, than at another. */
  isRestrictedAt(principal: string, address: string | null): boolean;
  /** @param principal The viewer, who connects through the listener. */
  facts(principal: string, listener: Listener): NodeFacts;
}

export interface Listener {
  readonly name: string;
  readonly bind: Address;
  readonly security: ListenerSecurity;
}

/** The access decisions of the admin port. The console never sees the configured tokens. */
export interface ConsoleAccess {
  readonly requiresToken: boolean;
  /** Returns whether a token that a viewer has entered opens the console. Logs a rejection with the host. */
  acceptsToken(token: string, host: string): boolean;
  /** Returns why a request may not use the protected routes of the admin port, or null if it may. */
  denialOf(request: IncomingMessage): Denial | null;
  /** Returns whether a request that is not denied may see all names: it has the admin token, or the node has none. */
  isAdmin(request: IncomingMessage): boolean;
  /** Returns why a request appears to come from another site, or null. */
  crossSiteProblemOf(headers: IncomingHttpHeaders): string | null;
}

/** The reason for rejecting a request. */
export interface Denial {
  readonly status: 401 | 403;
  readonly description: string;
}
