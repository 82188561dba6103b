import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { nextTurn, Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import { type MetadataImage, NO_LEADER, topicNamed } from "../../metadata/index.ts";
import type { TopicPartition, TransactionEnd } from "../../partitions/index.ts";
import type { DeletedOutcomes } from "./deleted-outcomes.ts";
import { PARTITIONS_MAX, PeerRequestBatcher, type PeerRequestPorts } from "./peer-request-batcher.ts";
import { type LedPartition, MARKERS, type Markers, type MarkersRequest } from "./peer-transaction-requests.ts";
import type { EndTransaction, MarkerPosition, MarkerWritten } from "./ports.ts";

const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;
/** Number of attempts, about 10 s, after which the delay is logged. A leader election takes only a second or two. */
const ATTEMPTS_BEFORE_WARNING = 24;

export interface MarkerDeliveryOptions {
  readonly self: NodeId;
  /** Identifies this process incarnation. */
  readonly incarnation: string;
  readonly image: () => MetadataImage;
  /** Writes markers to the partitions that this node leads. */
  readonly local: EndTransaction;
  readonly endPosition: (at: TopicPartition) => MarkerPosition | undefined;
  readonly peers: PeerRequestPorts;
  /** Default: no deleted topic is kept. */
  readonly deleted?: Pick<DeletedOutcomes, "record">;
}

/**
 * Sends transaction markers to partition leaders and retries with exponential backoff. Concurrent markers for the same
 * node are batched into one request.
 */
export class MarkerDelivery {
  readonly #options: MarkerDeliveryOptions;
  readonly #batcher: PeerRequestBatcher<Markers, MarkersRequest>;
  /** Partitions for which a delayed marker has already been logged. */
  readonly #warned = new Set<string>();

  constructor(options: MarkerDeliveryOptions) {
    this.#options = options;
    const { incarnation } = options;
    this.#batcher = new PeerRequestBatcher(options, MARKERS, (markers, number) => ({
      incarnation,
      ...number,
      markers,
    }));
  }

  /**
   * Writes a marker to each partition, retrying until all have acknowledged it. Partitions of deleted topics count as
   * acknowledged.
   *
   * @param done Called once, asynchronously: with 0; with INVALID_PRODUCER_EPOCH if some partitions have a later
   * producer epoch and all others have the marker; or with TRANSACTION_COORDINATOR_FENCED if another coordinator has
   * taken over.
   * @returns A function that cancels the delivery; `done` is then not called.
   */
  deliver(
    end: TransactionEnd,
    partitions: readonly TopicPartition[],
    done: (error: number) => void,
    written?: MarkerWritten,
  ): () => void {
    const scope = new Scope(this.#options.peers.timers);
    const delivery = new Delivery({
      end,
      partitions,
      done,
      written,
      scope,
      send: (to, onResult) => this.#send(end, to, onResult),
      waitsLong: (at, error) => this.#warn(end, at, error),
    });
    delivery.start();
    return () => scope.close();
  }

  /** Sends the marker to each partition's leader. Calls the callback once per partition, asynchronously. */
  #send(end: TransactionEnd, to: readonly TopicPartition[], onResult: ResultCallback): void {
    const { self, local, endPosition, peers, deleted } = this.#options;
    const image = this.#options.image();
    const byLeader = new Map<NodeId, Target[]>();
    for (const at of to) {
      if (deleted?.record(at.topic, end, (error) => onResult(at, error))) continue;
      const topic = topicNamed(image, at.topic);
      const partition = topic?.partitions[at.partition];
      if (topic === undefined || partition === undefined) {
        SIMULATION: globalThis.chronikSometimes?.("a transaction ends whose topic is deleted");
        peers.timers.defer(() => onResult(at, errorCodes.NONE));
      } else if (partition.leader === NO_LEADER) {
        peers.timers.defer(() => onResult(at, errorCodes.LEADER_NOT_AVAILABLE));
      } else if (partition.leader === self) {
        const position = endPosition(at);
        local.endTransaction(at, end, (error) => this.#onResult(at, error, position, onResult));
      } else {
        byLeader
          .getOrInsert(partition.leader, [])
          .push({ ...at, topicId: topic.topicId, leaderEpoch: partition.leaderEpoch });
      }
    }
    for (const [leader, led] of byLeader) this.#ask(leader, end, led, onResult);
  }

  #ask(leader: NodeId, end: TransactionEnd, partitions: readonly Target[], onResult: ResultCallback): void {
    for (let from = 0; from < partitions.length; from += PARTITIONS_MAX) {
      const part = partitions.slice(from, from + PARTITIONS_MAX);
      this.#batcher.ask(leader, { end, partitions: part }, (errors, logEndOffsets) => {
        if (errors === null) {
          SIMULATION: globalThis.chronikSometimes?.("the response to a marker request is lost");
        }
        for (const [index, at] of part.entries()) {
          const offset = logEndOffsets[index];
          const position =
            offset === undefined ? undefined : { topicId: at.topicId, leaderEpoch: at.leaderEpoch, offset };
          this.#onResult(at, errors?.[index] ?? errorCodes.NETWORK_EXCEPTION, position, onResult);
        }
      });
    }
  }

  #onResult(at: TopicPartition, error: number, position: MarkerPosition | undefined, onResult: ResultCallback): void {
    if (error === errorCodes.NONE && this.#warned.size > 0) this.#warned.delete(nameOf(at));
    onResult(at, error, position);
  }

  #warn({ producerId }: TransactionEnd, at: TopicPartition, error: number): void {
    const partition = nameOf(at);
    if (this.#warned.has(partition)) return;
    this.#warned.add(partition);
    const reason = errorInfo(error)?.name ?? error;
    this.#options.peers.logger.warn(
      "cannot write a transaction marker, retrying; read_committed consumers are blocked",
      {
        partition,
        producerId,
        reason,
      },
    );
  }
}

