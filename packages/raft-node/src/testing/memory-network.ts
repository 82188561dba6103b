import type { Message, Random } from "@chronik/raft-core";
import type { Network, NetworkHandlers } from "../ports.ts";

interface Endpoint {
  readonly address: string;
  readonly storageId: number;
  handlers: NetworkHandlers | null;
  peers: ReadonlyMap<number, string>;
}

/** Connects the nodes of a test cluster. As over TCP, Raft messages flow only between nodes that are peers. */
export class MemoryNetwork {
  /** Returns whether two addresses can communicate. */
  connects: (one: string, other: string) => boolean = () => true;
  /** The share of messages that are lost, from 0 to 1. */
  lossRate = 0;
  readonly #endpoints = new Map<string, Endpoint>();
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  open(address: string, storageId: number): Network {
    const self: Endpoint = { address, storageId, handlers: null, peers: new Map() };
    this.#endpoints.set(address, self);
    return {
      bytesSent: 0,
      attach: (handlers) => {
        self.handlers = handlers;
      },
      setPeers: (peers) => {
        self.peers = peers;
      },
      isConnected: (peer) => this.#peerOf(self, peer) !== undefined,
      send: (message) => this.#send(self, message),
      ask: (to, request) => this.#ask(self, to, request),
      close: async () => {
        self.handlers = null;
      },
    };
  }

  #reach(from: Endpoint, address: string | undefined): Endpoint | undefined {
    const to = address === undefined ? undefined : this.#endpoints.get(address);
    return from.handlers && to?.handlers && this.connects(from.address, to.address) ? to : undefined;
  }

  #peerOf(from: Endpoint, storageId: number): Endpoint | undefined {
    const to = this.#reach(from, from.peers.get(storageId));
    return to?.storageId === storageId && to.peers.has(from.storageId) ? to : undefined;
  }

  #isLost(): boolean {
    return this.lossRate > 0 && this.#random.below(1000) < this.lossRate * 1000;
  }

  #send(from: Endpoint, message: Message): void {
    setImmediate(() => {
      if (!this.#isLost()) this.#peerOf(from, message.to)?.handlers?.onMessage(message);
    });
  }

  async #ask(from: Endpoint, address: string, request: unknown): Promise<unknown> {
    const carry = async (value: unknown): Promise<unknown> => {
      const text = JSON.stringify(value);
      await new Promise((resolve) => setImmediate(resolve));
      if (this.#reach(from, address) === undefined || this.#isLost()) throw new Error("no response");
      return JSON.parse(text);
    };
    const delivered = await carry(request);
    const handlers = this.#reach(from, address)?.handlers;
    if (!handlers) throw new Error("no response");
    return carry(handlers.onRequest(delivered));
  }
}
