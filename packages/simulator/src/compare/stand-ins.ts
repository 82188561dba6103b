/** Serves fixed responses in place of HTTP services, and keeps the requests of the current run. */
import { readFileSync } from "node:fs";
import { shellWord, textOfFile } from "@chronik/common";
import { routeAdvice } from "../sandbox/socket-advice.ts";
import { RunFailure } from "../service/failure.ts";
import { HOP_HEADERS, READS } from "../service/http-services.ts";
import { checkNames, expect, isList, isObject } from "../service/option-checks.ts";
import type { HttpHandler } from "../service/types.ts";
import type { ReceivedRequest } from "./http-effects.ts";
import type { FixedResponse } from "./types.ts";

interface Route {
  /** Its URL, by which reports and `ignore` refer to its requests. */
  readonly name: string;
  readonly origin: string;
  readonly method: string | undefined;
  readonly path: RegExp;
  /** Of the routes that match a request, the one with the highest rank responds. */
  readonly rank: number;
  readonly respond: (request: Request) => Response;
}

const BODILESS = [204, 205, 304];
const WILDCARD_HINT = "In the path of a response, * matches any text, such as an id.";
const TEXT_TYPE = /^text\/|json|xml/;

export class StandIns {
  /** The handlers by origin, for the option `http`. */
  readonly handlers: Readonly<Record<string, HttpHandler>>;
  /** The requests that have reached each route, in order, by its name. */
  readonly received: ReadonlyMap<string, ReceivedRequest[]>;
  readonly #compareGet: readonly string[];

  /** @throws TypeError if a response is invalid, or if `compareGet` names none. */
  constructor(responses: readonly FixedResponse[], compareGet: readonly string[] = []) {
    expect(isList(responses), "responses", 'an array such as [{ url: "https://api.example.com" }]', responses);
    const routes = responses.map(routeOf).sort((one, other) => other.rank - one.rank);
    for (const [name, same] of Map.groupBy(routes, ({ method = "", name }) => `${method} ${name}`.trim())) {
      if (same.length > 1) throw new TypeError(`${name} has two responses; remove one`);
    }
    expect(isList(compareGet), "compareGet", "an array of URLs", compareGet);
    this.#compareGet = compareGet.map((url) => {
      const name = URL.canParse(url) ? nameOf(new URL(url)) : url;
      if (routes.some((route) => route.name === name && (route.method ?? "GET") === "GET")) return name;
      throw new TypeError(
        `cannot compare the GET requests to ${url}, because no response to GET has exactly that URL; add one with ` +
          "--http, or the option responses",
      );
    });
    this.received = new Map(routes.map(({ name }) => [name, []]));
    this.handlers = Object.fromEntries(
      [...Map.groupBy(routes, ({ origin }) => origin)].map(([origin, own]) => [
        origin,
        (request: Request) => this.#serve(own, request),
      ]),
    );
  }

  /** @throws TypeError if a name in `ignore` is a URL, but neither that of a route nor one of its fields. */
  checkIgnored(name: string): void {
    const routes = [...this.received.keys()];
    if (!/^https?:\/\//.test(name) || routes.some((route) => `${name}.`.startsWith(`${route}.`))) return;
    throw new TypeError(
      `cannot ignore ${name}, because no response has exactly that URL (declared: ${routes.join(", ") || "none"}). ` +
        `To ignore it, give it a route of its own with --http ${shellWord(name)}, or the option responses`,
    );
  }

  /** Forgets the requests of the previous run. */
  reset(): void {
    for (const requests of this.received.values()) requests.length = 0;
  }

  async #serve(routes: readonly Route[], request: Request): Promise<Response> {
    const { method, headers } = request;
    const url = new URL(request.url);
    const route = routes.find((each) => (each.method ?? method) === method && each.path.test(url.pathname));
    if (route === undefined) {
      const wanted = `${method} ${url.origin}${url.pathname}`;
      throw new RunFailure("escape", `the request ${wanted} has no response. ${WILDCARD_HINT} ${routeAdvice(wanted)}`);
    }
    const isRead = READS.test(method) && !(method === "GET" && this.#compareGet.includes(route.name));
    const body = Buffer.from(await request.arrayBuffer());
    this.received.get(route.name)!.push({ method, url, headers, body, isRead });
    return route.respond(request);
  }
}

