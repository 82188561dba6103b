/** @module-tag long */

import assert from "node:assert/strict";
import { Agent, get, request } from "node:https";
import { Duplex } from "node:stream";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { type HttpHandler, type SimulationOptions, simulate } from "../index.ts";

const ORIGIN = "https://api.example.com";
const QUICK = { seeds: 1, faults: false, durationMs: 100, stableMs: 100, settleMs: 2000 } as const;

async function resultOf(handler: HttpHandler, body: () => unknown, options: Partial<SimulationOptions> = {}) {
  let result: unknown;
  await simulate({
    ...QUICK,
    http: { [ORIGIN]: handler },
    processes: { app: async ({ store }) => store.set("result", await body()) },
    check({ store }) {
      assert.notEqual(store.get("result"), undefined);
      result = [store.get("result"), ...store.entries("calls/").map(({ value }) => value)];
    },
    ...options,
  });
  return result as unknown[];
}

test("passes requests of fetch and node:https to the handler, and follows redirects", async () => {
  const handler: HttpHandler = async (request) =>
    request.url.endsWith("/old")
      ? Response.redirect(`${ORIGIN}/new?a=1`, 307)
      : new Response(`${request.method} ${request.url} ${request.headers.get("x-id")} ${await request.text()}`);
  const [result] = await resultOf(handler, async () => [
    await (await fetch(`${ORIGIN}/old`, { method: "PUT", body: "b", headers: { "x-id": "7" } })).text(),
    await new Promise((resolve) => get(`${ORIGIN}/x`, (response) => resolve(text(response)))),
  ]);
  expect(result).toEqual([`PUT ${ORIGIN}/new?a=1 7 b`, `GET ${ORIGIN}/x null `]);
});

test.for([
  ["httpErrors", "status 503", false],
  ["httpDisconnects", "fetch failed", false],
  ["httpLostResponses", "fetch failed", true],
  ["httpDelays", "The operation was aborted due to timeout", true],
] as const)("%s ends a request with %s", async ([kind, problem, isHandled]) => {
  const handler: HttpHandler = async (request, { store }) => {
    await store.set(`calls/${Math.random()}`, await request.json());
    return new Response(null, { status: 204 });
  };
  const send = async () => {
    for (let n = 0; ; n++) {
      const response = await fetch(ORIGIN, { method: "POST", body: `${n}`, signal: AbortSignal.timeout(150) }).catch(
        (error) => error,
      );
      if (!response.ok) return [n, response.message ?? `status ${response.status}`];
    }
  };
  const [[n, message], ...handled] = (await resultOf(handler, send, { faults: [kind] })) as [unknown[], ...unknown[]];
  expect([message, handled.includes(n)]).toEqual([problem, isHandled]);
});

test("emits secureConnect, for which some clients wait", async () => {
  const connect = () =>
    new Promise((resolve) => get(ORIGIN).on("socket", (socket) => socket.on("secureConnect", () => resolve(true))));
  expect(await resultOf(() => new Response(), connect)).toEqual([true]);
});

test("uses the socket of a mocking agent that calls back at once", async () => {
  const createConnection = (_: unknown, created: (error: null, socket: Duplex) => void) => {
    const socket = new Duplex({ read() {}, write: (_chunk, _encoding, done) => done() });
    socket.push("HTTP/1.1 200 OK\r\ncontent-length: 4\r\n\r\nmock");
    created(null, Object.assign(socket, { setTimeout: () => socket }));
  };
  const agent = Object.assign(new Agent(), { createConnection });
  const call = () => new Promise((resolve) => get("https://mock.example.com", { agent }, (got) => resolve(text(got))));
  expect(await resultOf(() => new Response(), call)).toEqual(["mock"]);
});

test("passes on the error of an agent that cannot connect", async () => {
  const createConnection = (_: unknown, created: (error: Error) => void) =>
    void setTimeout(created, 5, new Error("no"));
  const agent = Object.assign(new Agent(), { createConnection });
  const call = () =>
    new Promise((resolve) => get("https://mock.example.com", { agent }).on("error", ({ message }) => resolve(message)));
  expect(await resultOf(() => new Response(), call)).toEqual(["no"]);
});

test.for(["DELETE", "OPTIONS", "PATCH"])("passes the body of a %s request", async (method) => {
  const echo: HttpHandler = async (request) => new Response(await request.text());
  expect(await resultOf(echo, async () => (await fetch(ORIGIN, { method, body: "é" })).text())).toEqual(["é"]);
});

