import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import type { SignIn } from "@chronik/console/api";
import { type Denial, denialOf } from "../admin/admin-access.ts";
import { findCrossSiteProblem } from "../admin/cross-site.ts";
import type { NodeTimeline } from "../timeline/node-timeline.ts";
import { timelineRoute } from "../timeline/timeline-route.ts";
import { SessionCookie } from "./access/cookie.ts";
import { Sessions } from "./access/sessions.ts";
import type { Visit } from "./access/visit.ts";
import { readBody } from "./body.ts";
import type { ConsoleNode } from "./console-node.ts";
import { isPagePath, serveFile } from "./files/static-files.ts";
import { ask, forward } from "./forward.ts";
import type { ListenerChoice } from "./listener-choice.ts";
import { sendError, sendJson } from "./responses.ts";
import { SessionRoutes } from "./session-routes.ts";
import { ConsoleThread, type ConsoleThreadOptions } from "./thread/console-thread.ts";
import type { Job, Viewer } from "./thread/messages.ts";

export interface ConsoleOptions {
  readonly node: ConsoleNode;
  /** The directory of the static assets. */
  readonly files: URL;
  /** Served at `/api/timeline`. */
  readonly timeline?: Pick<NodeTimeline, "between"> | undefined;
  readonly startThread?: ConsoleThreadOptions["start"];
}

const API = "/api/";
const CSRF_HEADER = "x-chronik-console";
/** Maximum number of concurrent requests, which leaves connections for health checks. */
export const REQUESTS_MAX = 32;
const BODY_BYTES_MAX = 8 * 1024 * 1024;
const SIGN_IN_FIRST = { error: "Sign in first.", signIn: true };

/**
 * Serves the console's page and its `/api/` routes. It handles tokens, sessions and CSRF checks itself, and forwards
 * cluster queries to a {@link ConsoleThread}, which runs them as a Kafka client with the viewer's credentials.
 */
export class Console {
  readonly #node: ConsoleNode;
  readonly #files: URL;
  readonly #timeline: ConsoleOptions["timeline"];
  readonly #thread: ConsoleThread;
  readonly #sessions: Sessions;
  readonly #cookie: SessionCookie;
  readonly #sessionRoutes: SessionRoutes;
  readonly #sockets = new Set<Socket>();
  #requestsInFlight = 0;

