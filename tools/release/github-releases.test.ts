/** @module-tag repository */

import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";

interface Release {
  readonly tag_name: string;
  readonly body: string;
}

test("a rerun creates the releases that a failed run has left out, each once", async () => {
  const releases: Release[] = [];
  let releasesMax = 2;
  const server = createServer(async (request, response) => {
    if (request.method === "GET") {
      const tag = decodeURIComponent(request.url!.replace("/repos/owner/chronik/releases/tags/", ""));
      response.statusCode = releases.some(({ tag_name }) => tag_name === tag) ? 200 : 404;
    } else {
      response.statusCode = releases.length < releasesMax ? 201 : 502;
      if (response.statusCode === 201) releases.push((await json(request)) as Release);
    }
    response.end("{}");
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const env = {
    ...process.env,
    GITHUB_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    GITHUB_REPOSITORY: "owner/chronik",
    GITHUB_TOKEN: "secret",
    REPOSITORY_URL: "https://example.com/owner/chronik",
  };
  const run = () => promisify(execFile)(process.execPath, [join(import.meta.dirname, "github-releases.ts")], { env });

  await expect(run()).rejects.toThrow("returned 502");
  releasesMax = Number.POSITIVE_INFINITY;
  await run();
  const tags = releases.map(({ tag_name }) => tag_name);
  expect(tags).toEqual([...new Set(tags)]);
  const { body } = releases.find(({ tag_name }) => tag_name.includes("/server@"))!;
  expect(body).toMatch(/\w/);
  expect(body).not.toMatch(/^## |\]\(\.\./m);
});
