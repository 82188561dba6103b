/**
 * The server side of connections that carry a sequence of peer requests.
 *
 * Invariant: each connection has at most one request in progress, and therefore at most one frame in memory.
 */
import { TransportError } from "./errors.ts";
import { FRAME_TYPE } from "./frame.ts";
import type { FrameSocket } from "./frame-socket.ts";
import { encodeResponse } from "./handshake.ts";

/** Maximum frame size of a request after the first. */
export const REQUEST_BYTES_MAX = 1 << 20;
/** Beyond this many connections, the oldest is closed. */
const CONNECTIONS_MAX = 256;

type OnRequest = (request: Uint8Array, respond: (bytes: Uint8Array) => void) => void;

export class RequestConnections {
  /** Whether each connection has a request in progress, in order of arrival. */
  readonly #busy = new Map<FrameSocket, boolean>();
  readonly #onRequest: OnRequest;

  constructor(onRequest: OnRequest) {
    this.#onRequest = onRequest;
  }

  add(frames: FrameSocket): void {
    frames.frameBytesMax = REQUEST_BYTES_MAX;
    this.#busy.set(frames, false);
    if (this.#busy.size <= CONNECTIONS_MAX) return;
    for (const [oldest] of this.#busy)
      return oldest.destroy(new TransportError("crowded", "too many peer request connections"));
  }

  delete(frames: FrameSocket): void {
    this.#busy.delete(frames);
  }

  received(frames: FrameSocket, type: number, request: Uint8Array): void {
    if (type !== FRAME_TYPE.request || this.#busy.get(frames) !== false) {
      return frames.destroy(new TransportError("protocolViolation", `frame of type ${type} instead of a peer request`));
    }
    this.#busy.set(frames, true);
    let hasResponded = false;
    // Copy, because the frame is a view of the receive buffer and the handler may retain the request.
    this.#onRequest(new Uint8Array(request), (response) => {
      if (hasResponded || frames.isClosed) return;
      const frame = encodeResponse(response, { moreWelcome: true });
      hasResponded = true;
      this.#busy.set(frames, false);
      frames.queue([frame]);
    });
  }

  /** To be called once per ping interval. */
  tick(): void {
    for (const frames of [...this.#busy.keys()]) frames.tick();
  }

  endAll(error: TransportError): void {
    for (const frames of [...this.#busy.keys()]) frames.destroy(error);
  }
}
