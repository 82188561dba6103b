import type { IncomingMessage } from "node:http";
import type { Session as SessionAnswer, SignIn } from "@chronik/console/api";
import { z } from "zod";
import { denialOf } from "../admin/admin-access.ts";
import type { SessionCookie } from "./access/cookie.ts";
import { SESSIONS_MAX, Sessions } from "./access/sessions.ts";
import type { Visit } from "./access/visit.ts";
import { answerJson, refuse } from "./answers.ts";
import { parseJson, readBody } from "./body.ts";
import type { ConsoleNode } from "./console-node.ts";

export interface SessionRoutesParts {
  readonly node: ConsoleNode;
  readonly sessions: Sessions;
  readonly cookie: SessionCookie;
  /** Null where the cluster lets the user in; else the answer for the viewer. */
  readonly tryOut: (signIn: SignIn) => Promise<{ readonly status: number; readonly body: unknown } | null>;
}

const BODY_BYTES_MAX = 16 * 1024;

const SIGN_IN = z.strictObject({
  mechanism: z.enum(["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"]),
  username: z.string().min(1),
  password: z.string().min(1),
});
const TOKEN = z.strictObject({ token: z.string().min(1) });

/** Who the viewer is: `/api/session` and `/api/token`. */
export class SessionRoutes {
  readonly #parts: SessionRoutesParts;

  constructor(parts: SessionRoutesParts) {
    this.#parts = parts;
  }

  async answer(visit: Visit): Promise<void> {
    const { request, response, session, id } = visit;
    if (request.method === "GET") return this.#tell(visit, Sessions.idOf(id));
    if (request.method === "POST") return this.#signIn(visit);
    if (request.method !== "DELETE") {
      return refuse(response, 405, { error: "Only GET, POST and DELETE are allowed here." });
    }
    const left = { ...visit, session: { ...session, signIn: null } };
    if (session.hasToken) return this.#begin(left);
    if (id !== null) this.#parts.sessions.end(id);
    this.#tell(left, Sessions.idOf(null));
  }

  /** `POST /api/token` */
  async takeToken(visit: Visit): Promise<void> {
    const { request, response, session } = visit;
    const given = TOKEN.safeParse(await jsonOf(request));
    if (!given.success) return refuse(response, 400, { error: 'The body must be JSON: {"token": "…"}.' });
    const headers = { authorization: `Bearer ${given.data.token}` };
    const { adminToken, consoleToken } = this.#parts.node;
    const matches = (token: string | null) =>
      token !== null && denialOf({ headers, socket: request.socket }, token) === null;
    if (!matches(consoleToken) && !matches(adminToken)) {
      return refuse(response, 401, { error: "This is not the token of this node's admin port.", needsToken: true });
    }
    this.#begin({ ...visit, session: { ...session, hasToken: true } });
  }

  async #signIn(visit: Visit): Promise<void> {
    const { request, response, session } = visit;
    const { node, tryOut } = this.#parts;
    const { door, hindrance } = node;
    const given = SIGN_IN.safeParse(await jsonOf(request));
    if (!given.success) {
      const error = 'The body must be JSON: {"mechanism": "SCRAM-SHA-256", "username": "…", "password": "…"}.';
      return refuse(response, 400, { error });
    }
    if (typeof door === "string") return refuse(response, 503, { error: door });
    if (hindrance !== null) return refuse(response, 503, { error: hindrance });
    if (door.mechanisms.length === 0) return refuse(response, 409, { error: "This node asks nobody to sign in." });
    if (!door.mechanisms.includes(given.data.mechanism)) {
      return refuse(response, 400, { error: `This node lets users sign in by ${door.mechanisms.join(" and ")} only.` });
    }
    const isUserDeleted = node.watchUser(door, given.data);
    const refusal = await tryOut(given.data);
    if (refusal !== null) return answerJson(response, refusal.status, refusal.body);
    this.#begin({ ...visit, session: { ...session, signIn: given.data, isUserDeleted } });
  }

  /** The session goes on with what it has, and another id. */
  #begin(visit: Visit): void {
    const id = this.#parts.sessions.begin(visit.session, visit.id);
    if (id !== null) return this.#tell(visit, id);
    const error = `${SESSIONS_MAX} browsers have signed in at this node, which is as many as can. Sign out in one of them, or try again later.`;
    refuse(visit.response, 503, { error });
  }

  #tell({ response, session }: Visit, id: string): void {
    const { node, sessions, cookie } = this.#parts;
    const { door } = node;
    const mechanisms = typeof door === "string" ? [] : door.mechanisms;
    const anonymous = mechanisms.length === 0 && typeof door !== "string" ? "User:ANONYMOUS" : null;
    const answer: SessionAnswer = {
      version: node.version,
      nodeId: node.nodeId,
      clusterId: node.clusterId,
      needsSignIn: mechanisms.length > 0,
      principal: session.signIn === null ? anonymous : `User:${session.signIn.username}`,
      csrfToken: sessions.csrfTokenOf(id),
      mechanisms,
      problem: typeof door === "string" ? door : null,
    };
    response.setHeader("set-cookie", cookie.write(id));
    answerJson(response, 200, answer);
  }
}

async function jsonOf(request: IncomingMessage): Promise<unknown> {
  const body = await readBody(request, BODY_BYTES_MAX);
  return body === null ? undefined : parseJson(body);
}
