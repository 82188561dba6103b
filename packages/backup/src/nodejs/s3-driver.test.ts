/** @module-tag long */

import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as consumers from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { crc32c } from "@chronik/crc32c";
import { expect, it, onTestFinished, vi } from "vitest";
import type { Notice, StoreError } from "./driver.ts";
import { s3Driver } from "./s3-driver.ts";
import type { S3Location } from "./store-url.ts";

const { signal } = new AbortController();

let file: string;
let notices: Notice[];
const setKey = (key: string) =>
  writeFileSync(file, `[test]\naws_access_key_id=${key}\naws_secret_access_key=${key}-secret\n`);

const PROXY_VARIABLES = ["http_proxy", "https_proxy", "no_proxy"].flatMap((name) => [name, name.toUpperCase()]);

async function listen(server: Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function open(options: Partial<S3Location>) {
  const directory = mkdtempSync(join(tmpdir(), "chronik-s3-"));
  file = join(directory, "credentials");
  setKey("first");
  for (const name of PROXY_VARIABLES) vi.stubEnv(name, "");
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_PROFILE", "test");
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED", "true");
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true });
  });
  const location = { kind: "s3", url: "s3://bucket", bucket: "bucket", prefix: "", region: "us-east-1" } as const;
  notices = [];
  return s3Driver({ ...location, endpoint: undefined, ...options }, (notice) => notices.push(notice));
}

async function driverOf(listener: RequestListener, options: Partial<S3Location> = {}) {
  return open({ ...options, endpoint: `http://${await listen(createServer(listener))}` });
}

/** Opens a store behind a proxy, which responds itself instead of forwarding. */
async function proxiedDriverOf(proxy: Server, options: Partial<S3Location> & { endpoint: string }) {
  const url = `http://user:hunter%32@${await listen(proxy)}`;
  const driver = await open(options);
  vi.stubEnv(options.endpoint.startsWith("https:") ? "HTTPS_PROXY" : "HTTP_PROXY", url);
  return driver;
}

/** The fake clock starts at 0, but an open driver has read the real one, which counts from the start of the process. */
function skipTenMinutes(...alsoFake: "setTimeout"[]): void {
  const nowMs = Math.ceil(performance.now());
  vi.useFakeTimers({ toFake: ["performance", ...alsoFake] });
  onTestFinished(() => void vi.useRealTimers());
  vi.advanceTimersByTime(nowMs + 600_000);
}

const errorOf = (request: Promise<unknown>) =>
  request.then(
    () => expect.unreachable(),
    (error: StoreError) => error,
  );

const bodies = new WeakMap<IncomingMessage, Buffer>();

/** Reads the body of a request, and keeps it for {@link confirmationOf}. */
async function buffer(request: IncomingMessage): Promise<Buffer> {
  bodies.set(request, await consumers.buffer(request));
  return bodies.get(request)!;
}

/** The headers with which a store that ignores checksums confirms an upload. */
function confirmationOf(request: IncomingMessage): Record<string, string> {
  const { headers } = request;
  const echoed = ["x-amz-server-side-encryption"].filter((name) => name in headers);
  const etag = `"${createHash("md5").update(bodies.get(request)!).digest("hex")}"`;
  return { etag, ...Object.fromEntries(echoed.map((name) => [name, `${headers[name]}`])) };
}

interface Behavior {
  readonly verifies?: "crc" | "md5";
  readonly etag?: "md5" | "opaque";
  /** Whether it repeats a CRC, and keeps it with the object, although it does not verify it. */
  readonly echoesCrc?: true;
}

