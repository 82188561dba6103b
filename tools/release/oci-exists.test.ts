import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";

test("reports whether the version exists", async () => {
  expect(await ask({ token: 200, manifest: 200 })).toBe("true\n");
  expect(await ask({ token: 200, manifest: 404 })).toBe("false\n");
});

test.each([
  { token: 404, manifest: 404 },
  { token: 200, manifest: 403 },
  { token: 200, manifest: 503 },
])("fails instead of allowing a push after %j", async (statuses) => {
  await expect(ask(statuses)).rejects.toThrow("cannot tell whether owner/chronik:1.2.3 exists");
});

/** Runs the script against a registry that responds to valid requests with these statuses. */
async function ask(statuses: { token: number; manifest: number }): Promise<string> {
  const server = createServer(({ url, headers: { authorization } }, response) => {
    response.statusCode = 401;
    if (url?.startsWith("/token?") && authorization === `Basic ${btoa("user:secret")}`)
      response.statusCode = statuses.token;
    if (url === "/v2/owner/chronik/manifests/1.2.3" && authorization === "Bearer granted")
      response.statusCode = statuses.manifest;
    response.end(JSON.stringify({ token: "granted" }));
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const registry = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const args = [join(import.meta.dirname, "oci-exists.ts"), registry, "owner/chronik", "1.2.3"];
  const env = { GITHUB_ACTOR: "user", GITHUB_TOKEN: "secret" };
  return (await promisify(execFile)(process.execPath, args, { env })).stdout;
}
