import type { NodeId } from "@chronik/raft-core";
import type { LedPartition } from "../../coordinator/index.ts";
import {
  isInternalTopic,
  type MetadataImage,
  NO_LEADER,
  TRANSACTIONS_TOPIC,
  topicNamed,
} from "../../metadata/index.ts";
import type { TransactionOutcome } from "../../partitions/index.ts";
import { PeerRequestBatcher, type PeerRequestPorts } from "./peer-request-batcher.ts";
import { OUTCOME_CODES, OUTCOMES, type OutcomeRequest } from "./peer-transaction-requests.ts";
import type { OutcomeQuery, OutcomeResponse, TransactionOutcomes } from "./ports.ts";

export interface OutcomeLookupOptions {
  readonly self: NodeId;
  readonly image: () => MetadataImage;
  readonly local: TransactionOutcomes;
  readonly peers: PeerRequestPorts;
}

/** Finds out how a transaction ended. A log does not name transactional ids, so every coordinator is asked. */
export class OutcomeLookup {
  readonly #options: OutcomeLookupOptions;
  readonly #requests: PeerRequestBatcher<OutcomeRequest>;

  constructor(options: OutcomeLookupOptions) {
    this.#options = options;
    this.#requests = new PeerRequestBatcher(options, OUTCOMES, (requests) => requests);
  }

  /** Calls `done` once, possibly before returning. Null means that the producer's coordinator may be unavailable. */
  find(query: OutcomeQuery, done: (outcome: TransactionOutcome | null) => void): void {
    const image = this.#options.image();
    const topic = topicNamed(image, TRANSACTIONS_TOPIC);
    if (topic === undefined || !isInternalTopic(topic)) {
      return done("unknown");
    }
    const byLeader = new Map<NodeId, LedPartition[]>();
    for (const { leader, partition, leaderEpoch } of topic.partitions) {
      byLeader.getOrInsert(leader, []).push({ partition, leaderEpoch });
    }
    const responses: OutcomeResponse[] = [];
    for (const [leader, partitions] of byLeader) {
      this.#ask(leader, { query, partitions }, (received) => {
        responses.push(...received);
        if (responses.length === topic.partitions.length) done(combine(responses));
      });
    }
  }

  #ask(leader: NodeId, request: OutcomeRequest, done: (responses: readonly OutcomeResponse[]) => void): void {
    const { self, local } = this.#options;
    const { query, partitions } = request;
    if (leader === NO_LEADER) return done(partitions.map(() => "unavailable"));
    if (leader === self) return done(partitions.map((at) => local.outcomeOf(at, query)));
    this.#requests.ask(leader, request, (codes) => {
      done(partitions.map((_, index) => OUTCOME_CODES[codes?.[index] ?? -1] ?? "unavailable"));
    });
  }
}

function combine(responses: readonly OutcomeResponse[]): TransactionOutcome | null {
  const found = responses.find((response) => response !== "notFound" && response !== "unavailable");
  return found ?? (responses.includes("unavailable") ? null : "unknown");
}