/** Opens a store that ignores the checksums which it does not verify. The next `flips` uploads arrive corrupted. */
async function storeOf({ verifies, etag, echoesCrc }: Behavior, options: Partial<S3Location> = {}) {
  const store = { objects: new Map<string, Buffer>(), methods: [] as string[], flips: 0 };
  const wrongCrcKeys = new Set<string>();
  const driver = await driverOf(async (request, response) => {
    const key = request.url!.split(/[/?]/)[2]!;
    store.methods.push(request.method!);
    if (request.method === "GET") {
      const object = store.objects.get(key)!;
      return response.writeHead(206, { "content-range": `bytes 0-${object.length - 1}/${object.length}` }).end(object);
    }
    const body = await buffer(request);
    if (store.flips > 0) [body[0], store.flips] = [body[0]! ^ 1, store.flips - 1];
    const md5 = createHash("md5").update(body).digest();
    const sent = request.headers[verifies === "crc" ? "x-amz-checksum-crc32c" : "content-md5"] as string | undefined;
    const digest = verifies === undefined || sent === undefined ? null : Buffer.from(sent, "base64");
    if (digest !== null && !(verifies === "crc" ? digest.readUInt32BE() === crc32c(body) : digest.equals(md5))) {
      return response.writeHead(400).end("<Error><Code>BadDigest</Code></Error>");
    }
    store.objects.set(key, body);
    if (etag !== undefined) response.setHeader("etag", `"${etag === "md5" ? md5.toString("hex") : "0".repeat(32)}"`);
    const crc = verifies === "crc" || echoesCrc ? (request.headers["x-amz-checksum-crc32c"] as string) : undefined;
    if (crc !== undefined) response.setHeader("x-amz-checksum-crc32c", crc);
    if (crc === undefined || Buffer.from(crc, "base64").readUInt32BE() === crc32c(body)) wrongCrcKeys.delete(key);
    else wrongCrcKeys.add(key);
    return response.end();
  }, options);
  const put = (key: string, bytes = Buffer.from(key)) => driver.put(key, { chunks: [bytes] }, signal);
  return Object.assign(store, { put, wrongCrcKeys });
}

const BEHAVIORS: [Behavior, string, string[]][] = [
  [{ verifies: "crc", etag: "opaque" }, "verifies uploads with CRC-32C", ["PUT"]],
  [{ verifies: "crc", etag: "md5" }, "verifies uploads with CRC-32C", ["PUT"]],
  [{ echoesCrc: true, etag: "md5" }, "verified with MD5", ["PUT"]],
  [{ echoesCrc: true, verifies: "md5", etag: "opaque" }, "verified with MD5", ["PUT"]],
  [{ echoesCrc: true, etag: "opaque" }, "verified by downloading", ["PUT", "GET"]],
  [{ etag: "md5" }, "verified with MD5", ["PUT"]],
  [{ verifies: "md5", etag: "opaque" }, "verified with MD5", ["PUT"]],
  [{ verifies: "md5" }, "verified by downloading", ["PUT", "GET"]],
  [{ etag: "opaque" }, "verified by downloading", ["PUT", "GET"]],
  [{}, "verified by downloading", ["PUT", "GET"]],
];

it.each(BEHAVIORS)(
  "learns the cheapest proof of an upload to %j, and reports it once",
  async (behavior, proof, last) => {
    const store = await storeOf(behavior);
    for (const key of ["a", "b", "c"]) await store.put(key);
    store.methods.length = 0;
    await store.put("d");
    expect(store.methods).toEqual(last);
    expect([[...store.objects.keys()], [...store.wrongCrcKeys]]).toEqual([["a", "b", "c", "d"], []]);
    expect(notices).toEqual([{ message: expect.stringContaining(proof) }]);
  },
);

it.each(BEHAVIORS)("repeats any upload to %j in which a bit flips, a few times", async (behavior) => {
  const keys = ["a", "b", "c", "d"];
  for (const flipped of keys) {
    const store = await storeOf(behavior);
    for (const key of keys) {
      store.flips = key === flipped ? 1 : 0;
      await store.put(key);
    }
    expect([...store.objects.values()].map(String)).toEqual(keys);
    expect(notices).toHaveLength(1);
    store.flips = 100;
    await expect(store.put("e")).rejects.toThrow(/check the (server|network) and any proxy/);
  }
});

it("tests the CRC once, and with a large upload only if many were verified without it", async () => {
  const store = await storeOf({ verifies: "crc", etag: "md5" });
  const counts: number[] = [];
  for (const key of "abcdefg") {
    await store.put(key, Buffer.alloc(2 * 1024 * 1024));
    counts.push(store.methods.splice(0).length);
  }
  expect(counts).toEqual([1, 1, 1, 1, 2, 1, 1]);
});

it.each([
  ["an error document", "<Error><Code>InternalError</Code></Error>", "InternalError"],
  ["a web page", "<html>Maintenance</html>", "does not return the object"],
])("does not take HTTP 200 with %s for a stored object", async (_name, page, expected) => {
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    if (request.method === "PUT") response.end(page);
    else response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
  });
  await expect(driver.put("key", { chunks: [Uint8Array.of(1)] }, signal)).rejects.toThrow(expected);
  expect(notices).toEqual([]);
});

