import type { Transferable } from "node:worker_threads";

/** A worker, or the port to its parent. */
interface Port {
  postMessage(message: unknown, transferred: Transferable[]): void;
}

/** How long a message that no request waits for may be held, so that it can join a later one. */
export const LAZY_MS = 50;

/** Posts the messages of one event loop turn together, because a post costs far more than a small message. */
export class Outbox<Message> {
  readonly #port: Port;
  #messages: Message[] = [];
  #transferred: Transferable[] = [];
  #isPlanned = false;
  #timer: NodeJS.Timeout | undefined;
  readonly #onTurnEnd = (): void => {
    this.#isPlanned = false;
    this.flush();
  };
  readonly #onTimer = (): void => {
    this.#timer = undefined;
    this.flush();
  };

  constructor(port: Port) {
    this.#port = port;
  }

  /** Posts a message at the end of this turn. */
  send(message: Message, transferred: readonly ArrayBufferLike[] = []): void {
    this.#add(message, transferred);
    if (this.#isPlanned) return;
    this.#isPlanned = true;
    setImmediate(this.#onTurnEnd);
  }

  /** Posts a message with the next one that is sent, or after {@link LAZY_MS}. */
  sendLazily(message: Message, transferred: readonly ArrayBufferLike[] = []): void {
    this.#add(message, transferred);
    this.#timer ??= setTimeout(this.#onTimer, LAZY_MS).unref();
  }

  /** Transfers a socket in a post of its own, so that no other message is lost if the transfer throws. */
  sendHandle(message: Message, handle: object): void {
    this.flush();
    this.#port.postMessage([message], [handle as Transferable]);
  }

  flush(): void {
    if (this.#messages.length === 0) return;
    const messages = this.#messages;
    const transferred = this.#transferred;
    this.#messages = [];
    this.#transferred = [];
    this.#port.postMessage(messages, transferred);
  }

  #add(message: Message, transferred: readonly ArrayBufferLike[]): void {
    this.#messages.push(message);
    for (const buffer of transferred) this.#transferred.push(buffer as ArrayBuffer);
  }
}
