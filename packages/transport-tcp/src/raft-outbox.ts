import type { Message } from "@chronik/raft-core";
import { frameToQueue } from "./gather.ts";
import type { Context } from "./options.ts";
import type { OutgoingConnection } from "./outgoing-connection.ts";
import { encodeRaftMessage } from "./raft-codec.ts";

/**
 * The queue of Raft messages to one peer. While the peer is down or slow, the oldest are dropped: Raft tolerates loss,
 * and the newest messages are the most useful.
 */
export class RaftOutbox {
  messagesDropped = 0;
  readonly connection: OutgoingConnection;
  readonly #context: Context;

  constructor(context: Context, connection: OutgoingConnection) {
    this.#context = context;
    this.connection = connection;
  }

  /** Never throws, never blocks, never sends from inside the call. */
  send(message: Message, onSent?: () => void): void {
    const { limits, clusterInstanceId, zeroCopy } = this.#context;
    const { queue } = this.connection;
    const frame = encodeRaftMessage(message, clusterInstanceId);
    if (!frame.representable || frame.byteCount > limits.frameBytesMax) {
      this.messagesDropped += 1;
      this.connection.reportTooLarge(`${message.kind} of ${frame.byteCount} bytes`);
      return;
    }
    queue.push(frameToQueue(frame, zeroCopy, onSent));
    while (
      queue.frameCount > limits.raftQueueMessagesMax ||
      (queue.byteCount > limits.raftQueueBytesMax && queue.frameCount > 1)
    ) {
      queue.shift();
      this.messagesDropped += 1;
    }
    this.connection.flushSoon();
  }
}
