import { isInternalTopic, type MetadataImage, TRANSACTIONS_TOPIC, topicNamed } from "../../metadata/index.ts";
import type { Clock, Logger } from "../../ports.ts";

/** Rate limit for the warning, because some rejected clients retry immediately. */
const WARNING_INTERVAL_MS = 60_000;

const FOREIGN_TOPIC =
  `transactions require the internal topic ${TRANSACTIONS_TOPIC}, but a client has created a topic with that ` +
  "name; copy any data that you need and delete it";

/** Reports why the cluster does not support transactions yet, to clients and in the log. */
export class TransactionsOffered {
  readonly #image: () => MetadataImage;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #logger: Logger;
  #warnedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: { image: () => MetadataImage; clock: Pick<Clock, "monotonicMs">; logger: Logger }) {
    this.#image = options.image;
    this.#clock = options.clock;
    this.#logger = options.logger;
  }

  /** Returns null if transactions are available. Call it for each client that requests them. */
  whyNot(transactionalId: string): string | null {
    const reason = whyNot(this.#image());
    const nowMs = this.#clock.monotonicMs();
    if (reason !== null && nowMs - this.#warnedAtMs >= WARNING_INTERVAL_MS) {
      this.#warnedAtMs = nowMs;
      this.#logger.warn("a transactional producer was rejected", { transactionalId, reason });
    }
    return reason;
  }
}

function whyNot(image: MetadataImage): string | null {
  const topic = topicNamed(image, TRANSACTIONS_TOPIC);
  return topic === undefined || isInternalTopic(topic) ? null : FOREIGN_TOPIC;
}
