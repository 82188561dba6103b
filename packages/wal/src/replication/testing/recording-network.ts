import type { ReplicationMessage } from "../message.ts";
import type { ReplicationNetwork } from "../ports.ts";

export type Kind = ReplicationMessage["kind"];
export type OfKind<K extends Kind> = Extract<ReplicationMessage, { kind: K }>;

/** Records sent messages for a test to inspect. */
export class RecordingNetwork implements ReplicationNetwork {
  /** Nodes for which sends are rejected. */
  readonly closed = new Set<number>();
  /** Number of further messages to accept. Unlimited by default. */
  capacity = Number.POSITIVE_INFINITY;
  rejections = 0;
  readonly #sent: { node: number; message: ReplicationMessage }[] = [];

  send(node: number, message: ReplicationMessage): boolean {
    if (this.closed.has(node) || this.capacity <= 0) {
      this.rejections += 1;
      return false;
    }
    this.capacity -= 1;
    this.#sent.push({ node, message });
    return true;
  }

  /** Returns the messages sent since the last call, to one node or to all. */
  take(node?: number): ReplicationMessage[] {
    const isWanted = (sent: { node: number }): boolean => node === undefined || sent.node === node;
    const taken = this.#sent.filter(isWanted).map(({ message }) => message);
    const rest = this.#sent.filter((sent) => !isWanted(sent));
    this.#sent.splice(0, this.#sent.length, ...rest);
    return taken;
  }

  /** Returns the only message sent since the last call. Throws unless there is exactly one, of this kind. */
  takeOne<K extends Kind>(kind: K, node?: number): OfKind<K> {
    const [message, ...more] = this.take(node);
    if (message === undefined || more.length > 0 || !isKind(message, kind)) {
      const kinds = [message, ...more].map((each) => each?.kind ?? "nothing");
      throw new Error(`expected one ${kind}, got ${kinds.join(", ")}`);
    }
    return message;
  }
}

function isKind<K extends Kind>(message: ReplicationMessage, kind: K): message is OfKind<K> {
  return message.kind === kind;
}
