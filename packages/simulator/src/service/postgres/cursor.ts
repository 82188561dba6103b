/**
 * A driver's cursor outside a transaction. It would hold the session until its last row, while the usual loop over it
 * writes through another connection. Its rows are therefore read at once, which matches its snapshot, and sent from
 * here. An error in a later row then arrives before the first row.
 */
import type { Commands } from "./requests.ts";
import { errorOf, type Message, message, tagsOf } from "./wire.ts";

const PORTAL_SUSPENDED = message("s");

/** Returns the number of rows that a request reads from a cursor, which is 0 for all, or null for another request. */
function rowLimitOf({ messages }: Commands): number | null {
  const [execute, flush] = messages.slice(-2);
  return execute?.type === "E" && flush?.type === "H" ? execute.body.readInt32BE(execute.body.length - 4) : null;
}

export class BufferedCursor {
  /** The remaining rows, and the message that completes the command. */
  #rest: Message[] = [];

  /** Whether a request opens a cursor, or continues this one. */
  accepts(commands: Commands): boolean {
    const limit = rowLimitOf(commands);
    return limit !== null && (limit > 0 || this.#rest.length > 0);
  }

  /** Returns the response to a request that it {@link accepts}. */
  read(commands: Commands, execute: (commands: Commands) => Message[]): Message[] {
    let head: Message[] = [];
    if (this.#rest.length === 0 || commands.messages.some(({ type }) => type === "B")) {
      const portal = commands.messages.at(-2)!.body.subarray(0, -4);
      const response = execute({
        ...commands,
        messages: commands.messages.with(-2, message("E", portal, Buffer.alloc(4))),
      });
      if (errorOf(response) !== undefined) return response;
      const isResult = ({ type }: Message): boolean => type === "D" || type === "C";
      head = response.filter((each) => !isResult(each));
      this.#rest = response.filter(isResult);
    }
    const limit = rowLimitOf(commands) || Infinity;
    if (this.#rest.length > limit) return [...head, ...this.#rest.splice(0, limit), PORTAL_SUSPENDED];
    // The tag counts only the rows of the last read.
    const tags = tagsOf(this.#rest).map((tag) => message("C", tag.replace(/\d+$/, `${this.#rest.length - 1}`)));
    return [...head, ...this.#rest.splice(0).slice(0, -1), ...tags];
  }

  close(): void {
    this.#rest = [];
  }
}
