/** @module-tag long */

import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { crc32c } from "@chronik/crc32c";
import { expect, it, onTestFinished, vi } from "vitest";
import { s3Driver } from "./s3-driver.ts";

const { signal } = new AbortController();

let file: string;
const setKey = (key: string) => writeFileSync(file, `[test]\naws_access_key_id=${key}\naws_secret_access_key=secret\n`);

async function driverOf(listener: RequestListener) {
  const directory = mkdtempSync(join(tmpdir(), "chronik-s3-"));
  file = join(directory, "credentials");
  setKey("first");
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_PROFILE", "test");
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED", "true");
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true });
    server.close().closeAllConnections();
  });
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return s3Driver({ kind: "s3", url: "s3://bucket", bucket: "bucket", prefix: "", endpoint, region: "us-east-1" });
}

it("sends the whole body again when it retries an upload", async () => {
  const received: unknown[] = [];
  const driver = await driverOf(async (request, response) => {
    const crc = Buffer.from(`${request.headers["x-amz-checksum-crc32c"]}`, "base64").readUInt32BE();
    received.push([[...(await buffer(request))], crc]);
    response.writeHead(received.length === 1 ? 500 : 200).end();
  });
  await driver.put("key", { chunks: [Uint8Array.of(1, 2), Uint8Array.of(3)] }, signal);
  expect(received).toEqual(Array(2).fill([[1, 2, 3], crc32c(Uint8Array.of(1, 2, 3))]));
});

it.each([
  ["stores an object without its checksum", 0, [[1, 2, 3]]],
  ["does not store an object that differs from its checksum", 1, []],
])("%s if the server rejects the checksum", async (_name, flippedBits, expected) => {
  const stored: unknown[] = [];
  const driver = await driverOf(async (request, response) => {
    const body = [...(await buffer(request))];
    const isRejected = "x-amz-checksum-crc32c" in request.headers;
    if (!isRejected) stored.push(body);
    response.writeHead(isRejected ? 400 : 200).end();
  });
  const bytes = Uint8Array.of(1, 2, 3);
  const put = driver.put("key", { chunks: [bytes], crc: (crc32c(bytes) ^ flippedBits) >>> 0 }, signal);
  if (flippedBits === 0) await put;
  else await expect(put).rejects.toThrow("corrupted in memory");
  expect(stored).toEqual(expected);
});

it("sends checksums again some time after the server has rejected one", async () => {
  const hasCrc: boolean[] = [];
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    response.writeHead(hasCrc.push("x-amz-checksum-crc32c" in request.headers) === 1 ? 400 : 200).end();
  });
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  for (const _ of [1, 2, 3]) {
    await driver.put("key", { chunks: [Uint8Array.of(1)] }, signal);
    vi.advanceTimersByTime(300_000);
  }
  expect(hasCrc).toEqual([true, false, false, true]);
});

it("reads a range from a server that ignores ranges", async () => {
  const object = Uint8Array.from({ length: 1_000_000 }, (_, at) => at % 251);
  const driver = await driverOf((_request, response) => response.end(object));
  expect([...(await driver.get("key", { position: 251_000 - 1, size: 2 }, signal))!]).toEqual([250, 0]);
});

it("repeats a download that is cut off, a few times", async () => {
  let cuts = 4;
  const driver = await driverOf((request, response) => {
    response.writeHead(206, { "content-length": 8 }).write("half", () => {
      if (cuts-- > 0) request.socket.end();
      else response.end("more");
    });
  });
  const get = () => driver.get("key", { position: 0, size: 8 }, signal);
  await expect(get()).rejects.toThrow("aborted");
  expect(Buffer.from((await get())!).toString()).toBe("halfmore");
});

