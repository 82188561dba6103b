import { type Address, escapeLine, formatAddress } from "@chronik/common";
import { errorCodes, type MetadataResponse } from "@chronik/kafka-protocol";
import { ForeignServerError } from "../client-error.ts";

/** What a client and its clones have learned about their cluster: its id and the addresses of its live brokers. */
export class Topology {
  /** The id of the first cluster that responded. It never changes. */
  #clusterId: string | null = null;
  #brokers = new Map<number, Address>();
  /** The addresses of live brokers that have accepted this client. */
  #verified = new Set<string>();
  #hadSeveralBrokers = false;

  get brokers(): ReadonlyMap<number, Address> {
    return this.#brokers;
  }

  /** Stays true if the list shrinks to one broker, as that of an isolated node can. */
  get hadSeveralBrokers(): boolean {
    return this.#hadSeveralBrokers;
  }

  get isDiscovered(): boolean {
    return this.#clusterId !== null;
  }

  /**
   * Checks the first response on a new connection, and learns from it.
   *
   * @throws ForeignServerError if it comes from another cluster.
   */
  verify(address: Address, response: MetadataResponse): void {
    const { clusterId } = response;
    this.#clusterId ??= clusterId;
    if (clusterId !== this.#clusterId) {
      const found = escapeLine(clusterId ?? "without an id");
      const own = escapeLine(this.#clusterId!);
      const problem = `${formatAddress(address)} belongs to cluster ${found}, but this client is using cluster ${own}`;
      const message = `${problem}; if the cluster was replaced on purpose, restart the client`;
      throw new ForeignServerError("REFUSED", message, { kafkaCode: errorCodes.INCONSISTENT_CLUSTER_ID });
    }
    this.#verified.add(formatAddress(address));
    this.update(response);
  }

  wasVerified(address: Address): boolean {
    return this.#verified.has(formatAddress(address));
  }

  update({ brokers }: MetadataResponse): void {
    // A node that has only just started may list none.
    if (brokers.length === 0) return;
    this.#brokers = new Map(brokers.map(({ nodeId, host, port }) => [nodeId, { host, port }]));
    this.#hadSeveralBrokers ||= brokers.length > 1;
    this.#verified = new Set(brokers.map(formatAddress).filter((each) => this.#verified.has(each)));
  }

  addIfUnknown({ nodeId, host, port }: Address & { readonly nodeId: number }): void {
    if (!this.#brokers.has(nodeId)) this.#brokers.set(nodeId, { host, port });
    this.#hadSeveralBrokers ||= this.#brokers.size > 1;
  }

  /** Returns the live broker that advertises an address, or null. */
  nodeAt(address: Address): number | null {
    return [...this.#brokers].find(([, own]) => isSameAddress(own, address))?.[0] ?? null;
  }
}

export function isSameAddress(a: Address, b: Address): boolean {
  return a.host === b.host && a.port === b.port;
}
