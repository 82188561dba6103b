import type { ReplicationMessage } from "@chronik/wal";

/** An in-flight message and its link. */
export interface InFlightMessage {
  readonly link: string;
  readonly from: number;
  readonly to: number;
  readonly message: ReplicationMessage;
}

/** The in-flight messages between nodes, with one FIFO queue per ordered pair. */
export class Links {
  readonly #messages = new Map<string, readonly InFlightMessage[]>();

  constructor(nodes: readonly number[]) {
    for (const from of nodes) for (const to of nodes) if (from !== to) this.#messages.set(linkOf(from, to), []);
  }

  get names(): Iterable<string> {
    return this.#messages.keys();
  }

  /** The next message of each link that has one. */
  *next(): Iterable<InFlightMessage> {
    for (const [first] of this.#messages.values()) if (first !== undefined) yield first;
  }

  send(from: number, to: number, message: ReplicationMessage): void {
    const link = linkOf(from, to);
    this.#messages.set(link, [...this.#messages.get(link)!, { link, from, to, message }]);
  }

  /** Removes a delivered message. */
  take({ link }: InFlightMessage): void {
    this.#messages.set(link, this.#messages.get(link)!.slice(1));
  }

  /** Drops all messages to and from a node that has died. */
  disconnect(node: number): void {
    for (const [link, messages] of this.#messages) {
      const kept = messages.filter(({ from, to }) => from !== node && to !== node);
      if (kept.length < messages.length) this.#messages.set(link, kept);
    }
  }
}

function linkOf(from: number, to: number): string {
  return `the link ${from}→${to}`;
}
