import type { ResponseOf } from "@chronik/kafka-protocol";
import {
  type AnyApi,
  addOffsetsToTxn,
  addPartitionsToTxn,
  endTxn,
  errorCodes,
  initProducerId,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";
import type { TransactionValue } from "../../history/operation.ts";
import type { Request } from "../broker-connection.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { CoordinatorLink } from "../coordinator-link.ts";
import type { ProducerIdentity } from "../producer-identity.ts";
import { additionVerdict, coordinatorVerdict, type Verdict } from "./verdicts.ts";

/** The final result of a request, after retries. */
export interface CoordinatorResult {
  readonly verdict: Exclude<Verdict, "retry">;
  readonly error: number;
  /** Number of attempts that were sent. After a lost response, an earlier attempt may have taken effect. */
  readonly attempts: number;
  /** The identity in the response, if any. */
  readonly identity: ProducerIdentity | null;
}

/** The fields common to all coordinator responses. */
interface CoordinatorResponse {
  readonly error: number;
  readonly verdict: Verdict;
  readonly identity?: ProducerIdentity;
}

/**
 * A transactional producer's coordinator requests. They are sent one at a time and retried until the result is
 * definite. A lost response triggers coordinator rediscovery.
 */
export class CoordinatorRequests {
  readonly #cluster: ClusterClient;
  readonly #transactionalId: string;
  readonly #transactions: CoordinatorLink;
  readonly #groups = new Map<string, CoordinatorLink>();

  constructor(cluster: ClusterClient, transactionalId: string) {
    this.#cluster = cluster;
    this.#transactionalId = transactionalId;
    this.#transactions = new CoordinatorLink(cluster, transactionalId, "transaction");
  }

  /** `expected` is the producer's current identity if it only needs an epoch bump (KIP-360). */
  initProducerId(timeoutMs: number, expected: ProducerIdentity | null): Task<CoordinatorResult> {
    return this.#request(this.#transactions, initProducerId, {
      body: (version) => ({
        transactionalId: this.#transactionalId,
        transactionTimeoutMs: timeoutMs,
        ...(version >= 3 && expected !== null && expected),
      }),
      read: ({ errorCode, producerId, producerEpoch }) => {
        if (errorCode === errorCodes.NONE) this.#cluster.receivedProducerId(producerId, this.#transactionalId);
        return { ...simple(errorCode), identity: { producerId, producerEpoch } };
      },
    });
  }

  addPartitions(identity: ProducerIdentity, topic: string, partitions: readonly number[]): Task<CoordinatorResult> {
    return this.#request(this.#transactions, addPartitionsToTxn, {
      body: () => ({
        v3AndBelowTransactionalId: this.#transactionalId,
        v3AndBelowProducerId: identity.producerId,
        v3AndBelowProducerEpoch: identity.producerEpoch,
        v3AndBelowTopics: [{ name: topic, partitions: [...partitions] }],
      }),
      read: ({ resultsByTopicV3AndBelow }) => {
        const results = resultsByTopicV3AndBelow[0]?.resultsByPartition ?? [];
        const errors = results.map(({ partitionErrorCode }) => partitionErrorCode);
        const error = errors.find((code) => code !== errorCodes.NONE) ?? errorCodes.NONE;
        return { error, verdict: additionVerdict(errors) };
      },
    });
  }

  addOffsets(identity: ProducerIdentity, groupId: string): Task<CoordinatorResult> {
    return this.#request(this.#transactions, addOffsetsToTxn, {
      body: () => ({ transactionalId: this.#transactionalId, ...identity, groupId }),
      read: ({ errorCode }) => simple(errorCode),
    });
  }

  /** Commits the transaction's group offset, with the transaction name as metadata. */
  commitOffsets(identity: ProducerIdentity, { name, offsets }: TransactionValue): Task<CoordinatorResult> {
    const { group, topic, partition, offset } = offsets!;
    const committed = { partitionIndex: partition, committedOffset: offset, committedMetadata: name };
    return this.#request(this.#linkTo(group), txnOffsetCommit, {
      body: () => ({
        transactionalId: this.#transactionalId,
        groupId: group,
        ...identity,
        topics: [{ name: topic, topicId: this.#cluster.metadata.topicId(topic), partitions: [committed] }],
      }),
      read: ({ topics }) => simple(topics[0]?.partitions[0]?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR),
    });
  }

  end(identity: ProducerIdentity, commits: boolean): Task<CoordinatorResult> {
    return this.#request(this.#transactions, endTxn, {
      body: () => ({ transactionalId: this.#transactionalId, ...identity, committed: commits }),
      read: ({ errorCode, producerId, producerEpoch }) => {
        return { ...simple(errorCode), ...(producerId >= 0 && { identity: { producerId, producerEpoch } }) };
      },
    });
  }

  #linkTo(group: string): CoordinatorLink {
    return this.#groups.getOrInsertComputed(group, () => new CoordinatorLink(this.#cluster, group));
  }

  *#request<Api extends AnyApi>(
    link: CoordinatorLink,
    api: Api,
    how: Pick<Request<Api>, "body"> & { read: (body: ResponseOf<Api>) => CoordinatorResponse },
  ): Task<CoordinatorResult> {
    for (let attempts = 0; ;) {
      const response = yield* this.#cluster.call<Api>(link, api, how.body);
      if (response.sent) attempts++;
      if (response.kind === "responded") {
        const { error, verdict, identity = null } = how.read(response.body);
        link.noteError(error);
        if (verdict !== "retry") return { verdict, error, attempts, identity };
      }
      yield* this.#cluster.sleep();
    }
  }
}

function simple(error: number): CoordinatorResponse {
  return { error, verdict: coordinatorVerdict(error) };
}
