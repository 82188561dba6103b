import { sleep, type Task } from "@chronik/wal/internal";
import type { Metadata } from "../../metadata/index.ts";

const RETRY_MS = 1000;

export interface AutoJoinOptions {
  readonly nodeId: number;
  readonly directoryId: string;
  readonly metadata: Metadata;
  readonly isVoter: () => boolean;
}

/**
 * Implements `controller.quorum.auto.join.enable`: a registered node asks to become a voter. It asks only once per data
 * directory, so that an operator's later demotion is final.
 */
export function* joinAsVoter({ nodeId, directoryId, metadata, isVoter }: AutoJoinOptions): Task {
  while (!isVoter() && metadata.image.desiredRoles.get(nodeId)?.directoryId !== directoryId) {
    metadata.propose({ kind: "setDesiredRole", nodeId, directoryId, role: "voter" }, { timeoutMs: RETRY_MS }, () => {});
    yield* sleep(RETRY_MS);
  }
}
