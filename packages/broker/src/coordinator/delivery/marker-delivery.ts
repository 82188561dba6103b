import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { type MetadataImage, NO_LEADER, topicNamed } from "../../metadata/image.ts";
import type { TransactionEnd } from "../../partition/transaction-end.ts";
import { GatheredQuestions, PARTITIONS_MAX, type PeerQuestions } from "./gathered-questions.ts";
import type { EndTransaction, MarkerPosition, MarkerWritten, TopicPartition } from "./ports.ts";
import type { LedPartition, Markers } from "./transaction-questions.ts";

const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 500;
/** A new leader is found within a second or two. After so many attempts, about 10 s, an operator has to know. */
const ATTEMPTS_TO_TELL = 24;

export interface MarkerDeliveryOptions {
  readonly self: NodeId;
  /** Names this process life. */
  readonly incarnation: string;
  readonly image: () => MetadataImage;
  /** For the partitions that this node leads. */
  readonly local: EndTransaction;
  readonly endPosition: (at: TopicPartition) => MarkerPosition | undefined;
  readonly peers: PeerQuestions;
}

/** Has the markers of transactions written by whoever leads their partitions. What ends at the same time goes to a node in one message. */
export class MarkerDelivery {
  readonly #options: MarkerDeliveryOptions;
  readonly #questions: GatheredQuestions<Markers>;
  /** Partitions that markers have been waiting for, and of which the log says so. */
  readonly #told = new Set<string>();

  constructor(options: MarkerDeliveryOptions) {
    this.#options = options;
    const { incarnation } = options;
    this.#questions = new GatheredQuestions(options.peers, (markers, number) => {
      return { kind: "markers", incarnation, ...number, markers };
    });
  }

  /**
   * Has the end of a transaction written into each partition, again and again until each has answered; partitions of deleted topics count as answered.
   *
   * @param done Called once, never from inside this call: with 0; with INVALID_PRODUCER_EPOCH if some partitions have a
   * later producer epoch and all others have the marker; or with TRANSACTION_COORDINATOR_FENCED if another coordinator
   * has taken over.
   * @returns Gives up: `done` is not called any more.
   */
  deliver(
    end: TransactionEnd,
    partitions: readonly TopicPartition[],
    done: (error: number) => void,
    written?: MarkerWritten,
  ): () => void {
    const delivery = new Delivery({
      ...{ end, partitions, done, written, timers: this.#options.peers.timers },
      send: (to, answered) => this.#send(end, to, answered),
      waitsLong: (at, error) => this.#tell(end, at, error),
    });
    delivery.start();
    return () => delivery.stop();
  }

  /** Asks each partition's leader. `answered` is called once for each partition, never from inside this call. */
  #send(end: TransactionEnd, to: readonly TopicPartition[], answered: Answered): void {
    const { self, local, endPosition, peers } = this.#options;
    const image = this.#options.image();
    const byLeader = new Map<NodeId, Target[]>();
    for (const at of to) {
      const topic = topicNamed(image, at.topic);
      const partition = topic?.partitions[at.partition];
      if (topic === undefined || partition === undefined) {
        SIMULATION: globalThis.chronikSometimes?.("a transaction ends whose topic is deleted");
        peers.timers.defer(() => answered(at, errorCodes.NONE));
      } else if (partition.leader === NO_LEADER) {
        peers.timers.defer(() => answered(at, errorCodes.LEADER_NOT_AVAILABLE));
      } else if (partition.leader === self) {
        const position = endPosition(at);
        local.endTransaction(at, end, (error) => this.#answered(at, error, position, answered));
      } else {
        const led = byLeader.get(partition.leader) ?? [];
        byLeader.set(partition.leader, led);
        led.push({ ...at, topicId: topic.topicId, leaderEpoch: partition.leaderEpoch });
      }
    }
    for (const [leader, led] of byLeader) this.#ask(leader, end, led, answered);
  }

  #ask(leader: NodeId, end: TransactionEnd, partitions: readonly Target[], answered: Answered): void {
    for (let from = 0; from < partitions.length; from += PARTITIONS_MAX) {
      const part = partitions.slice(from, from + PARTITIONS_MAX);
      this.#questions.ask(leader, { end, partitions: part }, (errors, logEndOffsets) => {
        if (errors === null) {
          SIMULATION: globalThis.chronikSometimes?.("the answer to a transaction's markers is lost");
        }
        for (const [index, at] of part.entries()) {
          const offset = logEndOffsets[index];
          const position =
            offset === undefined ? undefined : { topicId: at.topicId, leaderEpoch: at.leaderEpoch, offset };
          this.#answered(at, errors?.[index] ?? errorCodes.NETWORK_EXCEPTION, position, answered);
        }
      });
    }
  }

  #answered(at: TopicPartition, error: number, position: MarkerPosition | undefined, answered: Answered): void {
    if (error === errorCodes.NONE && this.#told.size > 0) this.#told.delete(nameOf(at));
    answered(at, error, position);
  }

  #tell({ producerId }: TransactionEnd, at: TopicPartition, error: number): void {
    const partition = nameOf(at);
    if (this.#told.has(partition)) return;
    this.#told.add(partition);
    const reason = errorInfo(error)?.name ?? error;
    this.#options.peers.logger.warn(
      "the end of a transaction cannot be written; its consumers wait, and this node tries again",
      {
        ...{ partition, producerId, reason },
      },
    );
  }
}

