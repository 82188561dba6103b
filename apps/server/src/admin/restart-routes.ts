import type { ServerResponse } from "node:http";
import type { Logger } from "@chronik/broker";
import { EvictionQueue } from "@chronik/transport-tcp";
import { nodeTimers } from "../adapters/node-timers.ts";
import type { StartupProgress } from "../node/startup-progress.ts";
import { type MoreRoutes, send } from "./admin-server.ts";

export interface RestartSource {
  readonly progress: Pick<StartupProgress, "standing" | "words">;
  readonly logger: Logger;
}

interface Answer {
  readonly isYes: boolean;
  readonly words: string;
}

const POLL_MS = 200;
const WAIT_S_MAX = 3600;
/** Everybody may ask, and each that waits holds one of the few connections of the admin listener. Further ones are answered at once. */
const WAITING_MAX = 8;
/** The log is for others, too. */
const SAY_AGAIN_MS = 10_000;
const DEAF = "this node hears no majority of the voters, and cannot know";

/**
 * What whoever restarts nodes one after the other asks, a person or an orchestrator:
 *
 * - `/in-sync`: 200 once the node serves clients and all of its replicas are in sync: the next node may be restarted
 * - `/can-stop`: 200 where no partition becomes unavailable that others could keep available. With `?wait=60` a no comes only after so many seconds.
 *
 * 503 stands for no, and the text says why. It tells numbers only, since everybody may ask.
 */
export function restartRoutes(source: RestartSource): MoreRoutes {
  const questions = new StopQuestions(source);
  return (request, response) => {
    const [path, query] = (request.url ?? "").split("?");
    const isReading = request.method === "GET" || request.method === "HEAD";
    if (!isReading || (path !== "/in-sync" && path !== "/can-stop")) return false;
    if (path === "/in-sync") answer(response, inSync(source));
    else questions.answer(response, new URLSearchParams(query).get("wait") ?? "0");
    return true;
  };
}

function answer(response: ServerResponse, { isYes, words }: Answer): void {
  send(response, isYes ? 200 : 503, words);
}

function inSync({ progress }: RestartSource): Answer {
  const now = progress.standing;
  if (now === null) return { isYes: false, words: progress.words };
  if (!now.hearsMajority) return { isYes: false, words: DEAF };
  if (now.behind > 0) return { isYes: false, words: `${now.behind} of ${now.replicas} replicas are not in sync` };
  return { isYes: true, words: `in sync: ${now.replicas} replicas` };
}

/** A node that serves nobody is in nobody's way: perhaps it is stopped because it cannot start. */
function canStop({ progress }: RestartSource): Answer {
  const now = progress.standing;
  if (now === null) return { isYes: true, words: `yes: it serves no clients (${progress.words})` };
  if (!now.hearsMajority) return { isYes: false, words: `not now: ${DEAF}` };
  if (now.hasDecidingVote) return { isYes: false, words: "not now: the other voters that are up are no majority" };
  if (now.needing > 0) {
    return { isYes: false, words: `not now: ${now.needing} partitions have too few other replicas in sync` };
  }
  const alone = now.alone === 0 ? "" : `; ${now.alone} partitions have no other replica, and are unavailable meanwhile`;
  return { isYes: true, words: `yes${alone}` };
}

/** Those who want to know when the node can be stopped. */
class StopQuestions {
  readonly #source: RestartSource;
  readonly #waiting = new EvictionQueue<ServerResponse>();
  #saidMs = Number.NEGATIVE_INFINITY;

  constructor(source: RestartSource) {
    this.#source = source;
  }

  /** @param wait For how many seconds a yes is waited for. */
  answer(response: ServerResponse, wait: string): void {
    if (!/^\d{1,4}$/.test(wait) || Number(wait) > WAIT_S_MAX) {
      return send(response, 400, `wait must be a number of seconds, ${WAIT_S_MAX} at most`);
    }
    const now = canStop(this.#source);
    if (now.isYes || wait === "0") return answer(response, now);
    const address = response.req.socket.remoteAddress ?? "";
    if (this.#waiting.size >= WAITING_MAX) {
      // One host must not be able to keep the orchestrator from waiting.
      if (this.#waiting.countFrom(address) + 1 >= this.#waiting.countMax) return answer(response, now);
      const displaced = this.#waiting.next!;
      this.#waiting.delete(displaced);
      if (!displaced.writableEnded) answer(displaced, now);
    }
    this.#say(now.words);
    this.#waiting.add(response, address);
    response.once("close", () => this.#waiting.delete(response));
    this.#look(response, performance.now() + Number(wait) * 1000);
  }

  #look(response: ServerResponse, deadlineMs: number): void {
    if (response.destroyed || response.writableEnded) return;
    const now = canStop(this.#source);
    if (now.isYes || performance.now() >= deadlineMs) return answer(response, now);
    nodeTimers.set(POLL_MS, () => this.#look(response, deadlineMs));
  }

  #say(why: string): void {
    if (performance.now() - this.#saidMs < SAY_AGAIN_MS) return;
    this.#saidMs = performance.now();
    this.#source.logger.info(`somebody waits to stop this node: ${why}`);
  }
}
