import { errorCodes, initProducerId } from "@chronik/kafka-protocol";
import type { ClusterClient } from "./cluster-client.ts";

/** The id and epoch of an idempotent producer. Compared by reference. */
export interface ProducerIdentity {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * How the epoch is bumped: by the producer itself, as in Kafka's producer (`local`), or by InitProducerId (`broker`,
 * KIP-360).
 */
export type EpochBump = "local" | "broker";

const EPOCH_MAX = 32_767;

/** Holds the producer's current identity, and obtains a new one on first use and after it is abandoned. */
export class ProducerIdentities {
  readonly #cluster: ClusterClient;
  readonly #bump: EpochBump;
  readonly #onIdentity: () => void;
  #current: ProducerIdentity | null = null;
  #last: ProducerIdentity | null = null;
  #requesting = false;

  constructor(options: { cluster: ClusterClient; bump: EpochBump; onIdentity: () => void }) {
    this.#cluster = options.cluster;
    this.#bump = options.bump;
    this.#onIdentity = options.onIdentity;
  }

  /** Returns null while the identity is being fetched. `onIdentity` is called when it arrives. */
  current(): ProducerIdentity | null {
    if (this.#current === null) this.#requestIdentity();
    return this.#current;
  }

  /** Abandons the identity if it is still the current one. */
  giveUp(identity: ProducerIdentity): void {
    if (identity !== this.#current) return;
    this.#last = identity;
    const { producerId, producerEpoch } = identity;
    const bumpsLocally = this.#bump === "local" && producerEpoch < EPOCH_MAX;
    this.#current = bumpsLocally ? { producerId, producerEpoch: producerEpoch + 1 } : null;
  }

  #requestIdentity(): void {
    if (this.#requesting) return;
    this.#requesting = true;
    const { producerId, producerEpoch } = this.#last ?? { producerId: -1, producerEpoch: -1 };
    this.#cluster.sendAny({
      api: initProducerId,
      body: (version) => ({
        transactionalId: null,
        transactionTimeoutMs: 60_000,
        ...(version >= 3 && { producerId, producerEpoch }),
      }),
      done: (response) => {
        this.#requesting = false;
        if (response.body?.errorCode === errorCodes.NONE) {
          this.#cluster.receivedProducerId(response.body.producerId, null);
          this.#current = { producerId: response.body.producerId, producerEpoch: response.body.producerEpoch };
          this.#onIdentity();
        } else {
          this.#cluster.retryLater(() => this.#requestIdentity());
        }
      },
    });
  }
}
