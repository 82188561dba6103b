import { isDeepStrictEqual } from "node:util";
import type { BrokerNode, Logger, SubjectDirectory } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { within } from "@chronik/client";
import { formatAddress, isLoopback, isWildcard, LOOPBACK, nodeClock } from "@chronik/common";
import type { RegistryRequest, RegistryResponse } from "@chronik/schema-registry/serde";
import { HttpAuthenticator, type ListenerGuard, ListenerTls } from "@chronik/security";
import { TurnBudget } from "@chronik/wal/internal";
import { nodeTimers } from "@chronik/wal/node";
import { type HeldPort, probeAddress } from "../adapters/held-port.ts";
import { listenError } from "../adapters/tcp-servers.ts";
import {
  CONTEXTS_SETTING,
  REGISTRY_LISTENER,
  REGISTRY_SETTING,
  type SchemaRegistryConfig,
} from "../config/schema-registry.ts";
import type { RegistryCounts } from "../telemetry/registry-metrics.ts";
import { readVersion } from "../version.ts";
import { brokerLog, copy } from "./broker-log.ts";
import type { Caller, ClientCredentials, NodeCalls, RegistryTls } from "./calls.ts";
import { registryTlsOf } from "./listener-trust.ts";
import { RegistryAudit } from "./registry-audit.ts";
import { type RegistryThread, type StartThread, startThread } from "./registry-thread.ts";

/** The share of one event loop turn that the registry's calls get. */
const TURN_MS_MAX = 2;
/** Charged for the part of a call that cannot be measured, because it runs in promise callbacks after the turn. */
const CONTINUATION_MS = 0.05;

export const REGISTRY_PURPOSE = { what: "schema registry", setting: `${REGISTRY_SETTING} (--schema-registry)` };

/** How long shutdown waits for the responses to requests that were already received. */
const DRAIN_MS_MAX = 2000;
const RESTART_DELAY_MS = 1000;
/** Interval at which changed settings, such as reloaded certificates, are passed to the registry's thread. */
const REFRESH_INTERVAL_MS = 1000;

const OTHER_CONTEXTS_REMEDY = `keep their clients on another registry, then set ${CONTEXTS_SETTING}=true on all nodes`;

type Broker = Pick<BrokerNode, "allowsSubject" | "hasAcls" | "credentials" | "schemaLog">;

export interface NodeRegistryOptions {
  readonly config: SchemaRegistryConfig;
  readonly clusterId: string;
  /** The id after which new schemas continue, if the cluster is a fork. */
  readonly forkSchemaId?: number | undefined;
  readonly logger: Logger;
  /** Returns the current broker, or undefined before its recovery. */
  readonly broker: () => Broker | undefined;
  readonly guards: readonly ListenerGuard[];
  readonly hasAcls: boolean;
  readonly connectionsMax: number;
  /** A port that is already reserved for the listener. */
  readonly port?: HeldPort | undefined;
  readonly startThread?: StartThread;
}

/**
 * A node's handle on its schema registry, which runs on its own thread so that no schema can stall the broker. The
 * thread keeps no state that is not in the log, so after a failure it is restarted on the same port.
 */
export class NodeRegistry implements SubjectDirectory {
  /** Number of thread failures. */
  restarts = 0;
  /** Requests whose credentials were rejected. */
  failedAuthentications = 0;
  problem: string | null = null;
  readonly #options: NodeRegistryOptions;
  readonly #tls: ListenerTls | undefined;
  readonly #authenticator: HttpAuthenticator;
  readonly #limitedLog: LimitedLog;
  readonly #audit: RegistryAudit;
  readonly #budget = new TurnBudget(nodeTimers, TURN_MS_MAX);
  readonly #hasAcls = new Int32Array(new SharedArrayBuffer(4)).fill(1);
  readonly #refreshTimer: NodeJS.Timeout;
  #thread: Promise<RegistryThread>;
  #sentTls: RegistryTls | null = null;
  #restartTimer: NodeJS.Timeout | undefined;
  /** Null until the listener is open. */
  #port: number | null = null;
  #isStopping = false;