type ResultCallback = (at: TopicPartition, error: number, position?: MarkerPosition) => void;
type Target = LedPartition & Pick<MarkerPosition, "topicId">;

interface DeliveryOptions {
  readonly end: TransactionEnd;
  readonly partitions: readonly TopicPartition[];
  readonly done: (error: number) => void;
  readonly written: MarkerWritten | undefined;
  /** Closes when the delivery ends or is canceled. */
  readonly scope: Scope;
  readonly send: (to: readonly TopicPartition[], onResult: ResultCallback) => void;
  readonly waitsLong: (at: TopicPartition, error: number) => void;
}

/** Delivery of one transaction's markers. Each partition is acknowledged, in flight, or waiting for a retry. */
class Delivery {
  readonly #options: DeliveryOptions;
  /** Number of partitions that have not acknowledged the marker. */
  #open: number;
  #waiting: TopicPartition[] = [];
  #attempts = 0;
  #result: number = errorCodes.NONE;
  readonly #nextAttempt: TaskSlot;

  constructor(options: DeliveryOptions) {
    this.#options = options;
    this.#open = options.partitions.length;
    this.#nextAttempt = new TaskSlot(options.scope);
  }

  start(): void {
    const { partitions, scope } = this.#options;
    if (this.#open > 0) return this.#send(partitions);
    scope.run(nextTurn(), () => this.#end(errorCodes.NONE));
  }

  #send(to: readonly TopicPartition[]): void {
    this.#options.send(to, (at, error, position) => this.#onResult(at, error, position));
  }

  #onResult(at: TopicPartition, error: number, position: MarkerPosition | undefined): void {
    if (this.#options.scope.isClosed) return;
    if (error === errorCodes.TRANSACTION_COORDINATOR_FENCED) return this.#end(error);
    // A partition with a later producer epoch never accepts this marker. The other partitions still need it.
    if (error === errorCodes.INVALID_PRODUCER_EPOCH) this.#result = error;
    else if (error !== errorCodes.NONE) return this.#retry(at, error);
    else if (position !== undefined) this.#options.written?.(at, position);
    if (--this.#open === 0) this.#end(this.#result);
  }

  #retry(at: TopicPartition, error: number): void {
    if (this.#attempts >= ATTEMPTS_BEFORE_WARNING) this.#options.waitsLong(at, error);
    this.#waiting.push(at);
    this.#nextAttempt.startIfIdle(sleep(this.#delayMs()), () => {
      this.#attempts++;
      this.#send(this.#waiting.splice(0));
    });
  }

  #delayMs(): number {
    return Math.min(RETRY_MS_MIN * 2 ** Math.min(this.#attempts, 10), RETRY_MS_MAX);
  }

  #end(error: number): void {
    const { scope, done } = this.#options;
    if (scope.isClosed) return;
    scope.close();
    done(error);
  }
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