it("sends no records to a store that ignores the request for encryption", async () => {
  const store = await storeOf({ verifies: "crc" }, { encryption: "AES256" });
  for (const key of ["a", "b"]) {
    const { message, isPermanent } = await errorOf(store.put(key));
    expect([message, isPermanent]).toEqual([expect.stringContaining("does not confirm encryption=AES256"), true]);
  }
  expect([...store.objects.keys()]).toEqual(["encryption-test"]);
});

it.each(["holds/a", "cluster/schema-ids/a"])("encrypts %s with credentials that allow only that key", async (key) => {
  const listener: RequestListener = async (request, response) => {
    await buffer(request);
    if (request.url!.startsWith(`/bucket/${key}`)) response.writeHead(200, confirmationOf(request)).end();
    else response.writeHead(403).end("<Error><Code>AccessDenied</Code></Error>");
  };
  const driver = await driverOf(listener, { encryption: "AES256" });
  await expect(driver.put(key, { chunks: [Uint8Array.of(1)] }, signal)).resolves.toBe(true);
});

it.each([
  [301, "PermanentRedirect"],
  [400, "AuthorizationHeaderMalformed"],
])("remembers the bucket's region after HTTP %i %s, and reports it once", async (status, code) => {
  const regions: string[] = [];
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    regions.push(request.headers.authorization!.split("/")[2]!);
    if (regions.at(-1) === "eu-west-1") response.writeHead(200, confirmationOf(request)).end();
    else response.writeHead(status, { "x-amz-bucket-region": "eu-west-1" }).end(`<Error><Code>${code}</Code></Error>`);
  });
  const put = () => driver.put("key", { chunks: [Uint8Array.of(1)] }, signal);
  await Promise.all([put(), put(), driver.delete("key", null, signal)]);
  regions.length = 0;
  await put();
  await driver.get("key", null, signal);
  expect(regions).toEqual(["eu-west-1", "eu-west-1"]);
  expect(notices.map(({ region, message }) => region ?? message)).toEqual(["eu-west-1", expect.stringMatching("CRC")]);
});

it("does not follow a redirect to something that is not a region", async () => {
  const driver = await driverOf((_request, response) => {
    response.writeHead(301, { "x-amz-bucket-region": "a.test/" }).end("<Error><Code>PermanentRedirect</Code></Error>");
  });
  await expect(driver.get("key", null, signal)).rejects.toThrow("check ?region= in the URL");
  expect(notices).toEqual([]);
});

it("reports the progress of an upload, a download and a listing", async () => {
  const page = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    response.writeHead(200, confirmationOf(request)).end(request.method === "GET" ? page : undefined);
  });
  const steps: number[] = [];
  const onProgress = (bytes: number) => void steps.push(bytes);
  await driver.put("key", { chunks: [new Uint8Array(512 * 1024 + 1)] }, signal, onProgress);
  await driver.get("key", null, signal, onProgress);
  await driver.list("", { after: "", limit: 1 }, signal, onProgress);
  expect(steps).toEqual([256 * 1024, 256 * 1024, 1, page.length, page.length]);
});

it("sends the whole body again when it retries an upload", async () => {
  const received: unknown[] = [];
  const driver = await driverOf(async (request, response) => {
    const crc = Buffer.from(`${request.headers["x-amz-checksum-crc32c"]}`, "base64").readUInt32BE();
    received.push([[...(await buffer(request))], crc]);
    response.writeHead(received.length === 1 ? 500 : 200, confirmationOf(request)).end();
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
    response.writeHead(isRejected ? 400 : 200, confirmationOf(request)).end();
  });
  const bytes = Uint8Array.of(1, 2, 3);
  const put = driver.put("key", { chunks: [bytes], crc: (crc32c(bytes) ^ flippedBits) >>> 0 }, signal);
  if (flippedBits === 0) await put;
  else await expect(put).rejects.toThrow("corrupted in memory");
  expect(stored).toEqual(expected);
});

