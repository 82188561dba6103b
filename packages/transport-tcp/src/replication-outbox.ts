import type { ReplicationMessage } from "@chronik/wal";
import { frameToQueue } from "./gather.ts";
import type { Context } from "./options.ts";
import type { OutgoingConnection } from "./outgoing-connection.ts";
import { encodeReplicationMessage } from "./replication-codec.ts";

/**
 * The queue of replication messages to one peer. Nothing is dropped from the middle of the stream: if the connection is
 * down or the queue is full, `send` returns false and the sender is notified when it can continue. The queue is
 * discarded when the connection closes, because the next connection restarts the stream.
 */
export class ReplicationOutbox {
  messagesDropped = 0;
  readonly connection: OutgoingConnection;
  readonly #context: Context;
  readonly #onWritable: () => void;
  /** A message was rejected, and `onWritable` has not been called since. */
  #owesWritable = false;

  constructor(context: Context, connection: OutgoingConnection, onWritable: () => void) {
    this.#context = context;
    this.connection = connection;
    this.#onWritable = onWritable;
  }

  send(message: ReplicationMessage, onSent?: () => void): boolean {
    const { connection } = this;
    if (connection.state !== "up" || this.#isAbove(1)) {
      this.#owesWritable = true;
      return false;
    }
    const frame = encodeReplicationMessage(message);
    if (!frame.representable || frame.byteCount > this.#context.limits.frameBytesMax) {
      // Drop it. Rejecting a message that can never fit would stall the stream of every partition.
      this.messagesDropped += 1;
      connection.reportTooLarge(`${message.kind} of ${message.topicId}-${message.partition}, ${frame.byteCount} bytes`);
      return true;
    }
    connection.queue.push(frameToQueue(frame, this.#context.zeroCopy, onSent));
    connection.flushSoon();
    return true;
  }

  /** To be called when the connection is up, and whenever something was written. */
  progressed(): void {
    if (!this.#owesWritable || this.connection.state !== "up" || this.#isAbove(0.5)) return;
    this.#owesWritable = false;
    this.#onWritable();
  }

  #isAbove(share: number): boolean {
    const { replicationQueueBytesMax, replicationQueueMessagesMax } = this.#context.limits;
    return (
      this.connection.pendingByteCount >= replicationQueueBytesMax * share ||
      this.connection.queue.frameCount >= replicationQueueMessagesMax * share
    );
  }
}
