/**
 * The controller's side of the stop lease. It keeps no state: for each request, it collects the claims of all live
 * nodes, then confirms that its metadata is current, and then decides. A new controller therefore knows every lease.
 *
 * The order matters. If the metadata were read first, a holder could stop and restart before it is asked, and would
 * count as in sync and without a lease.
 */

import type { NodeId } from "@chronik/raft-core";
import { type MetadataImage, NO_NODE } from "../../metadata/index.ts";
import { type PeerHandler, peerHandler, sendPeerRequest } from "../../peers/index.ts";
import type { PeerNetwork } from "../../ports.ts";
import type { Quorum } from "../quorum/quorum.ts";
import { decideStop } from "./decide-stop.ts";
import { STOP_CLAIM, STOP_DECISION, type StopClaim, type StopDecision, type StopRequest } from "./stop-messages.ts";

export const NO_CONTROLLER: StopDecision = { outcome: "denied", reason: "no controller is available to decide" };

export interface StopArbiterOptions {
  readonly self: NodeId;
  readonly quorum: Pick<Quorum, "configuration" | "addressOf" | "supportedLevels">;
  readonly network: Pick<PeerNetwork, "ask">;
  /** The Raft leader, or `NO_NODE`. */
  readonly leader: () => NodeId;
  readonly image: () => MetadataImage;
  /** Calls back when the image has everything that was committed before the call, or with false if that is unknown. */
  readonly syncMetadata: (done: (isCurrent: boolean) => void) => void;
  readonly ownClaim: () => StopClaim;
}

export class StopArbiter {
  readonly peerHandlers: readonly PeerHandler[] = [
    peerHandler(STOP_CLAIM, { handle: (_, respond) => respond(this.#options.ownClaim()) }),
    peerHandler(STOP_DECISION, { handle: (request, respond) => this.#decide(request, respond) }),
  ];
  readonly #options: StopArbiterOptions;

  constructor(options: StopArbiterOptions) {
    this.#options = options;
  }

  /** Passes a request of this node to the controller. */
  request(request: StopRequest, done: (decision: StopDecision) => void): void {
    const { self, quorum, network, leader } = this.#options;
    const controller = leader();
    if (controller === self) return this.#decide(request, done);
    const address = controller === NO_NODE ? undefined : quorum.addressOf(controller);
    if (address === undefined) return done(NO_CONTROLLER);
    sendPeerRequest(STOP_DECISION, { network }, address, request, (decision) =>
      done(decision instanceof Error ? NO_CONTROLLER : decision),
    );
  }

  #decide(request: StopRequest, done: (decision: StopDecision) => void): void {
    const { quorum, image, syncMetadata } = this.#options;
    this.#collect(request.nodeId, (claims) =>
      syncMetadata((isCurrent) => {
        const { voters } = quorum.configuration;
        done(isCurrent ? decideStop({ image: image(), voters, claims }, request) : NO_CONTROLLER);
      }),
    );
  }

  #collect(requester: NodeId, done: (claims: ReadonlyMap<NodeId, StopClaim>) => void): void {
    const { self, quorum, network, image, ownClaim } = this.#options;
    const others = [...image().nodes.values()].filter(({ nodeId, fenced }) => nodeId !== requester && !fenced);
    if (others.length === 0) return done(new Map());
    const claims = new Map<NodeId, StopClaim>();
    let pending = others.length;
    for (const { nodeId } of others) {
      const record = (claim: StopClaim | Error | undefined): void => {
        if (claim !== undefined && !(claim instanceof Error)) claims.set(nodeId, claim);
        if (--pending === 0) done(claims);
      };
      const address = quorum.addressOf(nodeId);
      if (nodeId === self) record(ownClaim());
      else if (address === undefined) record(undefined);
      else sendPeerRequest(STOP_CLAIM, { network }, address, null, record);
    }
  }
}