function routeOf(response: FixedResponse, index: number): Route {
  checkNames(`responses[${index}]`, response, [
    "url",
    "method",
    "status",
    "body",
    "bodyFile",
    "contentType",
    "headers",
  ]);
  const { url, method, status = 200 } = response;
  const isUrl = /^https?:\/\/[^/?#*@]+(\/[^?#]*)?$/.test(url) && URL.canParse(url);
  expect(isUrl, "the URL of a response", "an origin with an optional path, such as https://api.example.com/v1/*", url);
  expect(method === undefined || /^[A-Z-]+$/.test(method), `the method of ${url}`, "in uppercase, as in POST", method);
  expect(Number.isInteger(status) && status >= 200 && status < 600, `the status of ${url}`, "from 200 to 599", status);
  const { origin, pathname } = new URL(url);
  const wildcards = url.replace(/(?<=\/)(:\w+|\{\w+\})/g, "*");
  if (wildcards !== url) throw new TypeError(`${url} has a named parameter; write * in its place, as in ${wildcards}`);
  const parts = (pathname === "/" ? "*" : pathname).split("*");
  const body = bodyOf(response);
  const headers = headersOf(response, body);
  return {
    name: nameOf(new URL(url)),
    origin,
    method,
    path: new RegExp(`^${parts.map(RegExp.escape).join(".*")}$`),
    rank: 4 * parts.join("").length + (parts.length === 1 ? 2 : 0) + (method === undefined ? 0 : 1),
    respond(request) {
      const all = { ...headersRequiredBy(request), ...Object.fromEntries(headers) };
      return new Response(BODILESS.includes(status) ? null : body, { status, headers: all });
    },
  };
}

function headersOf({ url, contentType, headers = {} }: FixedResponse, body: string | Buffer): Headers {
  const isValid = isObject(headers) && Object.values(headers).every((value) => typeof value === "string");
  expect(isValid, `the headers of ${url}`, 'an object such as { "x-request-id": "1" }', headers);
  const all = new Headers({ "content-type": contentType ?? typeOf(`${body}`) });
  for (const [name, value] of Object.entries(headers)) {
    if (["content-length", ...HOP_HEADERS].includes(name.toLowerCase())) {
      throw new TypeError(`remove the header ${name} of ${url}, because the simulator manages the connection itself`);
    }
    const isHeader = /^[\w!#$%&'*+.^`|~-]+$/.test(name) && /^[\t\x20-\x7e\x80-\xff]*$/.test(value);
    expect(isHeader, `a header of ${url}`, "a valid HTTP header", `${name}: ${value}`);
    all.set(name, value);
  }
  return all;
}

/** The official Elasticsearch client rejects a response that does not name the product. */
function headersRequiredBy({ headers }: Request): Record<string, string> {
  const isElastic = headers.has("x-elastic-client-meta") || /^elastic/.test(headers.get("user-agent") ?? "");
  return isElastic ? { "x-elastic-product": "Elasticsearch" } : {};
}

function nameOf({ origin, pathname }: URL): string {
  return pathname === "/" ? origin : origin + pathname;
}

function bodyOf({ url, body, bodyFile, contentType = "text/plain" }: FixedResponse): string | Buffer {
  const isValid = body === undefined || (typeof body === "string" && bodyFile === undefined);
  expect(isValid, `the body of ${url}`, "a string, in a response without a bodyFile", body);
  if (bodyFile === undefined) return body ?? "{}";
  try {
    const bytes = readFileSync(bodyFile);
    return TEXT_TYPE.test(contentType) ? textOfFile(bytes, `${bodyFile}, which has no binary content type,`) : bytes;
  } catch (cause) {
    throw new TypeError(`cannot read the response for ${url}: ${(cause as Error).message}`, { cause });
  }
}

function typeOf(body: string): string {
  try {
    JSON.parse(body);
    return "application/json";
  } catch {
    return "text/plain; charset=utf-8";
  }
}
