import { NodeTimeline, type NodeTimelineOptions } from "@chronik/console/server";
import type { NodeConfig } from "../config/node-config.ts";
import type { Lifetime } from "./lifetime.ts";

export interface StartTimelineOptions extends Omit<NodeTimelineOptions, "nodeId"> {
  readonly config: Pick<NodeConfig, "nodeId" | "adminListener">;
}

/** Returns undefined if there is no admin listener to serve the timeline. */
export function startTimeline(
  lifetime: Lifetime,
  { config, ...options }: StartTimelineOptions,
): Promise<NodeTimeline | undefined> {
  return lifetime.start(
    () => (config.adminListener === null ? undefined : new NodeTimeline({ ...options, nodeId: config.nodeId })),
    (timeline) => timeline?.stop(),
  );
}
