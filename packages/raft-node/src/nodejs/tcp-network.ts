import type { Message } from "@chronik/raft-core";
import { type PeerAddress, type Sockets, TcpPeerNetwork, TransportError } from "@chronik/transport-tcp";
import { messageOf, RaftNodeError } from "../errors.ts";
import { parseAddress } from "../members.ts";
import type { Network, NetworkHandlers } from "../ports.ts";
import { recycleReadBuffer } from "../snapshots/read-buffers.ts";
import { CommitNotices } from "./commit-notices.ts";

/** The same for all groups, which storage ids keep apart. It also salts the key of a secret. */
export const CLUSTER_ID = "@chronik/raft-node";

export interface TcpNetworkOptions {
  readonly storageId: number;
  readonly listen: PeerAddress;
  readonly sockets: Sockets | undefined;
  readonly electionTimeoutMs: number;
  /** Throws if this node must not connect to the address. */
  readonly checkAddress: (address: string, name: string) => void;
}

/** A node's network over `TcpPeerNetwork`. Requests and responses are JSON. */
export class TcpNetwork implements Network {
  readonly #network: TcpPeerNetwork;
  readonly #options: TcpNetworkOptions;
  readonly #connected = new Set<number>();
  readonly #notices = new CommitNotices((message) => this.#transmit(message));
  /** Rejects the requests in flight, because the transport does not complete them after it is closed. */
  readonly #requests = new Set<(error: Error) => void>();
  #handlers: NetworkHandlers | null = null;
  #peers: ReadonlyMap<number, string> = new Map();
  #bytesSentToFormerPeers = 0;
  #isClosed = false;

  constructor(options: TcpNetworkOptions) {
    this.#options = options;
    const timeoutMs = Math.max(2000, Math.ceil(2 * options.electionTimeoutMs));
    this.#network = new TcpPeerNetwork({
      clusterId: CLUSTER_ID,
      nodeId: options.storageId,
      listen: options.listen,
      sockets: options.sockets,
      // Raft never modifies the bytes of a message.
      zeroCopy: true,
      limits: { pingTimeoutMs: timeoutMs, handshakeTimeoutMs: timeoutMs },
      handlers: {
        onRaftMessage: (message) => {
          this.#notices.onReceived(message);
          this.#handlers?.onMessage(message);
        },
        onConnection: ({ node, channel, direction, state }) => {
          if (channel !== "raft" || direction !== "outgoing") return;
          if (state === "up") this.#connected.add(node);
          else if (this.#connected.delete(node)) this.#handlers?.onDisconnected(node);
        },
        onPeerRequest: (request, respond) => respond(encode(this.#respond(request))),
      },
    });
  }

  get bytesSent(): number {
    return this.#network
      .status()
      .reduce((sum, peer) => sum + peer.channels.raft.bytesSent, this.#bytesSentToFormerPeers);
  }

  /** @throws {RaftNodeError} `listenFailed` */
  async listen(): Promise<void> {
    await this.#network.listen().catch((cause: unknown) => {
      const advice = "choose a free port, or set listen if the address is not one of this machine's";
      throw new RaftNodeError("listenFailed", `${messageOf(cause)}; ${advice}`, { cause });
    });
  }

  attach(handlers: NetworkHandlers): void {
    this.#handlers = handlers;
    this.#network.start();
  }

  setPeers(peers: ReadonlyMap<number, string>): void {
    this.#notices.flush();
    for (const { node, channels } of this.#network.status()) {
      if (peers.get(node) === this.#peers.get(node)) continue;
      this.#bytesSentToFormerPeers += channels.raft.bytesSent;
      this.#connected.delete(node);
    }
    // The introduction to a forbidden address reports the reason.
    this.#peers = new Map([...peers].filter(([, address]) => this.#objectionTo(address) === null));
    this.#network.setPeers(new Map([...this.#peers].map(([node, address]) => [node, parseAddress(address, "a peer")])));
  }

  isConnected(storageId: number): boolean {
    return this.#connected.has(storageId);
  }

  send(message: Message): void {
    this.#notices.send(message);
  }

  async ask(address: string, request: unknown): Promise<unknown> {
    if (this.#isClosed) throw new Error("the node is closed");
    const objection = this.#objectionTo(address);
    if (objection !== null) throw new RaftNodeError("peerProblem", objection);
    const bytes = await new Promise<Uint8Array>((resolve, reject) => {
      const done = (result: Uint8Array | TransportError): void => {
        this.#requests.delete(reject);
        if (result instanceof TransportError) reject(describe(result, address));
        else resolve(result);
      };
      this.#requests.add(reject);
      this.#network.ask(parseAddress(address, "a peer"), encode(request), done, { moreFollow: true });
    });
    const { result, error } = decode(bytes) as { result?: unknown; error?: string };
    if (error !== undefined) throw new Error(error);
    return result;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#notices.flush();
    this.#handlers = null;
    this.#connected.clear();
    for (const reject of this.#requests) reject(new Error("the node is closed"));
    return this.#network.close();
  }

  /** Each chunk of a snapshot is read for one message, also if it is sent again. */
  #transmit(message: Message): void {
    const isChunk = message.kind === "installSnapshotRequest";
    this.#network.raft.send(message, isChunk ? () => recycleReadBuffer(message.data) : undefined);
  }

  #objectionTo(address: string): string | null {
    try {
      this.#options.checkAddress(address, "a member's address");
      return null;
    } catch (error) {
      return messageOf(error);
    }
  }

  /** An error goes to the requester, which reports it and tries again. */
  #respond(request: Uint8Array): { result: unknown } | { error: string } {
    if (this.#handlers === null) return { error: "the node is starting" };
    try {
      return { result: this.#handlers.onRequest(decode(request)) };
    } catch (error) {
      return { error: messageOf(error) };
    }
  }
}

/** Returns a `RaftNodeError` for a problem that will not end without the operator. */
function describe(error: TransportError, address: string): Error {
  if (error.code !== "untrusted" && error.code !== "refused" && error.code !== "protocolViolation") return error;
  const advice = "check that it is a node of this group, with the same secret or CA";
  // The transport's own text for this names the settings of other packages.
  const reason =
    error.refusal === "unencrypted" ? "it requires a secret or tls, and this node has neither" : error.message;
  return new RaftNodeError("peerProblem", `cannot talk to ${address}: ${reason}; ${advice}`, { cause: error });
}

function encode(value: unknown): Uint8Array {
  return Buffer.from(JSON.stringify(value));
}

function decode(bytes: Uint8Array): unknown {
  return JSON.parse(new TextDecoder().decode(bytes));
}