it.each([
  ["headers", { position: 0, size: 8 }],
  ["body", { position: 0, size: 8 }],
  ["body", null],
])("repeats a download that stalls before the end of its %s", async (part, range) => {
  let requests = 0;
  const driver = await driverOf(async (_request, response) => {
    response.writeHead(206, { "content-length": 8 });
    if (requests++ > 0) return void response.end("halfmore");
    if (part === "body") response.write("half");
    await delay(50);
    vi.advanceTimersByTime(15_000);
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  expect(Buffer.from((await driver.get("key", range, signal))!).toString()).toBe("halfmore");
});

it.each([{ position: 0, size: 3 }, null])("continues a slow download of the range %j", async (range) => {
  const driver = await driverOf(async (_request, response) => {
    response.writeHead(206, { "content-length": 3 });
    for (const part of "ab") {
      response.write(part);
      await delay(200);
      vi.advanceTimersByTime(10_000);
    }
    response.end("c");
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  expect(Buffer.from((await driver.get("key", range, signal))!).toString()).toBe("abc");
});

it("reads the credentials file again after the server has rejected its key", async () => {
  const driver = await driverOf(({ headers }, response) => {
    response.writeHead(headers.authorization!.includes("second") ? 204 : 403).end();
  });
  await expect(driver.delete("key", null, signal)).rejects.toThrow("403");
  setKey("second");
  await vi.waitFor(() => driver.delete("key", null, signal), { timeout: 4000 });
});

it("gives up on a credential process that does not respond, and runs it again", async () => {
  const driver = await driverOf((_request, response) => response.writeHead(204).end());
  writeFileSync(file, `[test]\ncredential_process="${process.execPath}" -e "setTimeout(() => {}, 3000)"\n`);
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(600_000);
  const first = expect(driver.delete("key", null, signal)).rejects.toThrow("credential provider has not responded");
  await vi.advanceTimersByTimeAsync(15_000);
  await first;
  vi.useRealTimers();
  setKey("second");
  expect(await driver.delete("key", null, signal)).toBeNull();
});

it("lists the first key after a directory marker if the server responds like MinIO", async () => {
  const driver = await driverOf(({ url }, response) => {
    const keys = /max-keys=1\b/.test(url!) ? ["a/"] : ["a/", "a/b", "a/c"];
    const contents = keys.map((key) => `<Contents><Key>${key}</Key></Contents>`).join("");
    response.end(`<ListBucketResult><IsTruncated>false</IsTruncated>${contents}</ListBucketResult>`);
  });
  expect(await driver.list("a/", { after: "a/", limit: 1 }, signal)).toEqual(["a/b"]);
});

it("does not take a truncated listing without a continuation token for its end", async () => {
  const driver = await driverOf((_request, response) => {
    const page = "<IsTruncated>true</IsTruncated><NextMarker>a</NextMarker><Contents><Key>a</Key></Contents>";
    response.end(`<ListBucketResult>${page}</ListBucketResult>`);
  });
  await expect(driver.list("", { after: "a", limit: 5 }, signal)).rejects.toThrow("the listing is incomplete");
});

it("deletes an object that does not exist, but not from a bucket that does not exist", async () => {
  const driver = await driverOf(({ url }, response) => {
    response.writeHead(404).end(`<Error><Code>${/NoSuch\w+/.exec(url!)}</Code></Error>`);
  });
  expect(await driver.delete("NoSuchKey", null, signal)).toBeNull();
  await expect(driver.delete("NoSuchBucket", null, signal)).rejects.toThrow("check the name of the bucket");
});

it("names the remedy for a wrong region", async () => {
  const body = "<Error><Code>AuthorizationHeaderMalformed</Code></Error>";
  const driver = await driverOf((_request, response) => response.writeHead(400).end(body));
  await expect(driver.get("a", null, signal)).rejects.toThrow("check ?region= in the URL");
});

it("does not take a web page for an empty listing", async () => {
  const driver = await driverOf((_request, response) => response.end("<html><body>Sign in</body></html>"));
  await expect(driver.list("", { after: "", limit: 1 }, signal)).rejects.toThrow("not a listing");
});

it("does not read an endless listing", async () => {
  const driver = await driverOf((_request, response) => {
    const write = () => response.write(Buffer.alloc(1 << 20, " "));
    response.on("drain", write);
    write();
  });
  await expect(driver.list("", { after: "", limit: 1 }, signal)).rejects.toThrow("too large");
});
