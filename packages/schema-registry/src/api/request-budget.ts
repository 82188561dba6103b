/** Bounds the memory of the requests in progress, however many clients send them and however slowly they read. */
import { RegistryError } from "../errors.ts";

const REQUESTS_MAX = 2048;
/** What every request may use, so that large requests cannot lock out ordinary ones. */
const FREE_BYTES = 32 * 1024;
/** What all requests together may use beyond that. */
const SHARED_BYTES = 64 * 1024 * 1024;

export interface Lease {
  /** @throws RegistryError if other requests have used up the budget. */
  charge(bytes: number): void;
  /** Call it once. */
  release(): void;
}

export class RequestBudget {
  #requests = 0;
  #sharedBytes = 0;

  /** @throws RegistryError if too many requests are in progress. */
  open(): Lease {
    if (this.#requests === REQUESTS_MAX) throw overloaded();
    this.#requests++;
    let free = FREE_BYTES;
    let shared = 0;
    return {
      charge: (bytes) => {
        const beyond = Math.max(0, bytes - free);
        // A request that is alone is always served.
        if (beyond > 0 && this.#sharedBytes > shared && this.#sharedBytes + beyond > SHARED_BYTES) throw overloaded();
        free -= bytes - beyond;
        shared += beyond;
        this.#sharedBytes += beyond;
      },
      release: () => {
        this.#requests--;
        this.#sharedBytes -= shared;
      },
    };
  }
}

export function overloaded(): RegistryError {
  return new RegistryError("overloaded", "The schema registry has too many requests in progress; retry the request");
}
