import type { RequestListener, ServerResponse } from "node:http";
import type { Logger, NodeStanding } from "@chronik/broker";
import { EvictionQueue } from "@chronik/transport-tcp/internal";
import { nodeTimers } from "@chronik/wal/node";
import { send } from "./router.ts";

export interface RestartSource {
  /** `standing` is null while the node serves no clients. */
  readonly progress: { readonly standing: NodeStanding | null; readonly description: string };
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
const NO_MAJORITY = "unknown: this node cannot reach a majority of the voters";

/**
 * Handlers for rolling restarts:
 *
 * - `/in-sync`: 200 once the node serves clients and all its replicas are in sync, so the next node can be restarted.
 * - `/can-stop`: 200 if stopping the node makes no replicated partition unavailable, and no file that its next start
 *   needs is corrupt. With `?wait=60`, waits up to that many seconds before it fails.
 *
 * Otherwise the status is 503 and the body gives the reason. The routes are public, so they reveal only counts.
 */
export function restartHandlers(source: RestartSource): Record<"inSync" | "canStop", RequestListener> {
  const canStopRequests = new CanStopRequests(source);
  return {
    inSync: (_, response) => respond(response, inSync(source)),
    canStop: ({ url = "" }, response) =>
      canStopRequests.handle(response, new URLSearchParams(url.split("?")[1]).get("wait") ?? "0"),
  };
}

function respond(response: ServerResponse, { ok, description }: CheckResult): void {
  send(response, ok ? 200 : 503, description);
}

function inSync({ progress }: RestartSource): CheckResult {
  const state = progress.standing;
  if (state === null) return { ok: false, description: progress.description };
  if (!state.reachesMajority) return { ok: false, description: NO_MAJORITY };
  if (state.behind > 0)
    return { ok: false, description: `${state.behind} of ${state.replicas} replicas are not in sync` };
  return { ok: true, description: `in sync: ${state.replicas} replicas` };
}

/** A node that serves no clients can always be stopped. Otherwise, one that cannot start would block a rollout. */
function canStop({ progress }: RestartSource): CheckResult {
  const state = progress.standing;
  if (state === null) return { ok: true, description: `yes: it serves no clients (${progress.description})` };
  if (state.hasCorruptStartupFile)
    return { ok: false, description: "not now: a file that the next start needs is corrupt; see chronik status" };
  if (!state.reachesMajority)
    return { ok: false, description: "not now: this node cannot reach a majority of the voters" };
  if (state.hasDecidingVote)
    return { ok: false, description: "not now: the remaining voters would not form a majority" };
  if (state.needing > 0) {
    return { ok: false, description: `not now: ${state.needing} partitions have too few other replicas in sync` };
  }
  const alone = state.alone === 0 ? "" : `; ${state.alone} partitions have no other replica and will be unavailable`;
  return { ok: true, description: `yes${alone}` };
}

/** Handles `/can-stop` requests, including those that wait. */
class CanStopRequests {
  readonly #source: RestartSource;
  readonly #waiting = new EvictionQueue<ServerResponse>();
  #loggedAtMs = Number.NEGATIVE_INFINITY;

  constructor(source: RestartSource) {
    this.#source = source;
  }

  /** @param wait How many seconds to wait for the node to become stoppable. */
  handle(response: ServerResponse, wait: string): void {
    if (!/^\d{1,4}$/.test(wait) || Number(wait) > WAIT_S_MAX) {
      return send(response, 400, `wait must be a number of seconds, at most ${WAIT_S_MAX}`);
    }
    const result = canStop(this.#source);
    if (result.ok || wait === "0") return respond(response, result);
    const address = response.req.socket.remoteAddress ?? "";
    if (this.#waiting.size >= WAITING_MAX) {
      // One host must not be able to keep the orchestrator from waiting.
      if (this.#waiting.countFrom(address) + 1 >= this.#waiting.countMax) return respond(response, result);
      const displaced = this.#waiting.next!;
      this.#waiting.delete(displaced);
      if (!displaced.writableEnded) respond(displaced, result);
    }
    this.#log(result.description);
    this.#waiting.add(response, address);
    response.once("close", () => this.#waiting.delete(response));
    this.#poll(response, performance.now() + Number(wait) * 1000);
  }

  #poll(response: ServerResponse, deadlineMs: number): void {
    if (response.destroyed || response.writableEnded) return;
    const result = canStop(this.#source);
    if (result.ok || performance.now() >= deadlineMs) return respond(response, result);
    nodeTimers.set(POLL_MS, () => this.#poll(response, deadlineMs));
  }

  #log(reason: string): void {
    if (performance.now() - this.#loggedAtMs < LOG_INTERVAL_MS) return;
    this.#loggedAtMs = performance.now();
    this.#source.logger.info(`a /can-stop request is waiting: ${reason}`);
  }
}
