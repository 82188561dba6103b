import type { Message } from "@chronik/raft-core";
import type { ReplicationMessage, ReplicationNetwork } from "@chronik/wal";
import { Acceptor, type AcceptorHandlers } from "./acceptor.ts";
import { checkBytes, checkFunction, checkInteger, checkMethods, checkNodeId, mismatch } from "./arguments.ts";
import { isAuthenticationFailure, TransportError } from "./errors.ts";
import { checkRaftMessage, checkReplicationMessage } from "./message-checks.ts";
import { type Context, contextOf, type TcpPeerNetworkOptions } from "./options.ts";
import { Peer, type PeerHandlers, type PeerStatus } from "./peer.ts";
import { copyAddress, copyPeers, entriesByNode, type PeerAddress } from "./peer-address.ts";
import { checkRequestOptions, type PeerRequestOptions, PeerRequests } from "./peer-requests.ts";
import type { ConnectionEvent, RefusalEvent } from "./ports.ts";

/**
 * The TCP network between the nodes of a cluster.
 *
 * There is one connection per ordered pair of nodes and channel, dialed by the sender. Messages flow from dialer to
 * acceptor, and pings flow both ways. Raft and replication never share a connection, so heartbeats never wait for
 * record batches. Within a connection, messages arrive in order or not at all.
 */
export class TcpPeerNetwork {
  /**
   * Sends Raft messages. If a peer is down or slow, the newest are kept. Messages to unknown nodes are dropped. `send`
   * throws `invalidOptions` if the message is malformed. It calls `onSent` once the socket no longer reads the message's
   * bytes, and never for a dropped message.
   */
  readonly raft: { send(message: Message, onSent?: () => void): void };
  /** Sends replication messages, with back-pressure. `send` throws `invalidOptions` if the message is malformed. */
  readonly replication: ReplicationNetwork;
  readonly #context: Context;
  readonly #listen: PeerAddress;
  readonly #acceptor: Acceptor;
  readonly #requests: PeerRequests;
  #peers = new Map<number, Peer>();
  #isStarted = false;
  #cancelTick: (() => void) | null = null;
  #isClosed = false;
  #authenticationError: string | null = null;
  #listening: Promise<{ port: number }> | null = null;
  #closing: Promise<void> | null = null;
  /** Collects the errors of `onConnection` while `setPeers` closes connections. Null at other times. */
  #handlerErrors: unknown[] | null = null;

