import type { Session } from "@chronik/console/api";

export interface Reply {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: each route returns a different shape, which tests compare directly.
  readonly body: any;
}

/** Sends requests as the page does: keeps the cookie and returns the CSRF token. */
export class Browser {
  readonly #url: string;
  #cookie = "";
  #csrfToken = "";

  constructor(url: string) {
    this.#url = url;
  }

  get cookie(): string {
    return this.#cookie;
  }

  async get(path: string, headers: Record<string, string> = {}): Promise<Reply> {
    return this.#read(await this.fetch(path, { headers }));
  }

  async send(method: string, path: string, body?: unknown, headers: Record<string, string> = {}): Promise<Reply> {
    const text = typeof body === "string" ? body : JSON.stringify(body);
    const all = { "x-chronik-console": this.#csrfToken, ...headers };
    return this.#read(await this.fetch(path, { method, headers: all, ...(body !== undefined && { body: text }) }));
  }

  /** Fetches the session, as the page does on load. */
  async open(): Promise<Session> {
    return (await this.get("/api/session")).body;
  }

  async fetch(path: string, init: RequestInit = {}): Promise<Response> {
    const headers = { ...(this.#cookie !== "" && { cookie: this.#cookie }), ...init.headers };
    const response = await fetch(this.#url + path, { ...init, headers });
    const [cookie] = response.headers.getSetCookie();
    if (cookie !== undefined) this.#cookie = cookie.split(";")[0]!;
    return response;
  }

  async #read(response: Response): Promise<Reply> {
    const text = await response.text();
    const isJson = response.headers.get("content-type")?.startsWith("application/json");
    const body = isJson ? JSON.parse(text) : text;
    if (typeof body?.csrfToken === "string") this.#csrfToken = body.csrfToken;
    return { status: response.status, body };
  }
}
