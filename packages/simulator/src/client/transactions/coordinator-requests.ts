import {
  type AnyApi,
  addOffsetsToTxn,
  addPartitionsToTxn,
  endTxn,
  errorCodes,
  initProducerId,
  txnOffsetCommit,
} from "@chronik/kafka-protocol";
import type { TransactionValue } from "../../history/operation.ts";
import type { Request } from "../broker-connection.ts";
import type { ClusterClient } from "../cluster-client.ts";
import { CoordinatorLink } from "../coordinator-link.ts";
import type { ProducerIdentity } from "../producer-identity.ts";
import { type Steps, step } from "../steps.ts";
import { additionVerdict, coordinatorVerdict, type Verdict } from "./verdicts.ts";

/** What came of a request in the end. */
export interface Told {
  readonly verdict: Exclude<Verdict, "retry">;
  readonly error: number;
  /** How often it was sent, as far as that is known: after a lost answer the first one may have taken effect. */
  readonly attempts: number;
  /** Where the answer names one. */
  readonly identity: ProducerIdentity | null;
}

/** An answer as all requests have it in common. */
interface Answered {
  readonly error: number;
  readonly verdict: Verdict;
  readonly identity?: ProducerIdentity;
}

/**
 * What a transactional producer asks coordinators: one thing at a time, and again until the answer is definite. A lost answer makes it look for the coordinator anew.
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

  /** `expected`: who the producer has been until now, where it only wants a new epoch (KIP-360). */
  initProducerId(timeoutMs: number, expected: ProducerIdentity | null): Steps<Told> {
    return this.#ask(this.#transactions, initProducerId, {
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

  addPartitions(identity: ProducerIdentity, topic: string, partitions: readonly number[]): Steps<Told> {
    return this.#ask(this.#transactions, addPartitionsToTxn, {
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

  addOffsets(identity: ProducerIdentity, groupId: string): Steps<Told> {
    return this.#ask(this.#transactions, addOffsetsToTxn, {
      body: () => ({ transactionalId: this.#transactionalId, ...identity, groupId }),
      read: ({ errorCode }) => simple(errorCode),
    });
  }

  /** What the transaction commits for its group, under its own name. */
  commitOffsets(identity: ProducerIdentity, { name, offsets }: TransactionValue): Steps<Told> {
    const { group, topic, partition, offset } = offsets!;
    const committed = { partitionIndex: partition, committedOffset: offset, committedMetadata: name };
    return this.#ask(this.#linkTo(group), txnOffsetCommit, {
      body: () => ({
        transactionalId: this.#transactionalId,
        groupId: group,
        ...identity,
        topics: [{ name: topic, topicId: this.#cluster.metadata.topicId(topic), partitions: [committed] }],
      }),
      read: ({ topics }) => simple(topics[0]?.partitions[0]?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR),
    });
  }

  end(identity: ProducerIdentity, commits: boolean): Steps<Told> {
    return this.#ask(this.#transactions, endTxn, {
      body: () => ({ transactionalId: this.#transactionalId, ...identity, committed: commits }),
      read: ({ errorCode, producerId, producerEpoch }) => {
        return { ...simple(errorCode), ...(producerId >= 0 && { identity: { producerId, producerEpoch } }) };
      },
    });
  }

  #linkTo(group: string): CoordinatorLink {
    const link = this.#groups.get(group) ?? new CoordinatorLink(this.#cluster, group);
    this.#groups.set(group, link);
    return link;
  }

  *#ask<Api extends AnyApi>(
    link: CoordinatorLink,
    api: Api,
    how: Pick<Request<Api>, "body"> & { read: (body: ResponseBody<Api>) => Answered },
  ): Steps<Told> {
    for (let attempts = 0; ; ) {
      const answer = yield* step<AnswerOf<Api>>((done) => link.ask({ api, body: how.body, done }));
      if (answer.kind !== "failed" || answer.sent) attempts++;
      if (answer.kind === "answered") {
        const { error, verdict, identity = null } = how.read(answer.body);
        link.noteError(error);
        if (verdict !== "retry") return { verdict, error, attempts, identity };
      }
      yield* step<void>((done) => this.#cluster.life.after(this.#cluster.retryBackoffMs, done));
    }
  }
}

type AnswerOf<Api extends AnyApi> = Parameters<Request<Api>["done"]>[0];
type ResponseBody<Api extends AnyApi> = Extract<AnswerOf<Api>, { kind: "answered" }>["body"];

function simple(error: number): Answered {
  return { error, verdict: coordinatorVerdict(error) };
}