  private constructor(options: NodeRegistryOptions, tls: ListenerTls | undefined) {
    const { config, logger, guards } = options;
    this.#options = options;
    this.#tls = tls;
    this.#limitedLog = new LimitedLog({ logger, clock: nodeClock });
    this.#audit = new RegistryAudit(logger);
    this.#authenticator = new HttpAuthenticator({
      sasl: guards.find(({ listener }) => listener.name === config.saslListener)?.sasl,
      credentials: () => this.#broker().credentials(),
      tls,
      allowsAnonymous: config.allowsAnonymous,
    });
    this.#thread = this.#startThread();
    this.#refreshTimer = setInterval(() => this.#refresh(), REFRESH_INTERVAL_MS).unref();
  }

  /**
   * Checks the port, loads the certificate and starts the thread, but does not accept connections yet.
   *
   * @throws ServerError (ADDRESS_NOT_USABLE or INVALID_CONFIGURATION).
   */
  static async plan(options: NodeRegistryOptions): Promise<NodeRegistry> {
    const { config, logger, port } = options;
    const { address, isPortOptional, security } = config;
    if (port === undefined && !isPortOptional) await probeAddress(address, REGISTRY_PURPOSE);
    const tls = security && (await ListenerTls.open({ listener: REGISTRY_LISTENER, security, logger }));
    return new NodeRegistry(options, tls ?? undefined);
  }

  /** The registry's listener, if it uses TLS. Its clients' certificates must not pass as those of nodes either. */
  get guards(): readonly ListenerGuard[] {
    const { security, follows } = this.#options.config;
    return security
      ? [{ listener: { name: REGISTRY_LISTENER, security, follows }, tls: this.#tls, sasl: undefined }]
      : [];
  }

  /** The URL for clients on this host, or null until the listener is open. */
  get url(): string | null {
    const { host } = this.#options.config.address;
    return this.#urlAt(isWildcard(host) ? LOOPBACK : host);
  }

  /** Like {@link url}, but with the bind address, from which a remote client can tell whether it can connect. */
  get boundUrl(): string | null {
    return this.#urlAt(this.#options.config.address.host || "0.0.0.0");
  }

  /** @throws ServerError (ADDRESS_NOT_USABLE) if the address cannot be bound. */
  async listen(): Promise<void> {
    const { config, port: held } = this.#options;
    const { channel } = await this.#thread;
    // The node has loaded its metadata since the thread started.
    this.#refresh();
    const port = held?.port ?? config.address.port;
    await held?.release();
    try {
      this.#port = await channel.call("listen", port).catch((error: Error) => {
        if (config.isPortOptional && held === undefined) return channel.call("listen", 0);
        throw error;
      });
    } catch (error) {
      throw listenError(error, { ...config.address, port }, REGISTRY_PURPOSE);
    }
  }

  hasSchema(subject: string, id: number | string, done: (result: boolean | Error) => void): void {
    const schema = typeof id === "number" ? { id } : { guid: id };
    this.#thread.then(({ channel }) => channel.call("hasSchema", subject, schema)).then(done, done);
  }

  addRecords(
    ...[records, { principal, clientHost }, done]: Parameters<Required<SubjectDirectory>["addRecords"]>
  ): void {
    const copies = records.map(({ key, value }) => ({ key: copy(key), value: copy(value) }));
    const client = { principal, host: clientHost.replace(/^\//, "") };
    this.#thread.then(({ channel }) => channel.call("addRecords", copies, client)).then(done, done);
  }

  /** Sends a request to the REST API without the network. Rejects if the registry's thread is not running. */
  async request(request: RegistryRequest, caller: Caller): Promise<RegistryResponse> {
    return (await this.#thread).channel.call("request", request, caller);
  }

  async counts(): Promise<RegistryCounts> {
    return (await this.#thread).channel.call("counts");
  }

  /** Closes the listener and waits briefly for the requests in flight. Calls from inside the process still work. */
  async drain(): Promise<void> {
    this.#isStopping = true;
    clearTimeout(this.#restartTimer);
    const draining = this.#thread.then(({ channel }) => channel.call("drain"));
    // A thread that has failed has nothing to drain.
    await within(DRAIN_MS_MAX, draining).catch(() => {});
  }

  async close(): Promise<void> {
    this.#isStopping = true;
    clearTimeout(this.#restartTimer);
    clearInterval(this.#refreshTimer);
    this.#tls?.close();
    await (await this.#thread).terminate();
    this.#audit.abandonWrites();
  }

  /** Passes the settings that can change to the thread. */
  #refresh(): void {
    Atomics.store(this.#hasAcls, 0, Number(this.#options.broker()?.hasAcls ?? this.#options.hasAcls));
    if (this.#tls !== undefined) this.#sendTls(this.#tls);
  }

  #urlAt(host: string): string | null {
    if (this.#port === null) return null;
    return `${this.#tls === undefined ? "http" : "https"}://${formatAddress({ host, port: this.#port })}`;
  }

  async #startThread(): Promise<RegistryThread> {
    const { config, guards, connectionsMax, startThread: start = startThread } = this.#options;
    const { address, allowsAnonymous, saslListener } = config;
    const clientAuth = this.#tls?.rules.clientAuth ?? "none";
    const thread = await start(this.#calls(), (error) => this.#onThreadExit(error));
    this.#sentTls = this.#tls === undefined ? null : registryTlsOf(this.#tls, guards);
    const settings = {
      clusterId: this.#options.clusterId,
      version: readVersion(),
      address,
      tls: this.#sentTls,
      clientAuth,
      connectionsMax,
      challenge: this.#authenticator.challenge,
      hasAcls: this.#hasAcls,
      authenticates: !allowsAnonymous || saslListener !== null || clientAuth !== "none",
      checksHost: allowsAnonymous && isLoopback(address.host),
      otherContextsRemedy: config.ignoresContexts ? undefined : OTHER_CONTEXTS_REMEDY,
    };
    thread.channel.call("open", settings).catch((error: Error) => this.#warn("cannot start", error));
    return thread;
  }

  #onThreadExit(error: Error): void {
    this.#audit.abandonWrites();
    if (this.#isStopping) return;
    this.restarts++;
    // The next thread reports only changes.
    this.problem = null;
    this.#options.logger.error(`${error.message}; restarting it`);
    clearTimeout(this.#restartTimer);
    this.#restartTimer = setTimeout(() => {
      this.#thread = this.#startThread();
      void this.#listenAgain();
    }, RESTART_DELAY_MS);
  }

  /** Retries for as long as another process holds the port. */
  async #listenAgain(): Promise<void> {
    const { restarts } = this;
    try {
      if (this.#port !== null) await (await this.#thread).channel.call("listen", this.#port);
    } catch (error) {
      if (this.#isStopping || restarts !== this.restarts) return;
      this.#warn("cannot reopen its port", error as Error);
      this.#restartTimer = setTimeout(() => void this.#listenAgain(), RESTART_DELAY_MS);
    }
  }

  #sendTls(tls: ListenerTls): void {
    const current = registryTlsOf(tls, this.#options.guards);
    if (isDeepStrictEqual(current, this.#sentTls)) return;
    this.#sentTls = current;
    this.#thread
      .then(({ channel }) => channel.call("changeTls", current))
      .catch((error: Error) => this.#warn("cannot change its certificate", error));
  }

  #calls(): NodeCalls {
    return {
      ...brokerLog(() => this.#broker(), this.#options.forkSchemaId),
      authenticate: (credentials) => this.#withinBudget(() => this.#authenticate(credentials)),
      allows: ({ principal, host }, operation, subjects) =>
        this.#withinBudget(() => {
          const broker = this.#broker();
          const client = { principal, clientHost: host };
          return subjects.map((subject) => broker.allowsSubject(client, operation, subject));
        }),
      beginWrite: (id, request, changes) => this.#audit.beginWrite(id, request, changes),
      endWrite: (id, outcome) => this.#audit.endWrite(id, outcome),
      reportProblem: (problem) => {
        this.problem = problem;
      },
      logDenial: (request, reason) => this.#withinBudget(() => this.#audit.logDenial(request, reason)),
      log: (level, message, fields) => this.#withinBudget(() => this.#limitedLog.log(level, message, () => fields)),
    };
  }

  /** Queues a call, so that a flood of registry requests cannot stall the broker. */
  #withinBudget<Result>(call: () => Result | Promise<Result>): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#budget.add(CONTINUATION_MS, () => {
        const startMs = nodeClock.monotonicMs();
        try {
          resolve(call());
        } catch (error) {
          reject(error);
        }
        this.#budget.charge(nodeClock.monotonicMs() - startMs);
      });
      this.#budget.runLater();
    });
  }

  async #authenticate(credentials: ClientCredentials): ReturnType<NodeCalls["authenticate"]> {
    const { host, certificateProblem: failure } = credentials;
    const outcome = failure === undefined ? await this.#authenticator.authenticate(credentials) : { failure };
    if ("principal" in outcome) return outcome;
    const { failure: reason } = outcome;
    if (reason === null) return { delayMs: 0 };
    this.failedAuthentications++;
    this.#limitedLog.log("info", "schema registry authentication failed", () => ({ host, reason }));
    return { delayMs: this.#authenticator.failureDelayMs };
  }

  #broker(): Broker {
    const broker = this.#options.broker();
    if (broker === undefined) throw new Error("the node is not ready");
    return broker;
  }

  #warn(what: string, { message: error }: Error): void {
    if (!this.#isStopping) this.#limitedLog.warn(`the schema registry ${what}`, { error });
  }
}