type Answered = (at: TopicPartition, error: number, position?: MarkerPosition) => void;
type Target = LedPartition & Pick<MarkerPosition, "topicId">;

interface DeliveryOptions {
  readonly end: TransactionEnd;
  readonly partitions: readonly TopicPartition[];
  readonly done: (error: number) => void;
  readonly written: MarkerWritten | undefined;
  readonly timers: PeerQuestions["timers"];
  readonly send: (to: readonly TopicPartition[], answered: Answered) => void;
  readonly waitsLong: (at: TopicPartition, error: number) => void;
}

/** The end of one transaction. Each of its partitions has answered, is being asked, or waits to be asked again. */
class Delivery {
  readonly #options: DeliveryOptions;
  /** How many have not answered. */
  #open: number;
  #waiting: TopicPartition[] = [];
  #attempts = 0;
  #result: number = errorCodes.NONE;
  #timer: TimerHandle | null = null;
  #isOver = false;

  constructor(options: DeliveryOptions) {
    this.#options = options;
    this.#open = options.partitions.length;
  }

  start(): void {
    const { partitions, timers } = this.#options;
    if (this.#open > 0) return this.#send(partitions);
    timers.defer(() => this.#end(errorCodes.NONE));
  }

  stop(): void {
    this.#isOver = true;
    this.#timer?.cancel();
  }

  #send(to: readonly TopicPartition[]): void {
    this.#options.send(to, (at, error, position) => this.#answered(at, error, position));
  }

  #answered(at: TopicPartition, error: number, position: MarkerPosition | undefined): void {
    if (this.#isOver) return;
    if (error === errorCodes.TRANSACTION_COORDINATOR_FENCED) return this.#end(error);
    // A partition with a later producer epoch never accepts this marker. The other partitions still need it.
    if (error === errorCodes.INVALID_PRODUCER_EPOCH) this.#result = error;
    else if (error !== errorCodes.NONE) return this.#askAgain(at, error);
    else if (position !== undefined) this.#options.written?.(at, position);
    if (--this.#open === 0) this.#end(this.#result);
  }

  #askAgain(at: TopicPartition, error: number): void {
    if (this.#attempts >= ATTEMPTS_TO_TELL) this.#options.waitsLong(at, error);
    this.#waiting.push(at);
    this.#timer ??= this.#options.timers.set(this.#delayMs(), () => {
      this.#timer = null;
      this.#attempts++;
      this.#send(this.#waiting.splice(0));
    });
  }

  #delayMs(): number {
    return Math.min(RETRY_MS_MIN * 2 ** Math.min(this.#attempts, 10), RETRY_MS_MAX);
  }

  #end(error: number): void {
    if (this.#isOver) return;
    this.stop();
    this.#options.done(error);
  }
}

function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}
