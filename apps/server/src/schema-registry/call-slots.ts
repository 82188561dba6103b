import type { ServerResponse } from "node:http";

/** Ends a request whose client has disconnected. It is not a failure of the registry. */
export class DisconnectedError extends Error {
  override readonly name = "DisconnectedError";
}

/** Limits the calls in flight. The others wait in order, but only while their client is connected. */
export class CallSlots {
  readonly #waiters = new Set<() => void>();
  #free: number;

  constructor(count: number) {
    this.#free = count;
  }

  /** @throws DisconnectedError if no slot is free before the response closes. */
  async run<Result>(response: ServerResponse, call: () => Promise<Result>): Promise<Result> {
    if (this.#free > 0) this.#free--;
    else await this.#wait(response);
    try {
      return await call();
    } finally {
      const [next] = this.#waiters;
      if (next === undefined) this.#free++;
      else next();
    }
  }

  #wait(response: ServerResponse): Promise<void> {
    return new Promise((resolve, reject) => {
      if (response.closed) throw new DisconnectedError();
      const leave = () => {
        this.#waiters.delete(admit);
        reject(new DisconnectedError());
      };
      const admit = () => {
        this.#waiters.delete(admit);
        response.off("close", leave);
        resolve();
      };
      this.#waiters.add(admit);
      response.once("close", leave);
    });
  }
}
