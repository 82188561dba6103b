import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { RegistryClient } from "./registry-client.ts";
import { type HttpOptions, httpTransport } from "./transport.ts";

/** Returns the address of a server that runs until the end of the test. */
async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const clientOf = (options: HttpOptions) => new RegistryClient(httpTransport(options));

test("sends credentials, and keeps the URL's path and the subject intact", async () => {
  const host = await serve(({ url, headers }, response) => response.end(JSON.stringify([url, headers.authorization])));
  const credentials = { token: "t" };
  expect(
    await clientOf({ url: `http://al:p%40ss@${host}/sr/`, credentials }).versions("a/b?", { deleted: true }),
  ).toEqual(["/sr/subjects/a%2Fb%3F/versions?deleted=true", `Basic ${btoa("al:p@ss")}`]);
  expect(await clientOf({ url: `http://${host}`, credentials }).versions("..")).toEqual([
    "/subjects/../versions",
    "Bearer t",
  ]);
  await expect(clientOf({ url: `http://${host}` }).setMode("", "IMPORT")).rejects.toThrow("the subject name is empty");
});

test("follows no redirect", async () => {
  let requests = 0;
  const target = await serve((_, response) => response.end(`[${++requests}]`));
  const host = await serve((_, response) => response.writeHead(307, { location: `http://${target}/subjects` }).end());
  await expect(clientOf({ url: `http://al:pw@${host}` }).subjects()).rejects.toThrow(
    "a redirect, which is not followed",
  );
  expect(requests).toBe(0);
});

test("reports the registry's error, and a response that is not a registry's", async () => {
  const host = await serve(({ url }, response) => {
    if (url === "/subjects") response.end("<html>");
    else response.writeHead(404).end('{"error_code":40401,"message":"Subject not found"}');
  });
  const client = clientOf({ url: `http://${host}` });
  await expect(client.versions("a")).rejects.toMatchObject({
    status: 404,
    errorCode: 40401,
    message: "Subject not found",
  });
  await expect(client.subjects()).rejects.toThrow("GET /subjects returned an unexpected response (HTTP 200)");
});

test("times out in the middle of a response, without revealing the password", async () => {
  const host = await serve((_, response) => response.write("["));
  await expect(clientOf({ url: `http://al:s3cret@${host}`, timeoutMs: 20 }).subjects()).rejects.toMatchObject({
    status: null,
    message: `the request to the schema registry at http://${host} failed: no response within 20 ms`,
  });
  expect(() => httpTransport({ url: "al:s3cret@host" })).toThrow(/^(?!.*s3cret).*URL is invalid/);
});
