import type { NodeId } from "@chronik/raft-core";
import { createFinding, type Finding } from "../finding.ts";
import { SCHEMAS_TOPIC } from "../metadata/index.ts";

/** @param reason Why the node's schema registry rejects writes, with the remedy; null if it does not. */
export function* checkRegistry(self: NodeId, reason: string | null): Iterable<Finding> {
  if (reason === null) return;
  yield createFinding("blockedRegistry", {
    isLocal: true,
    topic: SCHEMAS_TOPIC,
    message: `the schema registry of node ${self} rejects new schemas: ${reason}`,
    advice: "resolve that; until then, producers that register their schemas fail",
  });
}
