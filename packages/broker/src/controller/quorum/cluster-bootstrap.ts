/**
 * Decides whether this node bootstraps the cluster. A node with an empty Raft log cannot tell whether it is new or has
 * lost its disk, so it queries every other initial voter before it takes part in elections:
 *
 * - No node has a cluster, or only one that this node has not joined yet: it takes part.
 * - A node knows a cluster in which this node had another data directory: it must join instead (`cluster-finder.ts`).
 *   Only a new response from that node, or a restart, changes this decision.
 * - Some nodes do not respond: it waits. With `cluster.bootstrap.policy=majority`, a majority bootstraps after a
 *   limited time, unless a node listens but does not respond yet (it is recovering or stalled).
 *
 * The configuration does not name the nodes that joined later, but they keep dialing this node's address. It therefore
 * listens for a while before it bootstraps, and treats each such caller like a voter until the caller falls silent.
 *
 * With the policy `never`, or if any initial voter has other evidence of a cluster, the node only waits to join.
 *
 * Queries continue until the log has entries, because a previously unreachable node may know more.
 */
import { ProtocolError } from "@chronik/kafka-protocol";
import type { MessageLoop, NodeId } from "@chronik/raft-core";
import { type Scope, sleep, type Task, TaskSlot } from "@chronik/wal/internal";
import { ALLOW_ANONYMOUS, type BootstrapPolicy } from "../../config/index.ts";
import { NO_NODE } from "../../metadata/index.ts";
import type { Address, Clock, Logger, PeerNetwork } from "../../ports.ts";
import { type Introduction, type Knowledge, knowledgeOfEmpty, sendIntroduction } from "./peer-requests.ts";

/**
 * How long a majority waits for the other initial voters. Nodes started together come up within seconds of each other,
 * and a missing node must not block the first start forever.
 */
export const INITIAL_VOTERS_WAIT_MS = 5000;
/** A node dials its peers at least once per second. This leaves time for an attempt that hangs or is lost. */
const CALLERS_WAIT_MS = 3000;
const INTERVAL_MS = 100;
/** Interval after the decision is made. */
const DECIDED_INTERVAL_MS = 1000;
/** Time for the other voters to decide too, so that the first can campaign without waiting for an election timeout. */
const CAMPAIGN_AFTER_MS = 50;
/** Shorter waits are not logged. */
const LOG_WAIT_AFTER_MS = 1000;
const LISTENING = "checking whether the nodes of an existing cluster connect to this node";

export interface ClusterBootstrapOptions {
  readonly introduction: () => Introduction;
  /** The initial voters, including this node. */
  readonly voters: ReadonlyMap<NodeId, Address>;
  readonly policy: BootstrapPolicy;
  /** Whether to give callers time to connect. */
  readonly awaitsCallers: boolean;
  /** See `BrokerOptions.clusterEvidence`. */
  readonly evidence: string | null;
  readonly loop: Pick<MessageLoop, "status" | "setInitialVoters" | "campaign">;
  readonly network: Pick<PeerNetwork, "ask">;
  readonly clock: Clock;
  readonly scope: Scope;
  readonly logger: Logger;
}

/** A node that has contacted this one, and is not an initial voter. */
interface Caller {
  /** Null if it has only dialed, and has not introduced itself. */
  readonly address: Address | null;
  /** Monotonic time of its last call. */
  readonly atMs: number;
}

export class ClusterBootstrap {
  readonly #options: ClusterBootstrapOptions;
  readonly #others: readonly NodeId[];
  readonly #callers = new Map<NodeId, Caller>();
  readonly #responses = new Map<NodeId, Knowledge>();
  readonly #inFlight = new Set<NodeId>();
  /** Nodes that accept connections but do not respond yet. */
  readonly #starting = new Set<NodeId>();
  readonly #checks: TaskSlot;
  #decision: "undecided" | "bootstraps" | "joins" = "undecided";
  #startedMs = 0;
  /** Since when a majority has been available; null while there is none. */
  #majoritySinceMs: number | null = null;
  #loggedBlocker: string | null = null;

  constructor(options: ClusterBootstrapOptions) {
    this.#options = options;
    this.#checks = new TaskSlot(options.scope);
    const { nodeId } = options.introduction();
    this.#others = [...options.voters.keys()].filter((voter) => voter !== nodeId);
  }

  /** Whether this node has yet to decide between bootstrapping and joining. */
  get isUndecided(): boolean {
    return this.#checks.isRunning && this.#decision === "undecided";
  }

