import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, request, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, it } from "vitest";
import { serveFile } from "./static-files.ts";

let directory: string;
let server: Server;
let url: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "page-"));
  mkdirSync(join(directory, "console", "inner"), { recursive: true });
  writeFileSync(join(directory, "secret.txt"), "secret");
  writeFileSync(join(directory, "console", ".hidden"), "secret");
  writeFileSync(join(directory, "console", "index.html"), "<!doctype html>");
  writeFileSync(join(directory, "console", "console.js"), "let a;");
  writeFileSync(join(directory, "console", "app-5KQ2XW3A.css"), "a {}");
  const files = pathToFileURL(`${directory}/console/`);
  server = createServer((incoming, response) => void serveFile(incoming, response, files));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => {
  server.close();
  rmSync(directory, { recursive: true });
});

it("serves the page at / and /console/ with the correct content types", async () => {
  for (const path of ["/", "/console", "/console/", "/console/index.html"]) {
    const response = await fetch(url + path);
    expect([path, response.status, await response.text()]).toEqual([path, 200, "<!doctype html>"]);
    expect(response.headers.get("content-type")).toBe("text/html; charset=utf-8");
    expect(response.headers.get("x-content-type-options")).toBe("nosniff");
    expect(response.headers.get("content-security-policy")).toMatch(
      /^default-src 'none'; script-src 'self'; .*frame-ancestors 'none'/,
    );
  }
  expect((await fetch(`${url}/console/console.js`)).headers.get("content-type")).toBe("text/javascript; charset=utf-8");
});

it("redirects to the page with a relative URL, which keeps the prefix of a proxy", async () => {
  for (const path of ["console/", "console/index.html", "console/topics/orders"]) {
    const response = await fetch(`${url}/${path}`, { headers: { accept: "text/html" }, redirect: "manual" });
    expect(new URL(response.headers.get("location")!, `https://proxy/kafka/${path}`).href).toBe("https://proxy/kafka/");
  }
});

it("caches hashed files forever and revalidates the others", async () => {
  const hashed = await fetch(`${url}/console/app-5KQ2XW3A.css`);
  expect(hashed.headers.get("cache-control")).toBe("public, max-age=31536000, immutable");
  const script = await fetch(`${url}/console/console.js`);
  expect(script.headers.get("cache-control")).toBe("no-cache");
  const etag = script.headers.get("etag")!;
  expect((await fetch(`${url}/console/console.js`, { headers: { "if-none-match": etag } })).status).toBe(304);
  writeFileSync(join(directory, "console", "console.js"), "let b;");
  const changed = await fetch(`${url}/console/console.js`, { headers: { "if-none-match": etag } });
  expect([changed.status, await changed.text()]).toEqual([200, "let b;"]);
});

it("serves no directories, hidden files or files outside the page's directory", async () => {
  // Sends the raw path, because `fetch` would resolve the dots.
  const statusOf = (path: string) =>
    new Promise((resolve) => request(url, { path }, (response) => resolve(response.resume().statusCode)).end());
  const paths = ["/console/../secret.txt", "/console/%2e%2e/secret.txt", "/console/..%2fsecret.txt", "/console/inner"];
  for (const path of [...paths, "/console/.hidden", "/console//etc/passwd", "/console/missing.js"]) {
    expect([path, await statusOf(path)]).toEqual([path, 404]);
  }
  expect((await fetch(`${url}/`, { method: "POST" })).status).toBe(405);
  expect((await fetch(`${url}/console/topics`, { headers: { accept: "text/html" } })).status).toBe(200);
});