  /**
   * Creates the network without opening any socket.
   *
   * @throws {@link TransportError} `invalidOptions`.
   */
  constructor(options: TcpPeerNetworkOptions) {
    this.#context = contextOf(options);
    this.#listen = copyAddress(options.listen, "listen");
    this.#requests = new PeerRequests(this.#context);
    this.#acceptor = new Acceptor(this.#context, {
      isPeer: (node) => this.#peers.has(node),
      handlers: this.#acceptorHandlers(),
    });
    this.raft = { send: (message, onSent) => this.#sendRaft(message, onSent) };
    this.replication = { send: (node, message, onSent) => this.#sendReplication(node, message, onSent) };
    this.setPeers(options.peers ?? new Map());
  }

  /**
   * Starts accepting peers immediately. Repeated calls return the same result, except that a failed attempt is retried.
   *
   * @returns The bound port.
   * @throws {@link TransportError} `listenFailed`, or `closed` after {@link close}.
   */
  async listen(): Promise<{ port: number }> {
    if (this.#isClosed) throw closed();
    this.#listening ??= this.#acceptor.listen(this.#listen);
    // Start before the await, because a connection may arrive before it resumes.
    this.#startTicking();
    try {
      return await this.#listening;
    } catch (error) {
      this.#listening = null;
      if (!this.#isStarted) this.#stopTicking();
      throw error;
    }
  }

  /** Dials every peer, and dials again whenever a connection is lost. */
  start(): void {
    if (this.#isClosed || this.#isStarted) return;
    this.#isStarted = true;
    this.#startTicking();
    for (const peer of this.#peers.values()) peer.start();
  }

  /**
   * Replaces the set of peers. Closes the connections of removed peers and those to outdated addresses, and keeps all
   * others.
   *
   * @throws {@link TransportError} `invalidOptions`, in which case nothing changes.
   * @throws what `onConnection` throws, after the change is complete.
   */
  setPeers(addresses: ReadonlyMap<number, PeerAddress>): void {
    const checked = copyPeers(addresses);
    if (this.#isClosed) return;
    const before = this.#peers;
    this.#peers = new Map();
    for (const [node, { host, port }] of checked) {
      if (node === this.#context.identity.nodeId) continue;
      const known = before.get(node);
      const stays = known?.address.host === host && known.address.port === port;
      this.#peers.set(node, stays ? known : this.#newPeer(node, { host, port }));
    }
    const errors = this.#stopReplaced(before);
    if (this.#isStarted) for (const peer of this.#peers.values()) peer.start();
    if (errors.length > 0) throw errors.length === 1 ? errors[0] : new AggregateError(errors, "onConnection threw");
  }

  /** Returns the errors of `onConnection`. If one ended the loop, the remaining old peers would be redialed forever. */
  #stopReplaced(before: ReadonlyMap<number, Peer>): unknown[] {
    const outer = this.#handlerErrors;
    const errors: unknown[] = [];
    this.#handlerErrors = errors;
    for (const [node, peer] of before) {
      if (this.#peers.get(node) === peer) continue;
      const isMoved = this.#peers.has(node);
      const error = new TransportError("peerRemoved", isMoved ? "its address has changed" : "it is no longer a peer");
      peer.stop(error);
      if (!isMoved) this.#acceptor.remove(node, error);
    }
    this.#handlerErrors = outer;
    return errors;
  }

  /**
   * Sets the cluster instance id, which is sent with every Raft message from now on. It distinguishes two Raft groups
   * that were bootstrapped with the same cluster id. In `[0, 2^53)`; 0 means unspecified. The network does not
   * interpret it.
   *
   * @throws {@link TransportError} `invalidOptions`.
   */
  setClusterInstanceId(clusterInstanceId: number): void {
    checkInteger(clusterInstanceId, "the cluster instance id");
    this.#context.clusterInstanceId = clusterInstanceId;
  }

  /**
   * Sets how many times this node's storage has been opened, including now. Storage restored from an older copy reports
   * a lower count than before. Peers receive it in {@link ConnectionEvent.directoryStarts}. Call it before
   * {@link start}. 0 means unspecified.
   *
   * @throws {@link TransportError} `invalidOptions`.
   */
  setDirectoryStarts(starts: number): void {
    checkInteger(starts, "starts");
    this.#context.directoryStarts = starts;
  }

  /**
   * Sets the incarnation that is registered for each node. If two processes use one node id, the one that connected
   * first normally keeps its connections. The registered process is always accepted, and replaces the other one.
   *
   * @throws {@link TransportError} `invalidOptions`.
   */
  setRegisteredIncarnations(incarnations: ReadonlyMap<number, number>): void {
    for (const [, incarnation] of entriesByNode(incarnations, "incarnations")) {
      if (typeof incarnation !== "number") throw mismatch("an incarnation", "a number", incarnation);
    }
    checkMethods(incarnations, "incarnations", ["get"]);
    this.#context.registeredIncarnations = incarnations;
  }

  /**
   * Sends a peer request to an address. The receiver need not be a peer or know this node, so a joining node uses this
   * to find its cluster. The application defines the contents. A request may have up to 512 bytes unless `moreFollow`
   * is set, and a response up to 1 MiB, including up to 10 bytes of framing. A larger request fails with
   * `frameTooLarge`.
   *
   * @param done Called once, asynchronously, with the response or an error. Not called after {@link close}, even for a
   * request in flight, so if you wrap this in a promise, reject it yourself when you close the network.
   * @throws {@link TransportError} `invalidOptions`.
   */
  ask(
    address: PeerAddress,
    request: Uint8Array,
    done: (result: Uint8Array | TransportError) => void,
    options?: PeerRequestOptions,
  ): void {
    const to = copyAddress(address, "address");
    checkBytes(request, "the request");
    checkFunction(done, "done");
    if (options !== undefined) checkRequestOptions(options);
    if (this.#isClosed) return;
    const complete = (result: Uint8Array | TransportError) => {
      if (!(result instanceof TransportError)) this.#authenticationError = null;
      else if (isAuthenticationFailure(result)) this.#authenticationError = result.message;
      if (!this.#isClosed) done(result);
    };
    this.#requests.ask(to, this.#toQueue(request), complete, options);
  }

  /** Returns the current status of every peer. */
  status(): PeerStatus[] {
    return [...this.#peers.values()].map((peer) =>
      peer.status((channel) => this.#acceptor.connection(peer.node, channel) !== undefined),
    );
  }

  /**
   * Why this node and another one failed to authenticate each other, for example because their secrets or certificates
   * differ. Null if no peer connection has such an error and no request has had one since the last response.
   */
  get distrust(): string | null {
    const errors = this.status().flatMap(({ error }) => error ?? []);
    return errors.find(isAuthenticationFailure)?.message ?? this.#authenticationError;
  }

  /** Number of handshakes that this node has rejected. */
  get refusals(): number {
    return this.#acceptor.refusals;
  }

  /**
   * Flushes the queues for up to `closeTimeoutMs`, then closes every connection. No handler is called after this call.
   *
   * @returns Resolves when every socket is closed and the port is free.
   */
  close(): Promise<void> {
    // Set first, so that closing the connections triggers no handler.
    this.#isClosed = true;
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Returns whether the last attempt to connect to a peer failed with ECONNREFUSED, as after its process has ended. */
  isPortClosed(node: number): boolean {
    checkNodeId(node, "node");
    return this.#peers.get(node)?.raft.connection.isPortClosed === true;
  }

  async #close(): Promise<void> {
    const { timers, limits, sockets } = this.#context;
    this.#stopTicking();
    const peers = [...this.#peers.values()];
    for (const peer of peers) peer.finish(closed());
    const cancelTimeout = timers.set(() => {
      for (const peer of peers) peer.stop(closed());
    }, limits.closeTimeoutMs);
    this.#requests.endAll(closed());
    this.#acceptor.endAll(closed());
    await this.#acceptor.close();
    await sockets.allClosed();
    cancelTimeout();
  }

  #sendRaft(message: Message, onSent?: () => void): void {
    checkRaftMessage(message, this.#context.identity.nodeId);
    if (!this.#isClosed) this.#peers.get(message.to)?.raft.send(message, onSent);
  }

  #sendReplication(node: number, message: ReplicationMessage, onSent?: () => void): boolean {
    checkReplicationMessage(node, message);
    const peer = this.#peers.get(node);
    return !this.#isClosed && peer !== undefined && peer.replication.send(message, onSent);
  }

  #toQueue(bytes: Uint8Array): Uint8Array {
    return this.#context.zeroCopy ? bytes : Buffer.from(bytes);
  }

  #newPeer(node: number, address: PeerAddress): Peer {
    return new Peer(this.#context, { node, address, handlers: this.#peerHandlers() });
  }

  #startTicking(): void {
    if (this.#cancelTick !== null || this.#isClosed) return;
    const tick = (): void => {
      this.#cancelTick = this.#context.timers.set(tick, this.#context.limits.pingIntervalMs);
      for (const peer of this.#peers.values()) peer.tick();
      this.#acceptor.tick();
      this.#requests.tick();
    };
    this.#cancelTick = this.#context.timers.set(tick, this.#context.limits.pingIntervalMs);
  }

  #stopTicking(): void {
    this.#cancelTick?.();
    this.#cancelTick = null;
  }

  #peerHandlers(): PeerHandlers {
    return {
      onUp: ({ node }, channel, incarnation) =>
        this.#report({ node, channel, direction: "outgoing", state: "up", incarnation, error: null }),
      onDown: ({ node }, channel, incarnation, error) =>
        this.#report({ node, channel, direction: "outgoing", state: "down", incarnation, error }),
      onRefused: ({ node, where }, { refusal }) =>
        this.#reportRefused({ direction: "outgoing", node, address: where, reason: refusal! }),
      onReplicationWritable: (node) => {
        if (!this.#isClosed) this.#context.handlers.onReplicationWritable?.(node);
      },
    };
  }

  #acceptorHandlers(): AcceptorHandlers {
    return {
      onUp: ({ node, channel, incarnation, featureLevel, directoryId, directoryStarts }) => {
        const peer = { node, channel, incarnation, featureLevel, directoryId, directoryStarts };
        this.#report({ ...peer, direction: "incoming", state: "up", error: null });
        this.#peers.get(node)?.onPeerConnected(incarnation);
      },
      onDown: ({ node, channel, incarnation }, error) =>
        this.#report({ node, channel, direction: "incoming", state: "down", incarnation, error }),
      onRefused: (event) => this.#reportRefused(event),
      onReceived: (node, channel, byteCount) => {
        const counters = this.#peers.get(node)?.received[channel];
        if (counters === undefined) return;
        counters.messages += 1;
        counters.bytes += byteCount;
      },
      onPeerRequest: (request, respond) => {
        const { handlers } = this.#context;
        handlers.onPeerRequest?.(request, (response) => {
          checkBytes(response, "the response");
          respond(this.#toQueue(response));
        });
      },
      onRaftMessage: (message, clusterInstanceId) => this.#context.handlers.onRaftMessage?.(message, clusterInstanceId),
      onReplicationMessage: (node, message, release) => {
        const { handlers } = this.#context;
        // A handler that forwards all of its arguments gets no third one unless there is a pool.
        if (release === undefined) handlers.onReplicationMessage?.(node, message);
        else handlers.onReplicationMessage?.(node, message, release);
      },
    };
  }

  #report(event: ConnectionEvent): void {
    if (this.#isClosed) return;
    try {
      this.#context.handlers.onConnection?.(event);
    } catch (error) {
      if (this.#handlerErrors === null) throw error;
      this.#handlerErrors.push(error);
    }
  }

  #reportRefused(event: RefusalEvent): void {
    if (!this.#isClosed) this.#context.handlers.onRefused?.(event);
  }
}

function closed(): TransportError {
  return new TransportError("closed", "this node is shutting down");
}
