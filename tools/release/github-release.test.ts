/** @module-tag repository */

import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { readManifest } from "./public-packages.ts";

interface Release {
  readonly tag_name: string;
  readonly target_commitish?: string;
  readonly body: string;
}

test.each([
  ["apps/server", "v"],
  ["packages/queue", "queue-v"],
])("a rerun creates the release of %s once, also after the workflows have changed", async (directory, prefix) => {
  const tag = prefix + readManifest(join(import.meta.dirname, "../..", directory)).version;
  const releases: Release[] = [];
  let isDown = true;
  const server = createServer(async (request, response) => {
    if (request.method === "GET") {
      const name = decodeURIComponent(request.url!.replace("/repos/owner/chronik/releases/tags/", ""));
      response.statusCode = releases.some(({ tag_name }) => tag_name === name) ? 200 : 404;
    } else {
      const release = (await json(request)) as Release;
      const needsWorkflowPermission = release.target_commitish !== undefined || release.tag_name !== tag;
      response.statusCode = isDown ? 502 : needsWorkflowPermission ? 403 : 201;
      if (response.statusCode === 201) releases.push(release);
    }
    response.end("{}");
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const env = {
    ...process.env,
    GITHUB_API_URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    GITHUB_REF_NAME: tag,
    GITHUB_REPOSITORY: "owner/chronik",
    GITHUB_TOKEN: "secret",
    REPOSITORY_URL: "https://example.com/owner/chronik",
  };
  const run = () => promisify(execFile)(process.execPath, [join(import.meta.dirname, "github-release.ts")], { env });

  await expect(run()).rejects.toThrow("returned 502");
  isDown = false;
  await run();
  await run();
  expect(releases).toHaveLength(1);
  const { body } = releases[0]!;
  expect(body).toMatch(/^\S[\s\S]+### Packages[\s\S]+https:\S+\/packages\/wal\/CHANGELOG\.md/);
  expect(body).not.toMatch(/^## |\]\(\.\./m);
});
