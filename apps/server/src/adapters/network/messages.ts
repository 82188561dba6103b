/**
 * The messages between the event loop and a network thread. Each direction is ordered.
 *
 * Invariant: a buffer has one owner. A large one is transferred, which makes it unusable for the sender, and returns to
 * the sender's pool in a `buffer` message. Small ones are copied.
 */
import type { Socket } from "node:net";
import type { Logger } from "@chronik/broker";
import type { ReceivedProgress } from "@chronik/broker/internal";
import type { PortableRules } from "@chronik/security";
import type { VerifiedRead } from "@chronik/wal";
import type { HandshakeResult } from "./client-socket.ts";

/** The `workerData` of a network thread. */
export interface ThreadLimits {
  /** Large buffers that wait for reuse. */
  readonly freeBufferBytes: number;
  /** Memory for the parts of requests that have not arrived. See `RequestMemoryPool.mayReserve`. */
  readonly reservedBytesMax: number;
}

/** A command for a connection that has a session. Most call the method of `SocketConnection` with their name. */
export type ConnectionCommand =
  | { readonly kind: "pause" | "resume" | "halfClose" | "end" | "abort" | "authenticated"; readonly id: number }
  | {
      readonly kind: "write";
      readonly id: number;
      readonly chunks: readonly Uint8Array[];
      /** Whether the session waits until the kernel has accepted the chunks. */
      readonly isAwaited: boolean;
    };

export interface ReadCommand {
  readonly kind: "read";
  readonly descriptor: number;
  readonly position: number;
  /** The memory to fill, which is transferred there and back. */
  readonly bytes: Uint8Array;
}

/** A message to a network thread. */
export type Command =
  | ConnectionCommand
  | ReadCommand
  | { readonly kind: "rules"; readonly listener: string; readonly rules: PortableRules }
  | { readonly kind: "socket"; readonly id: number; readonly listener: string; readonly socket: Socket }
  | { readonly kind: "secure" | "destroy"; readonly id: number }
  | {
      readonly kind: "serve";
      readonly id: number;
      readonly frameBytesMax: number;
      readonly unauthenticatedBytesMax: number;
    }
  /** The response to a `mark`. See `ReadWindow`. */
  | { readonly kind: "window"; readonly sizeBytes: number }
  | { readonly kind: "buffer"; readonly buffer: ArrayBufferLike }
  | { readonly kind: "stop" };

export interface SentFrame {
  readonly frame: Uint8Array;
  /** See `ReceivedFrame`. */
  readonly summaries: readonly number[] | undefined;
}

/** The progress of a connection. */
export interface Status extends ReceivedProgress {
  readonly kind: "status";
  readonly id: number;
  readonly frames: readonly SentFrame[];
  /** Total size of the writes after which the socket is no longer congested. */
  readonly flushedBytes: number;
  /** Whether the socket has emitted `drain` since the last report. If not, the kernel accepted the writes at once. */
  readonly hasDrained: boolean;
  /** See `ClientConnection.takenBytes`. */
  readonly takenBytes: number;
}

/** A report about one socket. `closed` is its last. */
export type SocketReport =
  | Status
  | { readonly kind: "secured"; readonly id: number; readonly result: HandshakeResult }
  | { readonly kind: "revoked" | "invalid"; readonly id: number; readonly reason: string }
  /** `ended` follows the client's last request. The socket stays open for responses until `halfClose`. */
  | { readonly kind: "ended" | "closed"; readonly id: number };

/** A message from a network thread. */
export type Report =
  | SocketReport
  | { readonly kind: "ready" | "mark" }
  | { readonly kind: "read"; readonly result: VerifiedRead | null }
  | { readonly kind: "buffer"; readonly buffer: ArrayBufferLike }
  | { readonly kind: "log"; readonly level: keyof Logger; readonly args: Parameters<Logger["warn"]> };
