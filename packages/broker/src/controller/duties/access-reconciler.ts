import { sleep, type Task } from "@chronik/wal/internal";
import { type AccessChange, type Metadata, type MetadataImage, propose, waitForImage } from "../../metadata/index.ts";
import type { Logger } from "../../ports.ts";

const PROPOSAL_TIMEOUT_MS = 5000;
const RETRY_MS = 1000;

/** Compares the credentials in the metadata with this node's configuration. */
export interface AccessPlanner {
  /** Minimum interval between two comparisons that find nothing to do. */
  readonly pauseMs: number;
  /** Returns the parts of the image that the plan depends on. They are compared by identity. */
  inputs(image: MetadataImage): readonly unknown[];
  plan(image: MetadataImage): Task<AccessPlan>;
}

export interface AccessPlan {
  readonly changes: readonly AccessChange[];
  /** Logs the changes once they are committed. */
  readonly onCommitted?: () => void;
}

/**
 * Commits a planner's changes, now and whenever its inputs change.
 *
 * @param onSettled Called each time that nothing is left to do, or that a proposal has failed.
 */
export function* reconcileAccess(
  { metadata, logger }: { readonly metadata: Metadata; readonly logger: Logger },
  planner: AccessPlanner,
  onSettled: () => void,
): Task {
  for (;;) {
    const inputs = planner.inputs(metadata.image);
    const isOutdated = () => planner.inputs(metadata.image).some((input, at) => input !== inputs[at]);
    const { changes, onCommitted } = yield* planner.plan(metadata.image);
    if (isOutdated()) continue;
    if (changes.length > 0) {
      // A plan that is resent to a new leader could undo what an operator has changed meanwhile.
      const options = { timeoutMs: PROPOSAL_TIMEOUT_MS, isWithdrawn: isOutdated };
      const result = yield* propose(metadata, { kind: "alterAccess", changes }, options);
      if (result.error === 0) onCommitted?.();
      else if (!isOutdated()) {
        logger.warn("applying the users of the configuration failed; retrying", { reason: result.message });
        onSettled();
        yield* sleep(RETRY_MS);
      }
      continue;
    }
    onSettled();
    if (planner.pauseMs > 0) yield* sleep(planner.pauseMs);
    yield* waitForImage(metadata, isOutdated);
  }
}
