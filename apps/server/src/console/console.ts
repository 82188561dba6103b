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
import { answerJson, refuse } from "./answers.ts";
import { readBody } from "./body.ts";
import type { ConsoleNode } from "./console-node.ts";
import type { Door } from "./entrance.ts";
import { answerFile, isPagePath } from "./files/static-files.ts";
import { ask, forward } from "./forward.ts";
import { SessionRoutes } from "./session-routes.ts";
import { ConsoleThread, type ConsoleThreadOptions } from "./thread/console-thread.ts";
import type { Job, Viewer } from "./thread/messages.ts";

export interface ConsoleOptions {
  readonly node: ConsoleNode;
  /** Where the files of the page are. */
  readonly files: URL;
  /** Served at `/api/timeline`. */
  readonly timeline?: Pick<NodeTimeline, "between"> | undefined;
  readonly startThread?: ConsoleThreadOptions["start"];
}

const API = "/api/";
const CSRF_HEADER = "x-chronik-console";
/** So many requests are under way at a time: readiness and health need connections, too. */
export const VISITS_MAX = 32;
const BODY_BYTES_MAX = 8 * 1024 * 1024;
const SIGN_IN_FIRST = { error: "Sign in first.", signIn: true };

/** What a node serves to browsers: the page, and what the page asks for. It decides itself who may. */
export class Console {
  readonly #node: ConsoleNode;
  readonly #files: URL;
  readonly #timeline: ConsoleOptions["timeline"];
  readonly #thread: ConsoleThread;
  readonly #sessions: Sessions;
  readonly #cookie: SessionCookie;
  readonly #sessionRoutes: SessionRoutes;
  readonly #sockets = new Set<Socket>();
  #visits = 0;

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
    this.#sessionRoutes = new SessionRoutes({ node, sessions, cookie, tryOut: (signIn) => this.#tryOut(signIn) });
  }

  /** For the admin port. False where the path is none of the console. */
  answers(request: IncomingMessage, response: ServerResponse): boolean {
    const path = request.url?.split("?")[0] ?? "";
    const isPage = isPagePath(path);
    if (!isPage && !path.startsWith(API)) return false;
    this.#count(request, response);
    const work = isPage ? this.#answerPage(request, response) : this.#answerApi(request, response);
    work.catch((error: Error) => {
      if (response.destroyed) return;
      this.#node.logger.error("a request to the console failed", { path, error });
      if (response.headersSent) response.destroy();
      else refuse(response, 500, { error: "The node failed at this, by a fault of its own: its log says more." });
    });
    return true;
  }

  async close(): Promise<void> {
    this.#sessions.close();
    await this.#thread.close();
  }

  /** Readiness and health need connections, too: browsers keep none where many are open. */
  #count({ socket }: IncomingMessage, response: ServerResponse): void {
    if (!this.#sockets.has(socket)) {
      this.#sockets.add(socket);
      socket.once("close", () => this.#sockets.delete(socket));
    }
    if (this.#sockets.size > VISITS_MAX) response.setHeader("connection", "close");
  }

  /** There is no secret in the page, so that who has no token yet can be asked for it there. */
  async #answerPage(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const denial = this.#node.adminToken === null ? denialOf(request, null) : null;
    if (denial === null) return answerFile(request, response, this.#files);
    response.writeHead(denial.status, { "content-type": "text/plain; charset=utf-8" }).end(`${denial.words}\n`);
  }

  async #answerApi(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const requiresToken = this.#node.adminToken !== null;
    const crossSiteProblem = findCrossSiteProblem(request.headers, requiresToken);
    if (crossSiteProblem !== null) return refuse(response, 403, { error: `${crossSiteProblem}.` });
    const id = this.#cookie.read(request.headers.cookie);
    const visit = { request, response, url: request.url!.slice(API.length - 1), id, session: this.#sessions.find(id) };
    const path = visit.url.split("?")[0]!;
    // Not counted as a visit: unauthenticated clients could otherwise use up the limit with slow request bodies.
    if (path === "/token" && request.method === "POST" && requiresToken) return this.#sessionRoutes.takeToken(visit);
    const denial = this.#denialOf(visit);
    if (denial !== null) return deny(visit, denial);
    if (this.#visits >= VISITS_MAX) {
      return refuse(response, 503, { error: "This node answers as many browsers as it can at a time. Try again." });
    }
    this.#visits++;
    const release = this.#sessions.hold(id);
    response.once("close", () => {
      this.#visits--;
      release();
    });
    const isReading = request.method === "GET" || request.method === "HEAD";
    if (!isReading && !this.#sessions.isCsrfToken(request.headers[CSRF_HEADER], id)) {
      const error = `This needs the header ${CSRF_HEADER} with the csrfToken of the session. Load the page again.`;
      return refuse(response, 403, { error });
    }
    if (path === "/timeline" && this.#timeline !== undefined) return this.#answerTimeline(visit, this.#timeline);
    return path === "/session" ? this.#sessionRoutes.answer(visit) : this.#ask(visit);
  }

  #denialOf({ request, session }: Visit): Denial | null {
    const { adminToken } = this.#node;
    return adminToken !== null && session.hasToken ? null : denialOf(request, adminToken);
  }

  /**
   * A request without a session cookie has passed the same check as one for `/metrics`, and gets every event. A viewer
   * gets only the events of topics that the viewer may describe.
   */
  async #answerTimeline(visit: Visit, timeline: Pick<NodeTimeline, "between">): Promise<void> {
    const { request, response, id, session } = visit;
    const { door, hindrance, hasAuthorizer } = this.#node;
    const send = (visibleTopics?: ReadonlySet<string>): void => {
      timelineRoute({ between: (fromMs, toMs) => timeline.between(fromMs, toMs, visibleTopics) })(request, response);
    };
    if (id === null) return send();
    if (typeof door === "string") return send(new Set());
    if (door.mechanisms.length > 0 && session.signIn === null) return refuse(response, 401, SIGN_IN_FIRST);
    if (!hasAuthorizer) return send();
    // The events of nodes are most useful when the cluster is unavailable, so they are sent even then.
    if (hindrance !== null) return send(new Set());
    const question = { method: "GET", url: "/topic-names", body: new Uint8Array(0) };
    const { status, body } = await ask(this.#thread, await this.#jobOf(question, viewerOf(visit), door));
    if (status === 401) return answerJson(response, status, body);
    send(new Set(status === 200 ? (body as string[]) : []));
  }

  /** Has the cluster asked, as the viewer. */
  async #ask(visit: Visit): Promise<void> {
    const { request, response, url, session } = visit;
    const { door, hindrance } = this.#node;
    if (typeof door === "string") return refuse(response, 503, { error: door });
    if (hindrance !== null) return refuse(response, 503, { error: hindrance });
    if (door.mechanisms.length > 0 && session.signIn === null) return refuse(response, 401, SIGN_IN_FIRST);
    const body = await readBody(request, BODY_BYTES_MAX);
    if (body === null) {
      const error = `A request can have ${BODY_BYTES_MAX / 1024 / 1024} MiB at most. A Kafka client can send more.`;
      return refuse(response, 413, { error });
    }
    const job = await this.#jobOf({ method: request.method!, url, body }, viewerOf(visit), door);
    // It may have gone while its request was read.
    if (!response.destroyed) forward(this.#thread, job, response);
  }

  async #tryOut(signIn: SignIn): Promise<{ readonly status: number; readonly body: unknown } | null> {
    const { door } = this.#node;
    if (typeof door === "string") return { status: 503, body: { error: door } };
    // An id of its own: others may try at the same time.
    const viewer = { id: Sessions.idOf(null), signIn };
    const question = { method: "POST", url: "/session", body: new Uint8Array(0) };
    const answer = await ask(this.#thread, await this.#jobOf(question, viewer, door));
    this.#thread.forget(viewer.id);
    return answer.status === 200 ? null : answer;
  }

  async #jobOf(question: Pick<Job, "method" | "url" | "body">, viewer: Viewer, door: Door): Promise<Omit<Job, "id">> {
    return { ...question, viewer, entrance: await this.#node.entranceAt(door), facts: this.#node.facts() };
  }
}

function viewerOf({ id, session: { signIn } }: Visit): Viewer {
  return signIn === null ? { id: "", signIn: null } : { id: id!, signIn };
}

function deny({ response }: Visit, { status, words }: Denial): void {
  if (status === 403) return refuse(response, 403, { error: `${words}.` });
  const error = "Enter the access token of this node: the value of chronik.console.token or chronik.admin.token.";
  refuse(response, 401, { error, needsToken: true });
}
