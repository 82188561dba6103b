import type { IncomingMessage, RequestListener, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { readBody } from "@chronik/common";
import type { Credentials } from "../api.ts";
import { SessionCookie } from "./access/cookie.ts";
import { slotToReclaim } from "./access/fair-share.ts";
import { hostProblemOf } from "./access/host-policy.ts";
import { exposesPassword, NEEDS_HTTPS } from "./access/password-policy.ts";
import { ownerOf, Sessions } from "./access/sessions.ts";
import type { Visit } from "./access/visit.ts";
import { permits, writeLimitOf } from "./access/write-policy.ts";
import type { ConsoleNode, Denial } from "./console-node.ts";
import { forward, type JobResult, runJob } from "./forward.ts";
import { availableListener, chooseListener, type ListenerChoice, ownHost } from "./listener-choice.ts";
import { ReceivedChanges } from "./received-changes.ts";
import { sendError, sendJson } from "./responses.ts";
import { SessionRoutes } from "./session-routes.ts";
import { serveFile } from "./static-files.ts";
import { ConsoleThread, type ConsoleThreadOptions } from "./thread/console-thread.ts";
import type { Job, RegistryCaller, Viewer } from "./thread/messages.ts";
import type { NodeTimeline } from "./timeline/node-timeline.ts";
import { serveTimeline } from "./timeline/timeline-route.ts";
import { TrustedCas } from "./trusted-cas.ts";

export interface ConsoleOptions {
  readonly node: ConsoleNode;
  /** The directory of the static assets. */
  readonly files: URL;
  readonly timeline: Pick<NodeTimeline, "between">;
  readonly startThread?: ConsoleThreadOptions["start"];
}

/** The handlers to mount on the admin port. All except `page` authorize their requests themselves. */
export interface ConsoleHandlers {
  /** The page and its assets, which contain no secrets. */
  readonly page: RequestListener;
  /** Exchanges an access token for a session. */
  readonly token: RequestListener;
  readonly session: RequestListener;
  readonly timeline: RequestListener;
  /** Queries the cluster. The routes are in `api/routes.ts`. */
  readonly cluster: RequestListener;
}

type VisitHandler = (visit: Visit) => Promise<void>;

const API = "/api";
const CSRF_HEADER = "x-chronik-console";
/** Maximum number of concurrent requests, which leaves connections for health checks. */
export const REQUESTS_MAX = 32;
const BODY_BYTES_MAX = 8 * 1024 * 1024;
const UNAUTHENTICATED = { error: "Sign in first.", signIn: true };
const REPEATED = { error: "The connection was lost before the response arrived.", isOutcomeUnknown: true };

/**
 * Serves the console's page and its `/api/` routes. It handles tokens, sessions and CSRF checks itself, and forwards
 * cluster queries to a {@link ConsoleThread}, which runs them as a Kafka client with the viewer's credentials.
 */
export class Console {
  readonly handlers: ConsoleHandlers;
  readonly #node: ConsoleNode;
  /** The listener that the console connects to, or a message for the viewer if none is usable. */
  readonly #listenerChoice: ListenerChoice | string;
  readonly #trustedCas: TrustedCas;
  readonly #thread: ConsoleThread;
  readonly #sessions = new Sessions({ onEnd: (id) => this.#thread.forget(id) });
  readonly #cookie: SessionCookie;
  readonly #changes = new ReceivedChanges();
  readonly #sockets = new Set<Socket>();
  /** Oldest first. */
  readonly #requestsInFlight = new Set<{ readonly owner: string; readonly response: ServerResponse }>();

  constructor({ node, files, timeline, startThread: start }: ConsoleOptions) {
    const listenerChoice = chooseListener(node.listeners);
    const ownSecurity = typeof listenerChoice === "string" ? [] : [listenerChoice.listener.security];
    this.#node = node;
    this.#listenerChoice = listenerChoice;
    this.#trustedCas = new TrustedCas([...ownSecurity, node.raftSecurity]);
    const { logger, readRegistry, readDeliveryCounts } = node;
    this.#thread = new ConsoleThread({ logger, readRegistry, readDeliveryCounts, ...(start && { start }) });
    this.#cookie = new SessionCookie(node, node.isEncrypted);
    const sessionRoutes = new SessionRoutes({
      node,
      listenerChoice,
      sessions: this.#sessions,
      cookie: this.#cookie,
      verifyCredentials: (credentials, choice) => this.#verifyCredentials(credentials, choice),
    });
    const cluster = this.#authorized(this.#limited((visit) => this.#forward(visit)));
    this.handlers = {
      page: this.#handler((request, response) => serveFile(request, response, files)),
      // These two are exempt from the request limit, which unauthenticated clients could exhaust with slow requests.
      token: node.access.requiresToken ? this.#sameSite((visit) => sessionRoutes.takeToken(visit)) : cluster,
      session: this.#authorized((visit) => sessionRoutes.handle(visit)),
      timeline: this.#authorized(this.#limited((visit) => this.#serveTimeline(visit, timeline))),
      cluster,
    };
  }

  async close(): Promise<void> {
    this.#sessions.close();
    await this.#thread.close();
  }

  /** Disables keep-alive when many sockets are open, which leaves connections for health checks. */
  #trackSocket({ socket }: IncomingMessage, response: ServerResponse): void {
    if (!this.#sockets.has(socket)) {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
    }
    if (this.#sockets.size > REQUESTS_MAX) response.setHeader("connection", "close");
  }

  /** Tracks the socket, and responds with 500 if `handle` fails. */
  #handler(handle: (request: IncomingMessage, response: ServerResponse) => Promise<void>): RequestListener {
    return (request, response) => {
      this.#trackSocket(request, response);
      handle(request, response).catch((error: Error) => {
        if (response.destroyed) return;
        this.#node.logger.error("a request to the console failed", { path: request.url!.split("?")[0]!, error });
        if (response.headersSent) response.destroy();
        else sendError(response, 500, { error: "Internal error. See the node's log for details." });
      });
    };
  }

  /** Rejects cross-site requests and viewers whose password would be exposed. Looks up the session of all others. */
  #sameSite(handle: VisitHandler): RequestListener {
    return this.#handler(async (request, response) => {
      const problem = this.#node.access.crossSiteProblemOf(request.headers);
      if (problem !== null) return sendError(response, 403, { error: `${problem}.` });
      const id = this.#cookie.read(request.headers.cookie);
      const address = (request.socket.remoteAddress ?? "").replace(/^::ffff:(?=\d+\.)/, "");
      if (exposesPassword(this.#node, this.#listenerChoice, { request, address })) {
        return sendError(response, 403, { error: NEEDS_HTTPS });
      }
      const url = request.url!.slice(API.length);
      return handle({ request, response, url, address, id, session: this.#sessions.find(id) });
    });
  }

  /** Also requires access to the console and, unless the request only reads, the CSRF token. */
  #authorized(handle: VisitHandler): RequestListener {
    const { access } = this.#node;
    return this.#sameSite(async (visit) => {
      const { request, response, id, session } = visit;
      const denial = access.requiresToken && session.hasToken ? null : access.denialOf(request);
      if (denial !== null) return deny(visit, denial);
      response.once("close", this.#sessions.hold(id));
      if (!isReading(request) && !this.#sessions.isCsrfToken(request.headers[CSRF_HEADER], id)) {
        const error = `The ${CSRF_HEADER} header must contain the session's csrfToken. Reload the page.`;
        return sendError(response, 403, { error });
      }
      return handle(visit);
    });
  }

  /** Requires a request slot. If none is free, aborts the oldest request of the viewer who has the most. */
  #limited(handle: VisitHandler): VisitHandler {
    const inFlight = this.#requestsInFlight;
    return async (visit) => {
      const { response, session, address } = visit;
      const slot = { owner: ownerOf(session, address), response };
      if (inFlight.size >= REQUESTS_MAX) {
        const reclaimed = slotToReclaim([...inFlight], slot.owner);
        if (reclaimed === undefined) {
          return sendError(response, 503, { error: "This node is handling too many console requests. Try again." });
        }
        inFlight.delete(reclaimed);
        reclaimed.response.destroy();
      }
      inFlight.add(slot);
      response.once("close", () => inFlight.delete(slot));
      return handle(visit);
    };
  }

  /**
   * An operator's request, which has no session cookie, gets every event. A viewer gets only the events of topics that
   * the viewer may describe.
   */
  async #serveTimeline(visit: Visit, timeline: Pick<NodeTimeline, "between">): Promise<void> {
    const { request, response, id, session } = visit;
    const listenerChoice = this.#listenerChoice;
    const send = (visibleTopics?: ReadonlySet<string>): void => {
      serveTimeline(request, response, (fromMs, toMs) => timeline.between(fromMs, toMs, visibleTopics));
    };
    if (id === null && this.#node.access.isAdmin(request)) return send();
    if (typeof listenerChoice === "string") return send(new Set());
    if (listenerChoice.mechanisms.length > 0 && session.credentials === null)
      return sendError(response, 401, UNAUTHENTICATED);
    if (!this.#node.hasAuthorizer) return send();
    // Node events are most useful when the cluster is unavailable, so they are sent even then.
    if (this.#node.notReadyReason() !== null || this.#hostProblemOf(visit) !== null) return send(new Set());
    const apiRequest = { method: "GET", url: "/topic-names", body: new Uint8Array(0) };
    const { status, body } = await runJob(this.#thread, await this.#jobOf(apiRequest, viewerOf(visit), listenerChoice));
    if (status === 401) return sendJson(response, status, body);
    if (this.#hasEnded(visit)) return sendError(response, 401, UNAUTHENTICATED);
    send(new Set(status === 200 ? (body as string[]) : []));
  }

  /** Queries the cluster with the viewer's identity. */
  async #forward(visit: Visit): Promise<void> {
    const { request, response, url, session } = visit;
    const listenerChoice = availableListener(this.#listenerChoice, this.#node);
    if (typeof listenerChoice === "string") return sendError(response, 503, { error: listenerChoice });
    if (listenerChoice.mechanisms.length > 0 && session.credentials === null)
      return sendError(response, 401, UNAUTHENTICATED);
    const hostProblem = this.#hostProblemOf(visit);
    if (hostProblem !== null) return sendError(response, 403, { error: hostProblem });
    const limit = isReading(request) ? null : writeLimitOf(this.#node, session.credentials?.username ?? null);
    if (limit !== null && !permits(limit, request.method!, url))
      return sendError(response, 403, { error: limit.reason });
    const body = await readBody(request, BODY_BYTES_MAX);
    if (body === null) {
      const error = `The request exceeds ${BODY_BYTES_MAX / 1024 / 1024} MiB. Use a Kafka client for larger records.`;
      return sendError(response, 413, { error });
    }
    const job = await this.#jobOf({ method: request.method!, url, body }, viewerOf(visit), listenerChoice);
    const registry = this.#node.readRegistry === null ? {} : { registryCaller: registryCallerOf(visit) };
    // The browser may have disconnected while the body was being read.
    if (response.destroyed) return;
    if (!isReading(request) && this.#changes.isRepeated(request)) return sendError(response, 409, REPEATED);
    // A stream outlasts changes of the ACLs.
    const hasLostAccess = (): boolean => this.#hasEnded(visit) || this.#hostProblemOf(visit) !== null;
    forward(this.#thread, { ...job, ...registry }, response, hasLostAccess);
  }

  #hostProblemOf(visit: Visit): string | null {
    return hostProblemOf(this.#node, visit, visit.session.credentials?.username ?? null);
  }

  /** Whether the user's session has ended since the request arrived. */
  #hasEnded({ id, session }: Visit): boolean {
    return session.credentials !== null && this.#sessions.find(id) !== session;
  }

  async #verifyCredentials(credentials: Credentials, listenerChoice: ListenerChoice): Promise<JobResult | null> {
    // Use a fresh id, because other sign-in attempts may be in progress.
    const viewer = { id: Sessions.idOf(null), credentials };
    const apiRequest = { method: "POST", url: "/session", body: new Uint8Array(0) };
    const result = await runJob(this.#thread, await this.#jobOf(apiRequest, viewer, listenerChoice));
    this.#thread.forget(viewer.id);
    return result.status === 200 ? null : result;
  }

  async #jobOf(
    apiRequest: Pick<Job, "method" | "url" | "body">,
    viewer: Viewer,
    { listener }: ListenerChoice,
  ): Promise<Omit<Job, "id">> {
    const { port, certificate } = this.#node.bindingOf(listener);
    const tls = certificate === null ? null : { certificate, caCertificates: await this.#trustedCas.get() };
    const endpoint = { nodeId: this.#node.nodeId, host: ownHost(listener), port, tls };
    const facts = this.#node.facts(`User:${viewer.credentials?.username ?? "ANONYMOUS"}`, listener);
    return { ...apiRequest, viewer, endpoint, facts };
  }
}

function isReading({ method }: IncomingMessage): boolean {
  return method === "GET" || method === "HEAD";
}

function viewerOf({ id, session: { credentials } }: Visit): Viewer {
  return credentials === null ? { id: "", credentials: null } : { id: id!, credentials };
}

function registryCallerOf({ address: host, session: { credentials } }: Visit): RegistryCaller {
  return credentials === null ? { host } : { host, principal: `User:${credentials.username}` };
}

function deny({ response }: Visit, { status, description }: Denial): void {
  if (status === 403) return sendError(response, 403, { error: `${description}.` });
  const error = "Enter the access token of this node: the value of chronik.console.token or chronik.admin.token.";
  sendError(response, 401, { error, needsToken: true });
}
