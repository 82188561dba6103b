/** The messages between the event loop and a peer thread. Buffers move as in `../network/messages.ts`. */
import type { Socket } from "node:net";
import type { PeerCredentials } from "@chronik/security";
import type { PeerAddress, TransportErrorCode } from "@chronik/transport-tcp";

/** The `workerData` of a peer thread. */
export interface PeerThreadData {
  /** Null for plaintext. */
  readonly credentials: PeerCredentials | null;
  /** Large buffers that wait for reuse. */
  readonly freeBufferBytes: number;
}

/** Calls the method of `ByteStream` with its name. */
export type StreamCommand =
  | { readonly kind: "end" | "destroy" | "pause" | "resume"; readonly id: number }
  /** An awaited write is confirmed when the kernel has accepted it. */
  | { readonly kind: "write"; readonly id: number; readonly bytes: Uint8Array; readonly isAwaited: boolean };

/** A message to a peer thread. The event loop numbers the dialed streams from 0 up. */
export type PeerCommand =
  | StreamCommand
  | { readonly kind: "credentials"; readonly credentials: PeerCredentials | null }
  | { readonly kind: "dial"; readonly id: number; readonly address: PeerAddress }
  | { readonly kind: "accept"; readonly socket: Socket }
  | { readonly kind: "buffer"; readonly buffer: ArrayBufferLike }
  /** `window` is the response to a `mark`. After `finish`, the thread ends when its streams have closed. */
  | { readonly kind: "window" | "finish" };

/** The parts of an error that the peer network uses. Posting an `Error` would drop its code. */
export type PostedError =
  | { readonly isTransportError: true; readonly code: TransportErrorCode; readonly message: string }
  | { readonly isTransportError: false; readonly code: string | undefined; readonly message: string };

interface Remote {
  readonly remoteHost: string;
  readonly remotePort: number;
}

/** An event of a stream. Most correspond to the member of `StreamHandlers` with their name. `closed` is the last. */
export type StreamReport =
  | { readonly kind: "lookedUp" | "reached" | "written" | "ended" | "closed"; readonly id: number }
  | ({ readonly kind: "connected"; readonly id: number } & Remote)
  | { readonly kind: "failed"; readonly id: number; readonly error: PostedError }
  | { readonly kind: "data"; readonly id: number; readonly bytes: Uint8Array }
  /** One large frame, in a transferred buffer. The last `verifiedBytes` of it are whole and intact batches. */
  | { readonly kind: "frame"; readonly id: number; readonly bytes: Uint8Array; readonly verifiedBytes: number };

/** A message from a peer thread. The thread numbers the accepted streams from -1 down. */
export type PeerReport =
  | StreamReport
  | ({ readonly kind: "accepted"; readonly id: number } & Remote)
  | { readonly kind: "buffer"; readonly buffer: ArrayBufferLike }
  | { readonly kind: "mark" };
