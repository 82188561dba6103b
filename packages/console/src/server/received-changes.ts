import type { IncomingMessage } from "node:http";

const ID_HEADER = "x-chronik-request";
const ID_LENGTH_MAX = 64;
/** A repetition follows within moments, so only recent ids are needed. */
const IDS_MAX = 1000;

/**
 * Detects a change that arrives twice. If a reused connection closes before the response, a browser sends the request
 * again without informing the page, even a `POST` that the node has executed. The page gives each change an id.
 */
export class ReceivedChanges {
  /** Oldest first. */
  readonly #ids = new Set<string>();

  /** Remembers the request's id, and returns whether it was already known. */
  isRepeated({ headers }: Pick<IncomingMessage, "headers">): boolean {
    const given = headers[ID_HEADER];
    if (typeof given !== "string" || given === "") return false;
    const id = given.slice(0, ID_LENGTH_MAX);
    if (this.#ids.has(id)) return true;
    this.#ids.add(id);
    if (this.#ids.size > IDS_MAX) this.#ids.delete(this.#ids.values().next().value!);
    return false;
  }
}