  /** Why this node does not start a cluster yet, and what the operator can do; null once it has decided. */
  get blocker(): string | null {
    if (!this.isUndecided) return null;
    const { policy, evidence } = this.#options;
    const mount = "If this node had data, mount its disk or correct log.dirs, and restart it";
    if (policy === "never") {
      return (
        `the data directory is empty and cluster.bootstrap.policy is never, so this node waits for an existing ` +
        `cluster. ${mount}. To start a new cluster, set the policy to all`
      );
    }
    if (evidence !== null) return "this node waits to join an existing cluster";
    const witnesses = this.#thatResponded("evidence");
    if (witnesses.length > 0) {
      return `the data directory is empty, but a cluster exists according to the log of ${nodesText(witnesses)}. ${mount}`;
    }
    const differing = this.#thatResponded("mismatch");
    if (differing.length > 0) {
      return (
        `this node and ${nodesText(differing)} differ in whether their clients need credentials; check listeners, ` +
        `listener.security.protocol.map and ssl.client.auth, or set ${ALLOW_ANONYMOUS}=true on the open nodes`
      );
    }
    const callers = this.#silentCallers();
    if (callers.length > 0) {
      const who = callers.includes(NO_NODE)
        ? "a node with other credentials or another cluster id"
        : nodesText(callers);
      return (
        `the data directory is empty, but this node keeps getting connections from ${who}. ` +
        `${mount}. If the disk is lost, restart it with an empty data directory and the cluster's cluster.id, secret ` +
        "and controller.quorum.bootstrap.servers (--join). To start a new cluster, stop those nodes"
      );
    }
    if (this.#silent().length === 0) return LISTENING;
    const missing = [
      ...this.#silent().filter((node) => !this.#starting.has(node)),
      ...Array.from(this.#starting, (node) => `${node} (starting)`),
    ].join(", ");
    const waiting = `waiting for the other voters before starting a new cluster: no response from node ${missing}`;
    if (policy === "majority") return waiting;
    const why = "The data directory is empty, and a new cluster needs every initial voter";
    return `${waiting}. ${why}. ${mount}. Otherwise start the missing nodes`;
  }

  start(): void {
    this.#startedMs = this.#options.clock.monotonicMs();
    this.#checks.start(this.#run());
  }

  /** Called on a request from another initial voter, which implies that its log is empty. */
  askedBy(voter: Introduction): void {
    if (!this.#checks.isRunning || !this.#others.includes(voter.nodeId)) return;
    this.#onResponse(voter.nodeId, knowledgeOfEmpty(voter, this.#options.introduction()));
  }

  /**
   * Called when a node has introduced itself, or has dialed this one as its peer and was rejected.
   *
   * @param node `NO_NODE` if it did not get as far as identifying itself.
   * @param address Null if it has only dialed.
   */
  calledBy(node: NodeId, address: Address | null): void {
    const { voters, clock } = this.#options;
    if (!this.#checks.isRunning || voters.has(node)) return;
    // It may be another initial voter, for which the policy decides.
    if (node === NO_NODE && this.#others.length > 0) return;
    const known = address ?? this.#callers.get(node)?.address ?? null;
    this.#callers.set(node, { address: known, atMs: clock.monotonicMs() });
  }

  *#run(): Task {
    for (;;) {
      const { configurationIndex, lastIndex } = this.#options.loop.status();
      if (configurationIndex > 0 || (lastIndex > 0 && this.#decision !== "undecided")) return;
      const delayMs = this.#decision === "undecided" ? INTERVAL_MS : DECIDED_INTERVAL_MS;
      this.#check();
      yield* sleep(delayMs);
    }
  }

  #check(): void {
    const { voters, clock } = this.#options;
    for (const node of this.#others) this.#ask(node, voters.get(node)!);
    for (const [node, { address, atMs }] of this.#callers) {
      const hasLeft = clock.monotonicMs() - atMs >= CALLERS_WAIT_MS && this.#responses.get(node) !== "closed";
      if (hasLeft) this.#callers.delete(node);
      else if (address !== null) this.#ask(node, address);
    }
    this.#decide();
    this.#logBlocker();
  }

  #ask(node: NodeId, address: Address): void {
    const { network, introduction, logger } = this.#options;
    if (this.#inFlight.has(node)) return;
    this.#inFlight.add(node);
    sendIntroduction(network, address, introduction(), (result) => {
      this.#inFlight.delete(node);
      if (!this.#checks.isRunning) return;
      try {
        if (result instanceof ProtocolError) throw result;
        if (result instanceof Error) this.#onNoResponse(node, result);
        else this.#onResponse(node, result.knowledge ?? "closed");
      } catch (error) {
        logger.warn("invalid response from another node", { node, reason: (error as Error).message });
        this.#onNoResponse(node, error as Error);
      }
    });
  }

  #onResponse(node: NodeId, knowledge: Knowledge): void {
    // Without another initial voter, any metadata log descends from one that this node had.
    this.#responses.set(node, knowledge === "open" && this.#others.length === 0 ? "closed" : knowledge);
    this.#starting.delete(node);
    this.#decide();
  }

  #onNoResponse(node: NodeId, error: Error & { readonly code?: unknown }): void {
    if (this.#responses.get(node) !== "closed") this.#responses.delete(node);
    if (error.code === "handshakeTimeout" && this.#others.includes(node)) this.#starting.add(node);
    else this.#starting.delete(node);
    this.#decide();
  }

  #decide(): void {
    const clusterNodes = this.#thatResponded("closed");
    if (clusterNodes.length > 0) return this.#join(clusterNodes);
    const { clock, voters, policy, evidence, awaitsCallers } = this.#options;
    if (this.#decision === "bootstraps" || policy === "never" || evidence !== null) return;
    if (this.#thatResponded("evidence").length > 0 || this.#thatResponded("mismatch").length > 0) return;
    const silent = this.#silent();
    const nowMs = clock.monotonicMs();
    if (this.#starting.size > 0 || 2 * (voters.size - silent.length) <= voters.size) this.#majoritySinceMs = null;
    else this.#majoritySinceMs ??= nowMs;
    const hasWaited = this.#majoritySinceMs !== null && nowMs - this.#majoritySinceMs >= INITIAL_VOTERS_WAIT_MS;
    if ((awaitsCallers && nowMs - this.#startedMs < CALLERS_WAIT_MS) || this.#silentCallers().length > 0) return;
    if (silent.length === 0 || (hasWaited && policy === "majority")) this.#bootstrap(silent);
  }

  #bootstrap(silent: readonly NodeId[]): void {
    const { loop, voters, logger, scope } = this.#options;
    this.#decision = "bootstraps";
    if (!loop.setInitialVoters([...voters.keys()])) return;
    const first = [...voters.keys()].find((voter) => !silent.includes(voter));
    if (first !== undefined && !this.#others.includes(first)) scope.run(this.#campaignSoon());
    if (silent.length === 0) return;
    logger.warn(
      `no response from ${nodesText(silent)} within ${INITIAL_VOTERS_WAIT_MS / 1000} s: the remaining voters start a ` +
        "new cluster, unless one exists already; a node with data of an earlier cluster will not join it",
      { nodes: silent },
    );
  }

  /** Campaigns only if no leader has appeared yet. */
  *#campaignSoon(): Task {
    const { loop } = this.#options;
    yield* sleep(CAMPAIGN_AFTER_MS);
    if (this.#decision === "bootstraps" && loop.status().lastIndex === 0) loop.campaign();
  }

  #join(clusterNodes: readonly NodeId[]): void {
    const { loop, logger } = this.#options;
    if (this.#decision === "joins") return;
    if (!loop.setInitialVoters([])) return this.#checks.cancel();
    this.#decision = "joins";
    SIMULATION: globalThis.chronikSometimes?.("an initial voter that lost its disk does not bootstrap");
    logger.warn(
      `this data directory is empty, but according to ${nodesText(clusterNodes)}, this node belonged to a cluster with ` +
        "another data directory: it waits to join that cluster again",
      { nodes: clusterNodes },
    );
  }

  #thatResponded(knowledge: Knowledge): NodeId[] {
    return [...this.#responses.keys()].filter((node) => this.#responses.get(node) === knowledge);
  }

  #silent(): NodeId[] {
    return this.#others.filter((node) => !this.#responses.has(node));
  }

  #silentCallers(): NodeId[] {
    return [...this.#callers.keys()].filter((node) => !this.#responses.has(node));
  }

  #logBlocker(): void {
    const { clock, logger, evidence } = this.#options;
    const { blocker } = this;
    if (blocker === null || blocker === this.#loggedBlocker) return;
    if (clock.monotonicMs() - this.#startedMs < LOG_WAIT_AFTER_MS) return;
    this.#loggedBlocker = blocker;
    // The evidence names paths and buckets, and the blocker is also shown to unauthenticated health checks.
    logger[blocker === LISTENING ? "info" : "warn"](evidence === null ? blocker : `${blocker}: ${evidence}`);
  }
}

export function nodesText(nodes: readonly NodeId[]): string {
  return `${nodes.length === 1 ? "node" : "nodes"} ${nodes.toSorted((a, b) => a - b).join(", ")}`;
}
