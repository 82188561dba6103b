/**
 * The connection on which one peer sends to this node on one channel. An invalid message, or one whose sender or
 * recipient does not match the handshake, is dropped and closes the connection.
 */
import type { Message } from "@chronik/raft-core";
import type { ReplicationMessage } from "@chronik/wal";
import { violation } from "./checks.ts";
import type { TransportError } from "./errors.ts";
import { FRAME_TYPE, PREAMBLE_BYTES } from "./frame.ts";
import type { FrameSocket } from "./frame-socket.ts";
import type { Channel, Hello } from "./handshake.ts";
import { decodeRaftMessage } from "./raft-codec.ts";
import { decodeReplicationMessage } from "./replication-codec.ts";

export interface IncomingHandlers {
  /** Called for each frame, before it is validated. */
  onReceived(node: number, channel: Channel, byteCount: number): void;
  onRaftMessage(message: Message, clusterInstanceId: number): void;
  onReplicationMessage(node: number, message: ReplicationMessage, release?: () => void): void;
}

export class IncomingConnection {
  /** The peer. */
  readonly node: number;
  readonly channel: Channel;
  readonly incarnation: number;
  /** As in the peer's hello. */
  readonly featureLevel: number;
  /** As in the peer's hello. */
  readonly directoryId: string;
  /** As in the peer's hello. */
  readonly directoryStarts: number;
  readonly socket: FrameSocket;
  readonly #ownNode: number;
  readonly #handlers: IncomingHandlers;

  constructor(ownNode: number, hello: Hello, socket: FrameSocket, handlers: IncomingHandlers) {
    this.node = hello.nodeId;
    this.channel = hello.channel;
    this.incarnation = hello.incarnation;
    this.featureLevel = hello.featureLevel;
    this.directoryId = hello.directoryId;
    this.directoryStarts = hello.directoryStarts;
    this.socket = socket;
    this.#ownNode = ownNode;
    this.#handlers = handlers;
  }

  received(type: number, header: Uint8Array, payload: Uint8Array, release?: () => void): void {
    this.#handlers.onReceived(this.node, this.channel, PREAMBLE_BYTES + header.byteLength + payload.byteLength);
    if (type !== FRAME_TYPE[this.channel]) {
      this.socket.destroy(violation(`frame of type ${type} on the ${this.channel} channel`));
    } else if (this.channel === "raft") {
      this.#receivedRaft(header, payload);
    } else {
      this.#receivedReplication(header, payload, release);
    }
  }

  #receivedRaft(header: Uint8Array, payload: Uint8Array): void {
    let frame: { readonly message: Message; readonly clusterInstanceId: number };
    try {
      frame = decodeRaftMessage(header, payload);
      const { message } = frame;
      if (message.from !== this.node || message.to !== this.#ownNode) {
        throw violation(`a message from ${message.from} to ${message.to}`);
      }
    } catch (error) {
      this.socket.destroy(error as TransportError);
      return;
    }
    // Outside the try block, because an error in the handler is not the peer's fault.
    this.#handlers.onRaftMessage(frame.message, frame.clusterInstanceId);
  }

  #receivedReplication(header: Uint8Array, payload: Uint8Array, release?: () => void): void {
    let message: ReplicationMessage;
    try {
      message = decodeReplicationMessage(header, payload);
    } catch (error) {
      this.socket.destroy(error as TransportError);
      return;
    }
    this.#handlers.onReplicationMessage(this.node, message, release);
  }
}