  constructor({ node, files, timeline, startThread: start }: ConsoleOptions) {
    this.#node = node;
    this.#files = files;
    this.#timeline = timeline;
    const thread = new ConsoleThread({ logger: node.logger, ...(start && { start }) });
    const sessions = new Sessions({ onEnd: (id) => thread.forget(id) });
    const cookie = new SessionCookie(node, node.isEncrypted);
    this.#thread = thread;
    this.#sessions = sessions;
    this.#cookie = cookie;
    this.#sessionRoutes = new SessionRoutes({
      node,
      sessions,
      cookie,
      verifyCredentials: (signIn) => this.#verifyCredentials(signIn),
    });
  }

  /** The route handler for the admin port. Returns false for paths that do not belong to the console. */
  handle(request: IncomingMessage, response: ServerResponse): boolean {
    const path = request.url?.split("?")[0] ?? "";
    const isPage = isPagePath(path);
    if (!isPage && !path.startsWith(API)) return false;
    this.#trackSocket(request, response);
    const work = isPage ? this.#servePage(request, response) : this.#serveApi(request, response);
    work.catch((error: Error) => {
      if (response.destroyed) return;
      this.#node.logger.error("a request to the console failed", { path, error });
      if (response.headersSent) response.destroy();
      else sendError(response, 500, { error: "Internal error. See the node's log for details." });
    });
    return true;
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

  /** The page has no secrets, so it is served without the token and can prompt for it. */
  async #servePage(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const denial = this.#node.adminToken === null ? denialOf(request, null) : null;
    if (denial === null) return serveFile(request, response, this.#files);
    response.writeHead(denial.status, { "content-type": "text/plain; charset=utf-8" }).end(`${denial.description}\n`);
  }

  async #serveApi(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const requiresToken = this.#node.adminToken !== null;
    const crossSiteProblem = findCrossSiteProblem(request.headers, requiresToken);
    if (crossSiteProblem !== null) return sendError(response, 403, { error: `${crossSiteProblem}.` });
    const id = this.#cookie.read(request.headers.cookie);
    const visit = { request, response, url: request.url!.slice(API.length - 1), id, session: this.#sessions.find(id) };
    const path = visit.url.split("?")[0]!;
    // Exempt from the request limit, which unauthenticated clients could otherwise exhaust with slow request bodies.
    if (path === "/token" && request.method === "POST" && requiresToken) return this.#sessionRoutes.takeToken(visit);
    const denial = this.#denialOf(visit);
    if (denial !== null) return deny(visit, denial);
    if (this.#requestsInFlight >= REQUESTS_MAX) {
      return sendError(response, 503, { error: "This node is handling too many console requests. Try again." });
    }
    this.#requestsInFlight++;
    const release = this.#sessions.hold(id);
    response.once("close", () => {
      this.#requestsInFlight--;
      release();
    });
    const isReading = request.method === "GET" || request.method === "HEAD";
    if (!isReading && !this.#sessions.isCsrfToken(request.headers[CSRF_HEADER], id)) {
      const error = `The ${CSRF_HEADER} header must contain the session's csrfToken. Reload the page.`;
      return sendError(response, 403, { error });
    }
    if (path === "/timeline" && this.#timeline !== undefined) return this.#serveTimeline(visit, this.#timeline);
    return path === "/session" ? this.#sessionRoutes.handle(visit) : this.#forward(visit);
  }

  #denialOf({ request, session }: Visit): Denial | null {
    const { adminToken } = this.#node;
    return adminToken !== null && session.hasToken ? null : denialOf(request, adminToken);
  }

  /**
   * A request without a session cookie has passed the same check as one for `/metrics`, and gets every event. A viewer
   * gets only the events of topics that the viewer may describe.
   */
  async #serveTimeline(visit: Visit, timeline: Pick<NodeTimeline, "between">): Promise<void> {
    const { request, response, id, session } = visit;
    const { listenerChoice, unavailableReason, hasAuthorizer } = this.#node;
    const send = (visibleTopics?: ReadonlySet<string>): void => {
      timelineRoute({ between: (fromMs, toMs) => timeline.between(fromMs, toMs, visibleTopics) })(request, response);
    };
    if (id === null) return send();
    if (typeof listenerChoice === "string") return send(new Set());
    if (listenerChoice.mechanisms.length > 0 && session.signIn === null) return sendError(response, 401, SIGN_IN_FIRST);
    if (!hasAuthorizer) return send();
    // Node events are most useful when the cluster is unavailable, so they are sent even then.
    if (unavailableReason !== null) return send(new Set());
    const apiRequest = { method: "GET", url: "/topic-names", body: new Uint8Array(0) };
    const { status, body } = await ask(this.#thread, await this.#jobOf(apiRequest, viewerOf(visit), listenerChoice));
    if (status === 401) return sendJson(response, status, body);
    send(new Set(status === 200 ? (body as string[]) : []));
  }

  /** Queries the cluster with the viewer's identity. */
  async #forward(visit: Visit): Promise<void> {
    const { request, response, url, session } = visit;
    const { listenerChoice, unavailableReason } = this.#node;
    if (typeof listenerChoice === "string") return sendError(response, 503, { error: listenerChoice });
    if (unavailableReason !== null) return sendError(response, 503, { error: unavailableReason });
    if (listenerChoice.mechanisms.length > 0 && session.signIn === null) return sendError(response, 401, SIGN_IN_FIRST);
    const body = await readBody(request, BODY_BYTES_MAX);
    if (body === null) {
      const error = `The request exceeds ${BODY_BYTES_MAX / 1024 / 1024} MiB. Use a Kafka client for larger records.`;
      return sendError(response, 413, { error });
    }
    const job = await this.#jobOf({ method: request.method!, url, body }, viewerOf(visit), listenerChoice);
    // The browser may have disconnected while the body was being read.
    if (!response.destroyed) forward(this.#thread, job, response);
  }

  async #verifyCredentials(signIn: SignIn): Promise<{ readonly status: number; readonly body: unknown } | null> {
    const { listenerChoice } = this.#node;
    if (typeof listenerChoice === "string") return { status: 503, body: { error: listenerChoice } };
    // Use a fresh id, because other sign-in attempts may be in progress.
    const viewer = { id: Sessions.idOf(null), signIn };
    const apiRequest = { method: "POST", url: "/session", body: new Uint8Array(0) };
    const result = await ask(this.#thread, await this.#jobOf(apiRequest, viewer, listenerChoice));
    this.#thread.forget(viewer.id);
    return result.status === 200 ? null : result;
  }

  async #jobOf(
    apiRequest: Pick<Job, "method" | "url" | "body">,
    viewer: Viewer,
    listenerChoice: ListenerChoice,
  ): Promise<Omit<Job, "id">> {
    return { ...apiRequest, viewer, endpoint: await this.#node.endpointOf(listenerChoice), facts: this.#node.facts() };
  }
}

function viewerOf({ id, session: { signIn } }: Visit): Viewer {
  return signIn === null ? { id: "", signIn: null } : { id: id!, signIn };
}

function deny({ response }: Visit, { status, description }: Denial): void {
  if (status === 403) return sendError(response, 403, { error: `${description}.` });
  const error = "Enter the access token of this node: the value of chronik.console.token or chronik.admin.token.";
  sendError(response, 401, { error, needsToken: true });
}
