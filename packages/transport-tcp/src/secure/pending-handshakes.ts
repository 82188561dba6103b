import type { Socket } from "node:net";
import { EvictionQueue } from "../eviction-queue.ts";

const COUNT_MAX = 128;
const TIME_MS_MAX = 2000;

interface PendingHandshake {
  readonly socket: Socket;
  readonly timer: NodeJS.Timeout;
}

/**
 * Tracks the connections that have not authenticated yet. They are keyed by remote address, so a TLS socket and its
 * underlying plain socket are the same entry.
 */
export class PendingHandshakes {
  /** By remote address, in order of arrival. */
  readonly #waiting = new Map<string, PendingHandshake>();
  readonly #evictionOrder = new EvictionQueue<string>();

  add(socket: Socket): void {
    const key = keyOf(socket);
    this.#forget(key);
    const timer = setTimeout(() => socket.destroy(), TIME_MS_MAX);
    this.#waiting.set(key, { socket, timer });
    this.#evictionOrder.add(key, socket.remoteAddress ?? "");
    socket.once("close", () => {
      if (this.#waiting.get(key)?.socket === socket) this.#forget(key);
    });
    if (this.#waiting.size > COUNT_MAX) this.#evictNext();
  }

  /** Stops tracking an authenticated connection. */
  admit(socket: Socket): void {
    this.#forget(keyOf(socket));
  }

  endAll(): void {
    while (this.#waiting.size > 0) this.#evictNext();
  }

  #evictNext(): void {
    const key = this.#evictionOrder.next!;
    const { socket } = this.#waiting.get(key)!;
    this.#forget(key);
    socket.destroy();
  }

  #forget(key: string): void {
    clearTimeout(this.#waiting.get(key)?.timer);
    this.#waiting.delete(key);
    this.#evictionOrder.delete(key);
  }
}

function keyOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}
