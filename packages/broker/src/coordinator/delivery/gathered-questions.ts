import { ProtocolError } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import type { Address, Logger, PeerNetwork, Timers } from "../../ports.ts";
import {
  decodeTransactionResponse,
  encodeTransactionQuestion,
  type TransactionQuestion,
  type TransactionResponse,
} from "./transaction-questions.ts";

/** So many partitions, with the longest names that topics can have, are well below the largest question. */
export const PARTITIONS_MAX = 2000;
/** While so many questions to a node are open, what comes next is gathered until one is answered. */
const OPEN_MAX = 4;
/** But no longer than this: one that waits for a slow replica holds up nobody else. */
const HELD_MS = 10;
/** The other node answers within a second, whatever it could do until then. The network notices sooner that it is gone. */
const ANSWER_TIMEOUT_MS = 5000;

export interface PeerQuestions {
  readonly timers: Timers;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly logger: Logger;
  /** Undefined where it is not known, or the node is of a version that does not know these questions. */
  readonly addressOf: (node: NodeId) => Address | undefined;
}

/** Names a question among those of this process; `firstOpen` is the lowest number that nobody has given up, and that is not answered. */
export interface QuestionNumber {
  readonly number: number;
  readonly firstOpen: number;
}

type Done = (errors: readonly number[] | null, logEndOffsets: readonly number[]) => void;

interface Item<Asked> {
  readonly asked: Asked;
  readonly done: Done;
}

interface Recipient<Asked> {
  readonly waiting: Item<Asked>[];
  open: number;
  /** Set while what waits is held back for an answer. */
  held: TimerHandle | null;
}

/** Asks what is to be asked of one node at the same time with one question. */
export class GatheredQuestions<Asked extends { readonly partitions: readonly unknown[] }> {
  readonly #peers: PeerQuestions;
  readonly #question: (asked: readonly Asked[], number: QuestionNumber) => TransactionQuestion;
  readonly #recipients = new Map<NodeId, Recipient<Asked>>();
  /** The numbers of open questions, ascending. */
  readonly #open = new Set<number>();
  #number = 0;

  constructor(
    peers: PeerQuestions,
    question: (asked: readonly Asked[], number: QuestionNumber) => TransactionQuestion,
  ) {
    this.#peers = peers;
    this.#question = question;
  }

  /**
   * `done` is called once, never from inside this call, with an error for each partition, or with null where no answer came: it may have been done
   * then, or not.
   *
   * @param asked For {@link PARTITIONS_MAX} partitions at most.
   */
  ask(node: NodeId, asked: Asked, done: Done): void {
    const recipient: Recipient<Asked> = this.#recipients.get(node) ?? { waiting: [], open: 0, held: null };
    this.#recipients.set(node, recipient);
    recipient.waiting.push({ asked, done });
    if (recipient.waiting.length === 1) this.#peers.timers.defer(() => this.#turnEnds(node, recipient));
  }

  #turnEnds(node: NodeId, recipient: Recipient<Asked>): void {
    if (recipient.open < OPEN_MAX) this.#send(node, recipient);
    else recipient.held ??= this.#peers.timers.set(HELD_MS, () => this.#send(node, recipient));
  }

  #send(node: NodeId, recipient: Recipient<Asked>): void {
    recipient.held?.cancel();
    recipient.held = null;
    while (recipient.waiting.length > 0) {
      this.#ask(
        node,
        recipient,
        takeForOneQuestion(recipient.waiting, ({ asked }) => asked),
      );
    }
  }

  #ask(node: NodeId, recipient: Recipient<Asked>, items: readonly Item<Asked>[]): void {
    const { addressOf, network, timers } = this.#peers;
    const number = ++this.#number;
    this.#open.add(number);
    recipient.open++;
    const answered = (response: TransactionResponse | null) => {
      this.#open.delete(number);
      recipient.open--;
      if (recipient.held !== null) this.#send(node, recipient);
      tell(items, response);
    };
    const address = addressOf(node);
    if (address === undefined) return timers.defer(() => answered(null));
    const firstOpen = this.#open.values().next().value!;
    const asked = items.map((item) => item.asked);
    const bytes = encodeTransactionQuestion(this.#question(asked, { number, firstOpen }));
    const options = { moreFollow: true, timeoutMs: ANSWER_TIMEOUT_MS };
    network.ask(address, bytes, (result) => answered(this.#read(node, items, result)), options);
  }

  #read(node: NodeId, items: readonly Item<Asked>[], result: Uint8Array | Error): TransactionResponse | null {
    if (result instanceof Error) {
      this.#peers.logger.debug("no answer to a question about transactions", { node, reason: result.message });
      return null;
    }
    try {
      const response = decodeTransactionResponse(result);
      const { errors } = response;
      const expected = items.reduce((sum, { asked }) => sum + asked.partitions.length, 0);
      if (errors.length === expected) return response;
      throw new ProtocolError("INVALID_LENGTH", `${errors.length} errors for ${expected} partitions`);
    } catch (error) {
      const reason = (error as Error).message;
      this.#peers.logger.warn("invalid answer to a question about transactions", { node, reason });
      return null;
    }
  }
}

/** Takes away the first of those that wait: as many as have {@link PARTITIONS_MAX} partitions together, and at least one. */
export function takeForOneQuestion<Waiting>(
  waiting: Waiting[],
  askedBy: (each: Waiting) => { readonly partitions: readonly unknown[] },
): readonly Waiting[] {
  let partitions = 0;
  const more = waiting.findIndex((each, at) => {
    partitions += askedBy(each).partitions.length;
    return at > 0 && partitions > PARTITIONS_MAX;
  });
  return waiting.splice(0, more < 0 ? waiting.length : more);
}

/** Gives each item the errors of its partitions. */
function tell<Asked extends { readonly partitions: readonly unknown[] }>(
  items: readonly Item<Asked>[],
  response: TransactionResponse | null,
): void {
  let at = 0;
  for (const { asked, done } of items) {
    const from = at;
    at += asked.partitions.length;
    done(response?.errors.slice(from, at) ?? null, response?.logEndOffsets.slice(from, at) ?? []);
  }
}
