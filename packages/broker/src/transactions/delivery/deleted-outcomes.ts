import { errorCodes } from "@chronik/kafka-protocol";
import {
  awaitsOutcome,
  type CommandResult,
  deletedTopicsByName,
  type MetadataCommand,
  type MetadataImage,
} from "../../metadata/index.ts";
import type { TransactionEnd } from "../../partitions/index.ts";
import type { Timers } from "../../ports.ts";

const PROPOSAL_TIMEOUT_MS = 5000;

export interface DeletedOutcomesOptions {
  readonly timers: Pick<Timers, "defer">;
  readonly image: () => MetadataImage;
  readonly propose: (
    command: MetadataCommand,
    limits: { timeoutMs: number },
    done: (result: CommandResult) => void,
  ) => void;
}

/**
 * Records in the metadata how transactions end in the deleted topics that wait for the backup.
 *
 * A producer may have been told that its transaction is committed just before its topic is deleted. The marker then
 * never reaches the log, and a restore would abort the transaction. The marker is not sent to the deleted topic instead,
 * because an offline partition must not block a transaction once its topic is deleted.
 *
 * Invariant: a transaction that is open in a deleted topic completes only after its outcome is recorded there. The
 * producer's next transaction therefore cannot take its place.
 */
export class DeletedOutcomes {
  readonly #options: DeletedOutcomesOptions;
  /** The callers that wait for each proposal. */
  readonly #waiting = new Map<string, ((error: number) => void)[]>();

  constructor(options: DeletedOutcomesOptions) {
    this.#options = options;
  }

  /**
   * Returns false if no deleted topic of this name awaits the outcome. Otherwise it proposes the outcome, and later
   * calls `retry` with a retriable error, whatever the result.
   */
  record(topic: string, { producerId, result }: TransactionEnd, retry: (error: number) => void): boolean {
    const { image, propose, timers } = this.#options;
    const deleted = deletedTopicsByName(image()).get(topic);
    const topicIds = deleted?.filter((each) => awaitsOutcome(each, producerId)).map(({ topicId }) => topicId);
    if (topicIds === undefined || topicIds.length === 0) return false;
    const key = `${producerId} ${topic}`;
    if (this.#waiting.get(key)?.push(retry)) return true;
    const waiting = [retry];
    this.#waiting.set(key, waiting);
    propose({ kind: "recordOutcome", topicIds, producerId, result }, { timeoutMs: PROPOSAL_TIMEOUT_MS }, () =>
      timers.defer(() => {
        this.#waiting.delete(key);
        for (const each of waiting) each(errorCodes.NOT_LEADER_OR_FOLLOWER);
      }),
    );
    return true;
  }
}