test("gives a response its length, and a clone its URL", async () => {
  const read = async () => {
    const { headers, url, statusText } = (await fetch(`${ORIGIN}/a`)).clone();
    return [headers.get("content-length"), url, statusText];
  };
  expect(await resultOf(() => new Response("é"), read)).toEqual([["2", `${ORIGIN}/a`, "OK"]]);
});

test.for(["maxSockets", "maxTotalSockets"])("obeys an agent's %s, also after a canceled request", async (option) => {
  const agent = new Agent({ [option]: 1, keepAlive: true });
  const handler: HttpHandler = async ({ url }, { store }) => {
    await sleep(50 - 10 * Number(url.at(-1)));
    await store.set(`calls/${url}`, url.at(-1));
    return new Response();
  };
  const call = (n: number) =>
    new Promise((resolve) => {
      const sent = get(`${ORIGIN}/${n}`, { agent }, (response) => resolve(text(response))).on("error", resolve);
      if (n === 2) sent.destroy();
    });
  const body = async () => (await Promise.all([1, 2, 3, 4].map(call))).length;
  expect(await resultOf(handler, body)).toEqual([4, "1", "3", "4"]);
});

test("gives a closed connection the code that Node.js's fetch has", async () => {
  const call = () => fetch(ORIGIN).catch(({ cause }) => cause.code);
  expect(await resultOf(() => Response.error(), call)).toEqual(["UND_ERR_SOCKET"]);
});

test.for([1, 1_000_000])("delivers a request of %i bytes whose sender exits at once", async (length) => {
  const handler: HttpHandler = async (received, { store }) => {
    await store.set("result", (await received.text()).length);
    return new Response();
  };
  const app = () => request(ORIGIN, { method: "POST" }).end("x".repeat(length), () => process.exit(0));
  expect(await resultOf(handler, app, { seeds: 3, processes: { app } })).toEqual([length]);
});

test("rejects two handlers for one origin", async () => {
  const http = { "http://a.test": () => new Response(), "http://A.test:80/": () => new Response() };
  await expect(simulate({ processes: { app() {} }, check() {}, http })).rejects.toThrow(
    /two handlers for http:..a.test/,
  );
});

test("aborts a fetch whose request body stalls", async () => {
  const call = () => {
    const controller = new AbortController();
    setTimeout(() => controller.abort("too late"), 200);
    const init = { method: "POST", body: new ReadableStream(), duplex: "half", signal: controller.signal } as const;
    return fetch(ORIGIN, init).catch((reason) => reason);
  };
  expect(await resultOf(() => new Response(), call)).toEqual(["too late"]);
});

test.for([
  ["content-length", "2"],
  ["transfer-encoding", "chunked"],
] as const)("does not send a fetch with the invalid header %s: %s", async ([name, value]) => {
  const init = { method: "POST", body: "éé", headers: { [name]: value } };
  const call = () => fetch(ORIGIN, init).catch(({ cause }) => cause.message);
  expect(await resultOf(() => new Response(), call)).toEqual([expect.stringContaining(name)]);
});

test("rejects a redirect to another scheme", async () => {
  const call = () => fetch(ORIGIN).catch(({ message }) => message);
  expect(await resultOf(() => Response.redirect("mailto:a@b.test", 302), call)).toEqual(["fetch failed"]);
});

test("keeps cookies apart", async () => {
  const handler = () =>
    new Response("", {
      headers: [
        ["set-cookie", "a=1"],
        ["set-cookie", "b=2"],
      ],
    });
  expect(await resultOf(handler, async () => (await fetch(ORIGIN)).headers.getSetCookie())).toEqual([["a=1", "b=2"]]);
});

test("fails the run if a handler returns no response, or another origin is called", async () => {
  await expect(resultOf((() => ({})) as never, () => fetch(ORIGIN))).rejects.toThrow(
    /handler for https:.* must return a Response/,
  );
  await expect(
    resultOf(
      () => new Response(),
      () => fetch("http://api.example.com"),
    ),
  ).rejects.toThrow(/the `http` option/);
});

test("rejects an origin with a path, and a fault without its dependency", async () => {
  const options = { processes: { app() {} }, check() {} };
  await expect(simulate({ ...options, http: { [`${ORIGIN}/v1`]: () => new Response() } })).rejects.toThrow(
    /without a path/,
  );
  await expect(simulate({ ...options, faults: ["databaseErrors"] })).rejects.toThrow(/needs the option postgres/);
});
