import { type BasicStatus, membersOf, type NodeId } from "@chronik/raft-core";
import { isOnlyNode, type Metadata } from "../../metadata/index.ts";
import type { Clock, Timers } from "../../ports.ts";
import type { Quorum } from "../quorum/quorum.ts";
import type { RaftGroup } from "../raft/raft-group.ts";
import { RaftTicker, TICK_MS } from "../raft/raft-ticker.ts";
import type { Controller } from "./controller.ts";
import type { ControllerPlacement } from "./controller-placement.ts";

export interface NodeTickerOptions {
  readonly self: NodeId;
  readonly ports: { readonly clock: Clock; readonly timers: Timers };
  readonly loop: Pick<RaftGroup, "tick" | "quietTicks"> & { basicStatus(): Pick<BasicStatus, "leader"> };
  readonly controller: Pick<Controller, "tick" | "slept" | "quietMs">;
  readonly placement: Pick<ControllerPlacement, "tick">;
  readonly metadata: Pick<Metadata, "image" | "onChange">;
  readonly quorum: Pick<Quorum, "configuration">;
}

/**
 * Creates the ticker that drives Raft and the controller. The owner must wake it when the quorum membership changes; it
 * detects new registrations itself.
 */
export function nodeTicker(options: NodeTickerOptions): RaftTicker {
  const { self, ports, loop, controller, placement, metadata, quorum } = options;
  const ticker = new RaftTicker({
    ...ports,
    tick: () => {
      loop.tick();
      controller.tick();
      placement.tick();
    },
    quiet: {
      count: () => Math.min(loop.quietTicks(), Math.max(0, Math.floor(controller.quietMs / TICK_MS) - 1)),
      tick: () => {
        loop.tick();
        controller.slept(TICK_MS);
      },
    },
    // A node that is not the leader may have to start an election.
    isAlone: () =>
      membersOf(quorum.configuration).length === 1 &&
      isOnlyNode(metadata.image, self) &&
      loop.basicStatus().leader === self,
  });
  metadata.onChange(() => ticker.wake());
  return ticker;
}
