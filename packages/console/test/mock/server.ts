import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { ConfigEntry, Health, Overview, Permission, ProduceRecord, RecordView, Session } from "../../src/api.ts";
import { GROUPS, OVERVIEW, SESSION, TIMELINE } from "./cluster.ts";
import { listRecords } from "./records.ts";
import { detailsOf, HUGE_BYTES, TOPICS, text, usageOf } from "./topics.ts";

const PAGE = fileURLToPath(new URL("../../../../apps/server/dist/console/", import.meta.url));
const FILES: Readonly<Record<string, string>> = {
  "/": "index.html",
  "/console/console.js": "console.js",
  "/console/chunk.js": "chunk.js",
  "/console/draw.js": "draw.js",
  "/console/console.css": "console.css",
};
const TYPES = { html: "text/html; charset=utf-8", js: "text/javascript", css: "text/css" };

const ALLOWED: readonly Permission[] = [
  "createTopic",
  "produce",
  "configureTopic",
  "deleteTopic",
  "resetGroup",
  "deleteGroup",
];

export const TOKEN = "let-me-in";
export const PASSWORD = "tide";

/** The state that a test can change while the page is open. */
export interface MockState {
  session: Session;
  overview: Overview;
  health: Health;
  mayBeOutdated: boolean;
  needsToken: boolean;
  /** Makes every API request fail. */
  isBroken: boolean;
  hasTopics: boolean;
  sizesDenied: string | null;
  readonly written: RecordView[];
  /** The requests received, formatted like `GET /api/…`. */
  readonly requests: string[];
}

/** Serves the API of `src/api.ts` for a fake cluster on an ephemeral loopback port. */
export class MockServer {
  readonly state: MockState = {
    session: SESSION,
    overview: OVERVIEW,
    health: { quorum: { voters: [1, 2, 3], toleratedFailures: 1 }, isQuorumLost: false, findings: [] },
    mayBeOutdated: false,
    needsToken: false,
    isBroken: false,
    hasTopics: true,
    sizesDenied: null,
    written: [],
    requests: [],
  };
  readonly #server: Server;
  readonly #followers = new Set<ServerResponse>();

