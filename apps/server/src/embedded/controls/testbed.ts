import type { InterceptRequest } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { nodeTimers } from "@chronik/wal/node";
import type { Security } from "../client-settings.ts";
import { ControlError } from "./control-error.ts";
import { errorIn } from "./error-response.ts";
import { Faults } from "./faults.ts";
import { awaitsCoordinator } from "./first-coordinator.ts";
import { LocalNodes } from "./local-nodes.ts";
import { IN_PROCESS_HOST } from "./local-request.ts";
import { nameOfError } from "./named.ts";
import { RequestLog } from "./request-log.ts";
import { ShareSessionTopics } from "./share-session-topics.ts";
import { SkippedTime } from "./skipped-time.ts";

/** The state shared by the nodes under test control. Their brokers come from `nodes.createBroker`. */
export class Testbed {
  readonly time: SkippedTime;
  /** Null unless the nodes were started with the option `security`. */
  readonly security: Security | null;
  readonly faults = new Faults();
  readonly log = new RequestLog();
  readonly nodes: LocalNodes;
  readonly #shareSessions = new ShareSessionTopics();
  readonly #closed = new AbortController();

  /** @param time Default: real time with nothing skipped. */
  constructor(security: Security | null = null, time = new SkippedTime({ clock: nodeClock, timers: nodeTimers })) {
    this.security = security;
    this.time = time;
    this.nodes = new LocalNodes({ time, interceptOf: (nodeId) => this.#interceptOf(nodeId) });
  }

  /** Returns a testbed for a fork, with the same security and skipped time. */
  fork(): Testbed {
    return new Testbed(this.security, this.time.fork());
  }

  /**
   * The signal that aborts all waits on close.
   *
   * @throws ControlError after {@link close}.
   */
  get signal(): AbortSignal {
    this.#closed.signal.throwIfAborted();
    return this.#closed.signal;
  }

  /** Rejects all pending waits. */
  close(): void {
    this.faults.close();
    this.nodes.resumeAll();
    this.#closed.abort(new ControlError("NOT_RUNNING", "this Kafka is closed"));
  }

  #interceptOf(nodeId: number): InterceptRequest {
    return (request) => {
      if (request.context.clientHost === IN_PROCESS_HOST) return request.handle(request.respond);
      const sessionTopicIds = this.#shareSessions.track(nodeId, request);
      const entry = this.log.add(nodeId, request, sessionTopicIds);
      const respond = (response: unknown) => {
        if (response !== null) entry.error = nameOfError(errorIn(request.api, response));
        request.respond(response);
      };
      const effect = this.faults.take(request, sessionTopicIds);
      if (effect !== undefined) effect(request, respond);
      else if (!awaitsCoordinator(request, respond, { nodes: this.nodes, signal: this.#closed.signal }))
        request.handle(respond);
    };
  }
}
