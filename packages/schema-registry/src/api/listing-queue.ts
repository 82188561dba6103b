import type { ServerResponse } from "node:http";
import { RegistryError } from "../errors.ts";

/**
 * Runs the requests of one route one at a time. A listing takes time and memory in proportion to the registry, however
 * small its page is. Concurrent listings would exhaust the memory and delay every lookup.
 */
export class ListingQueue {
  #last: Promise<unknown> = Promise.resolve();
  #length = 0;

  run<T>(response: ServerResponse, list: () => Promise<T>): Promise<T> {
    const hasToWait = this.#length++ > 0;
    const result = this.#last.then(async () => {
      // Lets other requests run between two listings.
      if (hasToWait) await new Promise((resolve) => setTimeout(resolve));
      if (response.destroyed) throw new RegistryError("badRequest", "The request was aborted");
      return list();
    });
    const leave = (): void => void this.#length--;
    this.#last = result.then(leave, leave);
    return result;
  }
}