  private constructor() {
    this.#server = createServer((request, response) => {
      this.#respond(request, response).catch((error) => send(response, 500, { error: String(error) }));
    });
  }

  static async open(): Promise<MockServer> {
    const mock = new MockServer();
    mock.#server.listen(0, "127.0.0.1");
    await once(mock.#server, "listening");
    return mock;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/`;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  get followerCount(): number {
    return this.#followers.size;
  }

  /** Sends an event to all followers. */
  emit(event: string, data: object): void {
    for (const follower of this.#followers) follower.write(`event: ${event}\ndata: ${JSON.stringify(data)}\n\n`);
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? "/", this.url);
    const file = FILES[url.pathname];
    if (file !== undefined) {
      response.writeHead(200, { "content-type": TYPES[file.split(".")[1] as keyof typeof TYPES] });
      response.end(await readFile(PAGE + file));
      return;
    }
    this.state.requests.push(`${request.method} ${url.pathname}${url.search}`);
    if (this.state.isBroken) return send(response, 503, { error: "The node is stopping." });
    if (request.method !== "GET" && url.pathname !== "/api/token" && isForged(request, this.state.session)) {
      return send(response, 403, { error: "The page is out of date. Load it again." });
    }
    const path = url.pathname.split("/").slice(2).map(decodeURIComponent);
    await this.#route(path, url.searchParams, request, response);
  }

  async #route(path: string[], query: URLSearchParams, request: IncomingMessage, response: ServerResponse) {
    const { state } = this;
    const [section, name, part] = path;
    if (section === "token") {
      const { token } = (await json(request)) as { token: string };
      if (token !== TOKEN)
        return send(response, 401, { error: "This is not the token of this node.", needsToken: true });
      state.needsToken = false;
      return send(response, 200, state.session);
    }
    if (state.needsToken) return send(response, 401, { error: "The admin token is required.", needsToken: true });
    if (section === "session") return this.#session(request, response);
    if (section === "overview") return send(response, 200, state.overview);
    if (section === "health") return send(response, 200, state.health);
    if (section === "freshness") return send(response, 200, { mayBeOutdated: state.mayBeOutdated });
    if (section === "consoles") return send(response, 200, { consoles: [] });
    if (section === "permissions") return send(response, 200, { allowed: ALLOWED });
    if (section === "timeline") return send(response, 200, TIMELINE);
    if (section === "topic-usage") return send(response, 200, usageOf(state.sizesDenied));
    if (section === "configs") return send(response, 200, SETTINGS);
    if (section === "groups") return this.#groups(name, query, response);
    if (section !== "topics") return send(response, 404, { error: "There is nothing here." });
    if (name === undefined) return this.#topics(query, response);
    const topic = TOPICS.find((one) => one.name === name);
    if (topic === undefined) return send(response, 404, { error: `There is no topic ${name}.` });
    if (part === undefined) {
      return send(response, 200, detailsOf(topic, Number(query.get("offset")), Number(query.get("limit") ?? 1000)));
    }
    if (part === "follow") return this.#follow(response);
    if (path.length > 3) return download(response);
    if (request.method === "GET") return send(response, 200, listRecords(topic, this.#writtenTo(name), query));
    const record = (await json(request)) as ProduceRecord;
    if (record.value === "reject") return send(response, 400, { error: "The record is too large." });
    const offset = String(topic.recordCount + state.written.length);
    const view = { partition: record.partition ?? 0, offset, timestampMs: Date.now(), headers: [] };
    const content = (value: string | null) => (value === null ? null : text(value));
    state.written.push({ ...view, key: content(record.key), value: content(record.value) });
    send(response, 200, { partition: view.partition, offset });
  }

  async #session(request: IncomingMessage, response: ServerResponse) {
    const { state } = this;
    if (request.method === "DELETE") state.session = { ...state.session, principal: null };
    if (request.method === "POST") {
      const { username, password } = (await json(request)) as { username: string; password: string };
      if (password !== PASSWORD) return send(response, 401, { error: "Wrong name or password.", signIn: true });
      state.session = { ...state.session, principal: `User:${username}` };
    }
    send(response, 200, state.session);
  }

  #topics(query: URLSearchParams, response: ServerResponse) {
    const found = this.state.hasTopics ? TOPICS.filter(({ name }) => name.includes(query.get("search") ?? "")) : [];
    const regular = found.filter(({ name }) => !name.startsWith("__"));
    const topics = (query.get("internal") === "false" ? regular : found).map(({ name, partitionCount }) => {
      return {
        name,
        isInternal: name.startsWith("__"),
        partitionCount,
        replicationFactor: 3,
        underReplicated: name === "orders" ? 1 : 0,
        underMinIsr: 0,
        offline: 0,
      };
    });
    send(response, 200, { total: topics.length, internalCount: found.length - regular.length, topics });
  }

  #groups(id: string | undefined, query: URLSearchParams, response: ServerResponse) {
    const groups = this.state.hasTopics ? GROUPS : [];
    if (id === undefined) {
      const found = groups.filter(({ groupId }) => groupId.includes(query.get("search") ?? ""));
      return send(response, 200, { total: found.length, groups: found });
    }
    const group = groups.find(({ groupId }) => groupId === id);
    if (group === undefined) return send(response, 404, { error: `There is no group ${id}.` });
    send(response, 200, group);
  }

  #follow(response: ServerResponse) {
    response.writeHead(200, { "content-type": "text/event-stream" });
    response.write(": hello\n\n");
    this.#followers.add(response);
    response.on("close", () => this.#followers.delete(response));
  }

  #writtenTo(name: string): readonly RecordView[] {
    return name === "quiet" ? this.state.written : [];
  }
}

const SETTINGS: readonly ConfigEntry[] = Array.from({ length: 150 }, (_, index) => ({
  name: `setting.number.${index}`,
  value: index === 3 ? null : String(index * 1000),
  source: index % 50 === 0 ? "static" : "default",
  documentation: "Describes the setting in one or two sentences: its purpose, and when to change it.",
}));

function isForged({ headers }: IncomingMessage, { csrfToken }: Session): boolean {
  return headers["x-chronik-console"] !== csrfToken;
}

function send(response: ServerResponse, status: number, body: object): void {
  response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
}

function download(response: ServerResponse): void {
  response.writeHead(200, { "content-type": "application/octet-stream", "content-disposition": "attachment" });
  response.end(Buffer.alloc(HUGE_BYTES, "x"));
}
