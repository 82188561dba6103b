import type { BrokerNode, BrokerNodeInit, InterceptRequest } from "@chronik/broker";
import { formatAddress } from "@chronik/common";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import type { NodeRegistry } from "../../schema-registry/node-registry.ts";
import { untilAllKnow } from "../until-replicated.ts";
import { ControlError } from "./control-error.ts";
import { ControlledBroker } from "./controlled-broker.ts";
import { Gate } from "./gate.ts";
import { sendLocalRequest } from "./local-request.ts";
import type { SkippedTime } from "./skipped-time.ts";

interface LocalNode {
  readonly broker: ControlledBroker;
  readonly gate: Gate;
  /** Aborted when the node stops or is paused, which cancels the wait for its responses. */
  requests: AbortController;
}

export interface LocalNodesOptions {
  readonly time: SkippedTime;
  /** Returns the request interceptor for a node. */
  readonly interceptOf: (nodeId: number) => InterceptRequest;
}

/** Tracks the brokers that are running in this process and sends requests to them. */
export class LocalNodes {
  readonly #options: LocalNodesOptions;
  readonly #running = new Map<number, LocalNode>();
  readonly #registries = new Map<number, () => NodeRegistry | undefined>();

  constructor(options: LocalNodesOptions) {
    this.#options = options;
  }

  /** Called by `ChronikNode` each time a node starts. */
  readonly createBroker = (init: BrokerNodeInit): BrokerNode => {
    const { time, interceptOf } = this.#options;
    const { nodeId } = init.options;
    const gate = new Gate();
    const clientTime = {
      get skippedMs() {
        return time.skippedMs;
      },
      timers: gate.timers(time.timers),
      expirationTimers: gate.timers(time.expirationTimers),
      recordsNowMs: (nowMs: number, ageMs: number) => time.recordsNowMs(nowMs, ageMs),
    };
    const ports = { ...init.ports, timers: gate.timers(init.ports.timers), clientTime, intercept: interceptOf(nodeId) };
    const onShutdown = () => {
      abortRequests(node, `node ${nodeId} was stopped before it responded`);
      if (this.#running.get(nodeId) === node) this.#running.delete(nodeId);
    };
    const broker = new ControlledBroker({ ...init, ports }, gate, onShutdown);
    const node: LocalNode = { broker, gate, requests: new AbortController() };
    this.#running.set(nodeId, node);
    return broker;
  };

  /** The ids of the nodes that are running and not paused. */
  get responsive(): readonly number[] {
    return [...this.#running].filter(([, { gate }]) => !gate.isClosed).map(([nodeId]) => nodeId);
  }

  /** The advertised address of each running node's first client listener, in order of node id. */
  get addresses(): string[] {
    const nodes = [...this.#running].sort(([one], [other]) => one - other);
    return nodes.flatMap(([, { broker }]) => broker.endpoints.slice(0, 1).map(formatAddress));
  }

  /** Resolves when every responsive node has applied the metadata that any of them has now. */
  untilMetadataApplied(): Promise<void> {
    return untilAllKnow(this.responsive.map((nodeId) => this.#require(nodeId).broker));
  }

  /** Tells where to find a node's schema registry. */
  setRegistry(nodeId: number, registry: () => NodeRegistry | undefined): void {
    this.#registries.set(nodeId, registry);
  }

  /** The schema registry of a responsive node, or undefined if there is none. */
  get registry(): NodeRegistry | undefined {
    return this.responsive.map((nodeId) => this.#registries.get(nodeId)?.()).find((registry) => registry?.url);
  }

  pause(nodeId: number): void {
    const node = this.#require(nodeId);
    node.gate.close();
    abortRequests(node, `node ${nodeId} was paused before it responded`);
  }

  resume(nodeId: number): void {
    this.#require(nodeId).gate.open();
  }

  /** Call before stopping the nodes, which would otherwise wait for the paused ones. */
  resumeAll(): void {
    for (const { gate } of this.#running.values()) gate.open();
  }

  /**
   * Sends a client request that bypasses injected faults.
   *
   * @throws ControlError NOT_NOW if the node is unavailable and another may take over, or NOT_RUNNING if it stops while
   * the request is in flight.
   */
  async request<Api extends AnyApi>(
    nodeId: number,
    api: Api,
    body: RequestInputOf<Api>,
    version: number = api.versionMax,
  ): Promise<ResponseOf<Api>> {
    const { broker, requests } = this.#requireResponsive(nodeId);
    const listener = broker.endpoints[0]?.listener ?? "";
    return sendLocalRequest(broker, listener, { api, version, body, signal: requests.signal });
  }

  /** Sends the request to any responsive node. */
  requestAny<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, version?: number): Promise<ResponseOf<Api>> {
    const [nodeId] = this.responsive;
    if (nodeId !== undefined) return this.request(nodeId, api, body, version);
    return Promise.reject(new ControlError("NOT_RUNNING", "no node is running: all are stopped or paused"));
  }

  /**
   * Runs an operation directly on a node's broker, and resolves with the value that it passes to `done`.
   *
   * @throws ControlError as {@link request} does.
   */
  async call<Result>(
    nodeId: number,
    operation: (broker: BrokerNode, done: (result: Result) => void) => void,
  ): Promise<Result> {
    const node = this.#requireResponsive(nodeId);
    const { signal } = node.requests;
    let abort = () => {};
    return new Promise<Result>((resolve, reject) => {
      abort = () => reject(signal.reason);
      signal.addEventListener("abort", abort);
      operation(node.broker, resolve);
    }).finally(() => signal.removeEventListener("abort", abort));
  }

  #require(nodeId: number): LocalNode {
    const node = this.#running.get(nodeId);
    if (node === undefined) throw new ControlError("NOT_RUNNING", `node ${nodeId} is not running`);
    return node;
  }

  #requireResponsive(nodeId: number): LocalNode {
    const node = this.#running.get(nodeId);
    if (node !== undefined && !node.gate.isClosed) return node;
    const why = node === undefined ? "is not running in this process" : "is paused";
    throw new ControlError("NOT_NOW", `the responsible node ${nodeId} ${why}`);
  }
}

function abortRequests(node: LocalNode, why: string): void {
  node.requests.abort(new ControlError("NOT_RUNNING", why));
  node.requests = new AbortController();
}
