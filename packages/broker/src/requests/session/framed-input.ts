import type { BufferOwner } from "@chronik/wal";
import type { ClientSession } from "../../ports.ts";

/** The session that `BrokerNode.accept` returns. */
export interface FramedSession extends ClientSession {
  /** Replaces `data` for a connection whose bytes another thread splits into frames. */
  readonly framed: FramedInput;
}

/** The input of a session, for a caller that runs the `FrameReader` itself. */
export interface FramedInput {
  readonly frameBytesMax: number;
  /** The limit on the size of a frame until `ClientConnection.authenticated` is called. */
  readonly unauthenticatedBytesMax: number;
  /** Number of bytes that all clients together may still send before the request pool is full. */
  readonly freeBytes: number;
  /** Whether a complete Produce request waits to be dispatched. */
  readonly hasQueuedProduce: boolean;
  receive(progress: ReceivedProgress, frames: readonly ReceivedFrame[]): void;
  /**
   * Replaces `ClientSession.drained` if the kernel has accepted the writes at once, although the caller could not know
   * that when it returned false. Unlike a drain, that does not show that the client reads.
   */
  accepted(): void;
  /** Closes the connection because its byte stream is invalid. */
  fail(reason: string): void;
}

/** What has been read from a connection since the last report. The bytes may be reported before their frames. */
export interface ReceivedProgress {
  readonly receivedBytes: number;
  readonly readCount: number;
  /** Number of bytes, including earlier ones, that belong to the incomplete frame. */
  readonly partialBytes: number;
}

/** A complete request, without its length. */
export interface ReceivedFrame {
  readonly frame: Uint8Array;
  /** Null unless the memory is from `BrokerPorts.buffers`. */
  readonly owner: BufferOwner | null;
  /** The result of `summarizeRequest`, if the frame has been through it. */
  readonly summaries?: readonly number[] | undefined;
}
