import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { BrokerNode, Logger, NodeStanding } from "@chronik/broker";
import { EvictionQueue } from "@chronik/transport-tcp/internal";
import { nodeTimers } from "@chronik/wal/node";
import { denialOf, hasBearer, TOKEN_ADVICE } from "./admin-access.ts";
import { deny, send } from "./router.ts";

export interface RestartSource {
  /** `standing` is null while the node serves no clients. */
  readonly progress: { readonly standing: NodeStanding | null; readonly description: string };
  /** Returns undefined before the broker has been created. */
  readonly broker: () => Pick<BrokerNode, "canStop"> | undefined;
  /** The admin token, configured or generated, or null if there is none. */
  readonly token: string | null;
  readonly logger: Logger;
}

interface CheckResult {
  readonly ok: boolean;
  readonly description: string;
}

const POLL_MS = 200;
const WAIT_S_MAX = 3600;
/**
 * The route is public, and each waiting request holds one of the admin listener's few connections. Further requests get
 * an immediate response.
 */
const WAITING_MAX = 8;
/** Minimum interval between log messages about waiting requests. */
const LOG_INTERVAL_MS = 10_000;
/** Minimum interval between warnings about requests that lack the token. A monitor may send them all day. */
const WARNING_INTERVAL_MS = 60_000;
const NO_LEASE_ADVICE = `${TOKEN_ADVICE}, or add lease=false if you are only checking`;
const NO_MAJORITY = "unknown: this node cannot reach a majority of the voters";

/**
 * Handlers for rolling restarts:
 *
 * - `/in-sync`: 200 once the node serves clients and all its replicas are in sync, so the next node can be restarted.
 * - `/can-stop`: 200 if stopping the node makes no replicated partition unavailable, and no file that its next start
 *   needs is corrupt. A 200 takes the lease to stop, unless the method is HEAD, the query has `lease=false`, or the
 *   node has an admin token and the request lacks it. With `wait=60`, waits up to that many seconds before it fails.
 *
 * Otherwise the status is 503 and the body gives the reason. The routes are public, so they reveal only counts and
 * node ids.
 */
export function restartHandlers(source: RestartSource): Record<"inSync" | "canStop", RequestListener> {
  const canStopRequests = new CanStopRequests(source);
  return {
    inSync: (_, response) => respond(response, inSync(source)),
    canStop: (request, response) => canStopRequests.handle(request, response),
  };
}

function respond(response: ServerResponse, { ok, description }: CheckResult): void {
  send(response, ok ? 200 : 503, description);
}

function isOver(response: ServerResponse): boolean {
  return response.destroyed || response.writableEnded;
}

function inSync({ progress }: RestartSource): CheckResult {
  const state = progress.standing;
  if (state === null) return { ok: false, description: progress.description };
  if (!state.reachesMajority) return { ok: false, description: NO_MAJORITY };
  if (state.behind > 0)
    return { ok: false, description: `${state.behind} of ${state.replicas} replicas are not in sync` };
  return { ok: true, description: `in sync: ${state.replicas} replicas` };
}

function canStop({ progress, broker }: RestartSource, lease: boolean, done: (result: CheckResult) => void): void {
  const allow = (): void => done({ ok: true, description: describeYes(progress) });
  const running = broker();
  if (running === undefined) return allow();
  running.canStop({ lease }, ({ ok, reason }) => (ok ? allow() : done({ ok, description: `not now: ${reason}` })));
}

function describeYes({ standing, description }: RestartSource["progress"]): string {
  if (standing === null) return `yes: it serves no clients (${description})`;
  const { alone } = standing;
  return alone === 0 ? "yes" : `yes; ${alone} partitions have no other replica and will be unavailable`;
}

/** Handles `/can-stop` requests, including those that wait. */
class CanStopRequests {
  readonly #source: RestartSource;
  readonly #waiting = new EvictionQueue<ServerResponse>();
  #loggedAtMs = Number.NEGATIVE_INFINITY;
  #warnedAtMs = Number.NEGATIVE_INFINITY;

  constructor(source: RestartSource) {
    this.#source = source;
  }

  handle(request: IncomingMessage, response: ServerResponse): void {
    const { token } = this.#source;
    const denial = token === null ? null : denialOf(request, token);
    if (denial !== null && hasBearer(request)) return deny(response, denial);
    const query = new URLSearchParams(request.url?.split("?")[1]);
    const wait = query.get("wait") ?? "0";
    const lease = query.get("lease") ?? `${request.method !== "HEAD"}`;
    if (!/^\d{1,4}$/.test(wait) || Number(wait) > WAIT_S_MAX) {
      return send(response, 400, `wait must be a number of seconds, at most ${WAIT_S_MAX}`);
    }
    if (lease !== "true" && lease !== "false") return send(response, 400, "lease must be true or false");
    // The request still gets a verdict: Kubernetes stops a pod at once if its hook fails, which is less safe than waiting
    // without a lease.
    const isLeaseWithheld = lease === "true" && denial !== null;
    if (isLeaseWithheld) this.#warnOfMissingToken(request);
    const deadlineMs = performance.now() + Number(wait) * 1000;
    let isWaiting = false;
    const poll = (): void => {
      if (isOver(response)) return;
      canStop(this.#source, lease === "true" && !isLeaseWithheld, (result) => {
        if (isOver(response)) return;
        if (result.ok && isLeaseWithheld)
          return send(response, 200, `${result.description}; no lease was taken: ${NO_LEASE_ADVICE}`);
        if (result.ok || performance.now() >= deadlineMs) return respond(response, result);
        isWaiting ||= this.#admit(response, result);
        if (isWaiting) nodeTimers.set(POLL_MS, poll);
        else respond(response, result);
      });
    };
    poll();
  }

  /** Returns whether the request may wait. A request that it displaces receives `result`. */
  #admit(response: ServerResponse, result: CheckResult): boolean {
    const address = response.req.socket.remoteAddress ?? "";
    if (this.#waiting.size >= WAITING_MAX) {
      // One host must not be able to keep the orchestrator from waiting.
      if (this.#waiting.countFrom(address) + 1 >= this.#waiting.countMax) return false;
      const displaced = this.#waiting.next!;
      this.#waiting.delete(displaced);
      if (!displaced.writableEnded) respond(displaced, result);
    }
    this.#log(result.description);
    this.#waiting.add(response, address);
    response.once("close", () => this.#waiting.delete(response));
    return true;
  }

  #warnOfMissingToken({ socket }: IncomingMessage): void {
    if (performance.now() - this.#warnedAtMs < WARNING_INTERVAL_MS) return;
    this.#warnedAtMs = performance.now();
    this.#source.logger.warn(
      `a /can-stop request without the admin token takes no lease, so two nodes may stop at once; ${NO_LEASE_ADVICE}`,
      { address: socket.remoteAddress ?? "" },
    );
  }

  #log(reason: string): void {
    if (performance.now() - this.#loggedAtMs < LOG_INTERVAL_MS) return;
    this.#loggedAtMs = performance.now();
    this.#source.logger.info(`a /can-stop request is waiting: ${reason}`);
  }
}