it("reports that chunks can be reused only if no attempt is still sending them", async () => {
  let count = 0;
  const driver = await driverOf(async (request, response) => {
    // The response is complete for the client. Ending it would make the server read the rest of the request.
    if (++count === 1) return response.writeHead(500, { "content-length": 0 }).flushHeaders();
    await buffer(request);
    response.writeHead(200, confirmationOf(request)).end();
  });
  const content = { chunks: [new Uint8Array(32 * 1024 * 1024)] };
  expect([await driver.put("key", content, signal), await driver.put("key", content, signal)]).toEqual([false, true]);
});

it("protects all chunks with MD5 and the signature if the server rejects the checksum", async () => {
  let received: unknown[] = [];
  const driver = await driverOf(async (request, response) => {
    const { headers } = request;
    received = [`${await buffer(request)}`, headers["content-md5"], headers["x-amz-content-sha256"]];
    response.writeHead("x-amz-checksum-crc32c" in headers ? 400 : 200, confirmationOf(request)).end();
  });
  await driver.put("key", { chunks: [Buffer.from("a"), Buffer.from("bc")] }, signal);
  const hash = (algorithm: string) => createHash(algorithm).update("abc");
  expect(received).toEqual(["abc", hash("md5").digest("base64"), hash("sha256").digest("hex")]);
});

