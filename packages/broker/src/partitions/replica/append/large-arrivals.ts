import type { NodeId } from "@chronik/raft-core";
import type { Buffers, PartitionKey, PartitionLog, ReplicationMessage } from "@chronik/wal";
import { OrderedWork } from "./ordered-work.ts";

/**
 * Delivers replication messages in order per node. A large batch is first verified and written incrementally, over
 * several event loop turns, and that node's later messages wait for it.
 */
export class LargeArrivals {
  readonly #work = new OrderedWork<NodeId>();
  readonly #logOf: (key: PartitionKey) => PartitionLog | undefined;
  readonly #receive: (node: NodeId, message: ReplicationMessage) => void;
  readonly #buffers: Buffers | undefined;

  constructor(
    logOf: (key: PartitionKey) => PartitionLog | undefined,
    receive: (node: NodeId, message: ReplicationMessage) => void,
    buffers?: Buffers,
  ) {
    this.#buffers = buffers;
    this.#logOf = logOf;
    this.#receive = receive;
  }

  receive(node: NodeId, message: ReplicationMessage): void {
    const isLarge = this.#isLarge(message);
    if (!isLarge && !this.#work.isBusy(node)) return this.#receive(node, message);
    const borrower = this.#buffers?.owner();
    if (message.kind === "batches") borrower?.borrow(message.payload);
    this.#work.add(node, (done) => {
      const end = () => {
        this.#receive(node, message);
        borrower?.release();
        done();
      };
      if (isLarge) this.#prepare(message, end);
      else end();
    });
  }

  /** Drops queued messages on shutdown. */
  stop(): void {
    this.#work.clear();
  }

  #isLarge(message: ReplicationMessage): boolean {
    return message.kind === "batches" && this.#logOf(message)?.ahead?.isWorthwhile(message.payload.byteLength) === true;
  }

  /** Best effort: the log itself verifies anything that was not verified here. */
  #prepare(message: ReplicationMessage, done: () => void): void {
    const log = this.#logOf(message);
    if (message.kind !== "batches" || log?.ahead === undefined || log.logEndOffset !== message.baseOffset)
      return done();
    const { ahead } = log;
    SIMULATION: globalThis.chronikSometimes?.("a follower appends a large batch over several turns");
    ahead.verify(message.payload, (isIntact) => {
      if (isIntact) ahead.write(message.payload, done);
      else done();
    });
  }
}
