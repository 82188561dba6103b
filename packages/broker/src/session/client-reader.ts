import type { AnswerRoom, ClientConnection } from "../ports.ts";
import type { RoomTenant } from "./memory-room.ts";
import type { ResponseRoom } from "./response-room.ts";

/** So much cannot lie in the buffers of the two systems between: who has taken more has read it. */
const TAKEN_BYTES_KNOWN = 8 * 1024 * 1024;

export interface ClientReaderOptions {
  readonly connection: ClientConnection;
  readonly room: ResponseRoom;
  /** Whether the next request, which has not been taken, is another fetch. */
  readonly hasNextFetch: () => boolean;
  /** Requests may be taken that had to wait. */
  readonly goOn: () => void;
  readonly close: (reason: string) => void;
}

/** One client as far as it reads: what is written to it, what it has not taken, and the fetches that wait until there is memory for their answers. */
export class ClientReader implements RoomTenant, AnswerRoom {
  #options: ClientReaderOptions;
  readonly #waiting: (() => void)[] = [];
  /** Of responses that are ready, and not written. */
  #readyBytes = 0;
  /** Written, and not taken by the client yet, as far as that is too much. */
  #unsentBytes = 0;
  #isCongested = false;
  /** It has sent its request when it had all answers. */
  #asksAfresh = false;
  #wasAnswered = false;
  #hasAskedAgain = false;
  #hasTurn = false;

  constructor(options: ClientReaderOptions) {
    this.#options = options;
    options.room.enter(this);
  }

  get readyBytes(): number {
    return this.#readyBytes;
  }

  /** It does not take what was written, or waits for memory: no request of it is taken. */
  get isBusy(): boolean {
    return this.#isCongested || this.#waiting.length > 0;
  }

  get isCongested(): boolean {
    return this.#isCongested;
  }

  /** Clients ask for more records when they have read what they asked for before. Those that do not read can only ask ahead. */
  get isKnown(): boolean {
    return this.#hasAskedAgain || this.movedBytes > TAKEN_BYTES_KNOWN;
  }

  get asksAhead(): boolean {
    return this.#options.hasNextFetch();
  }

  get bytesMax(): number {
    const { room } = this.#options;
    if (!room.isShortFor(this)) return Number.POSITIVE_INFINITY;
    return this.#asksAfresh && !this.asksAhead
      ? Math.max(0, room.smallBytes - this.#readyBytes - this.#unsentBytes)
      : 0;
  }

  get turnBytesMax(): number {
    return this.#options.room.stepBytes;
  }

  get idleBytes(): number {
    return this.#options.connection.takenBytes === undefined ? 0 : this.#unsentBytes;
  }

  get movedBytes(): number {
    return this.#options.connection.takenBytes ?? 0;
  }

  /** A fetch has come, and nothing else is under way. */
  asksAgain(): void {
    this.#asksAfresh = true;
    if (!this.#wasAnswered) return;
    this.#hasAskedAgain = true;
    this.#options.room.settle(this);
  }

  wait(proceed: () => void): void {
    this.#waiting.push(proceed);
    if (!this.#isCongested) this.#options.room.wait(this);
  }

  proceed(): void {
    // Who has not taken its last answer comes again when it has.
    if (this.#isCongested) return;
    this.#hasTurn = true;
    this.#waiting.shift()?.();
    if (this.#waiting.length > 0) this.#options.room.wait(this);
    this.#options.goOn();
  }

  ready(bytes: number): void {
    this.#readyBytes += bytes;
    this.#options.room.take(bytes);
  }

  /** @param isTaken The system has taken all that was written. */
  written(bytes: number, isTaken: boolean): void {
    const { room } = this.#options;
    this.#readyBytes -= bytes;
    this.#wasAnswered = this.#asksAfresh;
    this.#asksAfresh = false;
    if (!isTaken) {
      SIMULATION: globalThis.chronikSometimes?.("a client reads more slowly than it is answered");
      this.#isCongested = true;
      this.#unsentBytes += bytes;
    } else if (this.#hasTurn) room.lend(this, bytes);
    else room.give(bytes);
    this.#hasTurn = false;
  }

  drained(): void {
    this.#isCongested = false;
    this.#options.room.give(this.#unsentBytes);
    this.#unsentBytes = 0;
    if (this.#waiting.length > 0) this.#options.room.wait(this);
  }

  /** Moves the connection and the bytes it holds to another pool. No fetch may be waiting. */
  moveTo(room: ResponseRoom): void {
    this.end();
    this.#options = { ...this.#options, room };
    room.enter(this);
    room.take(this.#readyBytes + this.#unsentBytes);
  }

  /** The connection is closed. */
  end(): void {
    const { room } = this.#options;
    this.#waiting.length = 0;
    room.leave(this);
    room.give(this.#readyBytes + this.#unsentBytes);
  }

  evict(): void {
    this.#options.close(
      `it does not read its responses, which hold ${this.idleBytes} bytes that other clients wait for (queued.max.response.bytes)`,
    );
  }
}