it("sends checksums again some time after the server has rejected one", async () => {
  const hasCrc: boolean[] = [];
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    const count = hasCrc.push("x-amz-checksum-crc32c" in request.headers);
    response.writeHead(count === 1 ? 400 : 200, confirmationOf(request)).end();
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

it.each([
  ["is cut off", 70_000],
  ["is shorter than requested", 0],
])("resumes a download whose response %s", async (_name, missingBytes) => {
  const object = Uint8Array.from({ length: 500_000 }, (_, at) => at % 251);
  const starts: number[] = [];
  const driver = await driverOf(({ headers, socket }, response) => {
    const from = Number(/\d+/.exec(headers.range!));
    const part = object.subarray(from, from + 100_000);
    const length = Math.min(part.length + missingBytes, object.length - from);
    starts.push(from);
    response.writeHead(206, { "content-length": length, "content-range": `bytes ${from}-${from + length - 1}/500000` });
    if (length === part.length) response.end(part);
    // A broken response discards what the client has not read yet.
    else
      response.write(part, () => void vi.waitUntil(() => received >= from + part.length - 10).then(() => socket.end()));
  });
  let received = 0;
  const bytes = await driver.get("key", { position: 10, size: 600_000 }, signal, (count) => (received += count));
  expect(Buffer.compare(bytes!, object.subarray(10))).toBe(0);
  expect(starts).toEqual([10, 100_010, 200_010, 300_010, 400_010]);
});

it("gives up on a download that is cut off again and again after a few bytes", async () => {
  let requests = 0;
  const driver = await driverOf(({ socket }, response) => {
    requests++;
    response.writeHead(206, { "content-length": 100 }).write("a", () => socket.end());
  });
  await expect(driver.get("key", { position: 0, size: 100 }, signal)).rejects.toThrow("aborted");
  expect(requests).toBe(3);
});

it.each([
  ["headers", { position: 0, size: 8 }],
  ["body", { position: 0, size: 8 }],
  ["body", null],
])("repeats a download that stalls before the end of its %s", async (part, range) => {
  let requests = 0;
  const driver = await driverOf(async ({ headers }, response) => {
    const rest = "halfmore".slice(Number(/\d+/.exec(headers.range ?? "0")));
    response.writeHead(206, { "content-length": rest.length });
    if (requests++ > 0) return void response.end(rest);
    if (part === "body") response.write("half");
    await delay(50);
    vi.advanceTimersByTime(15_000);
  });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  expect(Buffer.from((await driver.get("key", range, signal))!).toString()).toBe("halfmore");
});

it.each([
  [200, { "content-type": "text/html" }, "not an object"],
  [200, { "content-type": "application/xml" }, "not an object"],
  [200, {}, "not an object"],
  [204, {}, "not an object"],
  [206, { "content-encoding": "gzip" }, "turn off compression"],
  [206, { "content-range": "bytes 11-14/100" }, "another range"],
  [404, {}, "HTTP 404"],
])("does not take HTTP %i with %j for a damaged or missing object", async (status, headers, expected) => {
  const driver = await driverOf((_request, response) => response.writeHead(status, headers).end("page"));
  await expect(driver.get("key", { position: 10, size: 20 }, signal)).rejects.toThrow(expected);
});

it("reports an object as missing only if the server does so twice", async () => {
  let requests = 0;
  const driver = await driverOf((_request, response) => {
    if (++requests === 2) response.end("a");
    else response.writeHead(404).end("<Error><Code>NoSuchKey</Code></Error>");
  });
  expect([await driver.get("key", null, signal), await driver.get("key", null, signal)]).toEqual([
    Uint8Array.of(97),
    null,
  ]);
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
  skipTenMinutes("setTimeout");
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

/** Opens a store whose listings are these pages, whatever a request asks for. */
function listerOf(pages: readonly (readonly string[])[], extra = "") {
  const listener: RequestListener = ({ url }, response) => {
    const at = Number(/continuation-token=(\d+)/.exec(url!)?.[1] ?? 0);
    const contents = pages[at]!.map((key) => `<Contents><Key>${key}</Key></Contents>`).join("");
    const token = at + 1 < pages.length ? `<NextContinuationToken>${at + 1}</NextContinuationToken>` : "";
    response.end(`<ListBucketResult><Name>bucket</Name>${extra}${token}${contents}</ListBucketResult>`);
  };
  return driverOf(listener, { prefix: "p=1/" });
}

it("lists keys if the server ignores the start and the limit, and has empty pages and repeated keys", async () => {
  const driver = await listerOf([["p=1/a", "p=1/b"], [], ["p=1/b", "p=1/c", "p=1/c", "p=1/d/", "p=1/e", "p=1/f"]]);
  expect(await driver.list("", { after: "b", limit: 2 }, signal)).toEqual(["c", "e"]);
});

it("decodes keys if the server has encoded them", async () => {
  const driver = await listerOf([["p%3D1%2Fa+b%2B"]], "<EncodingType>url</EncodingType>");
  expect(await driver.list("", { after: "", limit: 2 }, signal)).toEqual(["a b+"]);
});

it.each([
  [["a", "b"], ["c"]],
  [["b", "c"], ["a"]],
  [["c", "a"], ["b"]],
])("lists all keys of a server whose pages are %j and %j", async (...pages) => {
  const driver = await listerOf(pages.map((keys) => keys.map((key) => `p=1/${key}`)));
  expect((await driver.list("", { after: "", limit: Infinity }, signal)).toSorted()).toEqual(["a", "b", "c"]);
});

it("lists subdirectories with a delimiter", async () => {
  const driver = await driverOf(({ url }, response) => {
    expect(new URL(url!, "http://store.test").searchParams.get("delimiter")).toBe("/");
    const entries = "<Contents><Key>a</Key></Contents><CommonPrefixes><Prefix>b/</Prefix></CommonPrefixes>";
    response.end(`<ListBucketResult><Name>bucket</Name>${entries}</ListBucketResult>`);
  });
  expect(await driver.list("", { after: "", limit: Infinity, isShallow: true }, signal)).toEqual(["a", "b/"]);
});

it.each([
  [[["p=2/c"]], "without the requested prefix"],
  [[["p%3D1/c"]], "without the requested prefix"],
])("rejects the listing %j", async (pages, expected) => {
  const { message, isPermanent } = await errorOf((await listerOf(pages)).list("", { after: "b", limit: 1 }, signal));
  expect([message, isPermanent]).toEqual([expect.stringContaining(expected), true]);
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

it("requests encryption with either checksum, and sends Content-MD5 if the server rejects the CRC", async () => {
  const received: unknown[] = [];
  const listener: RequestListener = async (request, response) => {
    await buffer(request);
    const names = ["x-amz-server-side-encryption", "x-amz-server-side-encryption-aws-kms-key-id", "content-md5"];
    const count = received.push(names.map((name) => request.headers[name]));
    response.writeHead(count === 1 ? 400 : 200, confirmationOf(request)).end();
  };
  const driver = await driverOf(listener, { encryption: "aws:kms", kmsKey: "alias/backup" });
  await driver.put("key", { chunks: [Buffer.from("a"), Buffer.from("bc")] }, signal);
  expect(received).toEqual([
    // The test of encryption.
    ["aws:kms", "alias/backup", undefined],
    ["aws:kms", "alias/backup", expect.any(String)],
    ["aws:kms", "alias/backup", "kAFQmDzST7DWlj99KOF/cg=="],
  ]);
});

it("keeps sending the CRC after an expired token", async () => {
  const hasCrc: boolean[] = [];
  const driver = await driverOf(async (request, response) => {
    await buffer(request);
    if (hasCrc.push("x-amz-checksum-crc32c" in request.headers) > 1)
      response.writeHead(200, confirmationOf(request)).end();
    else response.writeHead(400).end("<Error><Code>ExpiredToken</Code></Error>");
  });
  await expect(driver.put("key", { chunks: [Uint8Array.of(1)] }, signal)).rejects.toThrow("ExpiredToken");
  await driver.put("key", { chunks: [Uint8Array.of(1)] }, signal);
  expect(hasCrc).toEqual([true, true]);
});

it.each([
  [undefined, "Access Denied", false],
  [undefined, "not authorized to perform: kms:Decrypt", true],
  ["aws:kms", "Access Denied", true],
] as const)("names the KMS permissions if they may be missing: %s, %s", async (encryption, text, expected) => {
  const body = `<Error><Code>AccessDenied</Code><Message>${text}</Message></Error>`;
  const driver = await driverOf((_request, response) => response.writeHead(403).end(body), { encryption });
  const { message } = await errorOf(driver.get("key", null, signal));
  expect(message.includes("kms:GenerateDataKey and kms:Decrypt")).toBe(expected);
});

it.each([
  [403, "AccessDenied", true],
  [403, "InvalidAccessKeyId", true],
  [403, "SignatureDoesNotMatch", true],
  [404, "NoSuchBucket", true],
  [301, "PermanentRedirect", true],
  [400, "AuthorizationHeaderMalformed", true],
  [400, "KMS.NotFoundException", true],
  [404, "kms:KeyNotFound", true],
  [400, "ExpiredToken", undefined],
  [400, "RequestTimeout", undefined],
  [400, "BadDigest", undefined],
  [403, "RequestTimeTooSkewed", undefined],
  [429, "TooManyRequests", undefined],
  [500, "InternalError", undefined],
  [503, "SlowDown", undefined],
])("classifies HTTP %i %s as permanent: %s", async (status, code, expected) => {
  vi.stubEnv("AWS_MAX_ATTEMPTS", "1");
  const body = `<Error><Code>${code}</Code></Error>`;
  const driver = await driverOf((_request, response) => response.writeHead(status).end(body));
  const { message, isPermanent } = await errorOf(driver.get("key", null, signal));
  expect([message, isPermanent]).toEqual([expect.stringContaining(code), expected]);
});

it.each([
  [200, "<html><body>Sign in</body></html>"],
  [200, "Welcome"],
  [302, ""],
  [404, "<html><body>Not found<br></body></html>"],
])("reports HTTP %i %j as permanent, unless the endpoint has worked", async (status, body) => {
  const driver = await driverOf(({ method }, response) =>
    method === "DELETE" ? response.writeHead(204).end() : response.writeHead(status).end(body),
  );
  const list = () => errorOf(driver.list("", { after: "", limit: 1 }, signal));
  expect((await list()).isPermanent).toBe(true);
  await driver.delete("key", null, signal);
  expect((await list()).isPermanent).toBeUndefined();
});

it("reports missing credentials as permanent", async () => {
  const driver = await driverOf((_request, response) => response.end());
  writeFileSync(file, "");
  const error = await errorOf(driver.get("key", null, signal));
  expect([error.message, error.isPermanent]).toEqual([expect.stringContaining("no AWS credentials"), true]);
});

it("does not report the rejection of a key that has been replaced as permanent", async () => {
  const driver = await driverOf((_request, response) => {
    setKey("second");
    response.writeHead(403).end("<Error><Code>InvalidAccessKeyId</Code></Error>");
  });
  skipTenMinutes();
  expect((await errorOf(driver.get("key", null, signal))).isPermanent).toBeUndefined();
  expect((await errorOf(driver.get("key", null, signal))).isPermanent).toBe(true);
});

it("still retries after an outage, whose errors are not permanent", async () => {
  let resets = Number.POSITIVE_INFINITY;
  const driver = await driverOf(({ socket }, response) =>
    resets-- > 0 ? socket.destroy() : response.writeHead(204).end(),
  );
  const remove = () => driver.delete("key", null, new AbortController().signal);
  const errors = await Promise.all(Array.from({ length: 60 }, () => errorOf(remove())));
  expect(errors.filter(({ isPermanent }) => isPermanent)).toEqual([]);
  resets = 2;
  expect(await remove()).toBeNull();
});

it("has 128 requests in flight, and reuses their connections", async () => {
  const sockets = new Set<unknown>();
  const waiting: ServerResponse[] = [];
  const driver = await driverOf(({ socket }, response) => {
    sockets.add(socket);
    if (waiting.push(response) === 128) for (const each of waiting.splice(0)) each.end("a");
  });
  const get = () => driver.get("key", { position: 0, size: 1 }, new AbortController().signal);
  for (const _ of [1, 2]) await Promise.all(Array.from({ length: 128 }, get));
  expect(sockets.size).toBe(128);
});

it.each([
  [undefined, "http://store.test:9000/bucket/key"],
  ["path", "http://store.test:9000/bucket/key"],
  ["virtual", "http://bucket.store.test:9000/key"],
] as const)("sends requests with the addressing %s through HTTP_PROXY", async (addressing, expected) => {
  const received: unknown[] = [];
  const proxy = createServer(async (request, response) => {
    const { url, headers } = request;
    received.push([url!.split("?")[0], headers["proxy-authorization"], `${await buffer(request)}`]);
    response.writeHead(200, confirmationOf(request)).end();
  });
  const driver = await proxiedDriverOf(proxy, { endpoint: "http://store.test:9000", addressing });
  for (const _ of [1, 2]) await driver.put("key", { chunks: [Buffer.from("abc")] }, signal);
  expect(received).toEqual(Array(2).fill([expected, `Basic ${btoa("user:hunter2")}`, "abc"]));
});

it.each([
  ["HTTP/1.1 407 hunter2\r\n\r\n", "responded with HTTP 407 to a request for store.test", true],
  ["HTTP/1.1 503 hunter2\r\n\r\n", "responded with HTTP 503", undefined],
  ["HTTP/1.1 200 OK\r\nhunter2\r\n\r\n", "cannot connect to the proxy in HTTPS_PROXY", undefined],
])("reports the response %j to CONNECT without credentials", async (reply, expected, isPermanent) => {
  const proxy = createServer().on("connect", (_request, socket) => socket.end(reply));
  const driver = await proxiedDriverOf(proxy, { endpoint: "https://store.test" });
  const error = await errorOf(driver.put("key", { chunks: [Uint8Array.of(1)] }, signal));
  expect(error.message).toContain(expected);
  expect(error.message).not.toContain("hunter");
  expect(error.isPermanent).toBe(isPermanent);
});

it("closes the connection to a proxy that has rejected CONNECT", async () => {
  const { promise: closed, resolve } = Promise.withResolvers<boolean>();
  const proxy = createServer().on("connect", (_request, socket) => {
    socket.on("end", () => resolve(socket.destroy().destroyed));
    socket.resume().write("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
  });
  const driver = await proxiedDriverOf(proxy, { endpoint: "https://store.test" });
  await errorOf(driver.get("key", null, signal));
  expect(await closed).toBe(true);
});

it("assumes a role through the proxy, and reaches a loopback endpoint directly", async () => {
  const keys: unknown[] = [];
  const driver = await driverOf(({ headers }, response) => {
    keys.push(/Credential=(\w+)/.exec(headers.authorization!)![1]);
    response.writeHead(204).end();
  });
  const proxy = createServer((_request, response) => {
    const credentials = "<AccessKeyId>role</AccessKeyId><SecretAccessKey>secret</SecretAccessKey>";
    const result = `<AssumeRoleResult><Credentials>${credentials}</Credentials></AssumeRoleResult>`;
    response.end(`<AssumeRoleResponse>${result}</AssumeRoleResponse>`);
  });
  vi.stubEnv("HTTP_PROXY", await listen(proxy));
  vi.stubEnv("AWS_ENDPOINT_URL_STS", "http://sts.test");
  const source = "[source]\naws_access_key_id=source\naws_secret_access_key=secret\n";
  writeFileSync(file, `[test]\nrole_arn=arn:aws:iam::1:role/backup\nsource_profile=source\n${source}`);
  await driver.delete("key", null, signal);
  expect(keys).toEqual(["role"]);
});
