/**
 * Brings a cluster to a feature level at which this version runs, before the controller does anything else.
 *
 * A new cluster starts at the highest level. Metadata from before the previous release is raised to the lowest one,
 * which keeps a rollback to that release possible. Unlike the finalization of an upgrade, this neither waits for all
 * nodes nor respects a hold: no node serves clients until then, so the data would otherwise stay closed. It is safe
 * because nodes that do not support the level are ignored (`Quorum.accepts`). The majority that commits the entry can
 * therefore read it, and any other node stops at it until it is upgraded.
 */
import { nextTurn, type Task } from "@chronik/wal/internal";
import { FEATURE_LEVEL, LEVELS, type MetadataLog, PREVIOUS_RELEASE, propose } from "../../metadata/index.ts";
import type { Logger } from "../../ports.ts";

const PROPOSAL_TIMEOUT_MS = 5000;

/** Runs on the Raft leader, once it has applied all earlier entries. */
export function* setFirstLevel(metadata: MetadataLog, logger: Logger): Task {
  while (metadata.image.featureLevel < LEVELS.oldest) {
    // The caller may be inside the Raft message loop, whose entries are published at the end of the turn.
    yield* nextTurn();
    metadata.flush();
    const { featureLevel: from, nodes } = metadata.image;
    if (from >= LEVELS.oldest) return;
    const isNew = nodes.size === 0;
    const command = { kind: "setFeatureLevel", level: isNew ? FEATURE_LEVEL : LEVELS.oldest } as const;
    const { error, message } = yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS });
    if (error !== 0) logger.warn("setting the feature level failed; retrying", { error, reason: message });
    else if (!isNew) {
      const migrated = `the stored metadata was migrated; versions before ${PREVIOUS_RELEASE} can no longer open it`;
      logger.info(migrated, { from, featureLevel: command.level });
    }
  }
}
