import { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { crc32c } from "@chronik/crc32c";
import type { Driver } from "./driver.ts";
import type { StoreLocation } from "./store-url.ts";

const HTTP_PARTIAL_CONTENT = 206;
/** How servers reject a header that they do not know. */
const HTTP_UNSUPPORTED = [400, 403, 501];
const HTTP_RANGE_NOT_SATISFIABLE = 416;
/** Far more than a page of a listing needs. */
const DOCUMENT_BYTES_MAX = 8 * 1024 * 1024;

/** Uses AWS's SDK, which finds credentials in variables, files and roles, and retries transient errors. */
export async function s3Driver(location: Extract<StoreLocation, { kind: "s3" }>): Promise<Driver> {
  const { bucket: Bucket, prefix } = location;
  const client = await createClient(location);
  let acceptsCrc = true;
  const driver: Driver = {
    async put(key, chunks, abortSignal) {
      const input = { Bucket, Key: prefix + key };
      try {
        if (acceptsCrc) return await client.send(putWithCrc(input, chunks), { abortSignal }).then(() => null);
      } catch (error) {
        if (!HTTP_UNSUPPORTED.includes((error as SdkError).$metadata?.httpStatusCode ?? 0)) throw error;
      }
      await client.send(new PutObjectCommand({ ...input, Body: Buffer.concat(chunks) }), { abortSignal });
      acceptsCrc = false;
      return null;
    },
    async get(key, range, abortSignal) {
      const Range = range === null ? undefined : `bytes=${range.position}-${range.position + range.size - 1}`;
      try {
        const response = await client.send(new GetObjectCommand({ Bucket, Key: prefix + key, Range }), { abortSignal });
        // Some servers ignore the range.
        const isWhole = response.$metadata.httpStatusCode !== HTTP_PARTIAL_CONTENT && !response.ContentRange;
        const skipped = range !== null && isWhole && response.ContentLength !== range.size ? range.position : 0;
        const body = response.Body as Readable;
        const size = range?.size ?? response.ContentLength;
        return size === undefined
          ? new Uint8Array(Buffer.concat(await body.toArray()))
          : await readBody(body, skipped, size);
      } catch (error) {
        const { name, $metadata } = error as SdkError;
        if (name === "NoSuchKey") return null;
        if ($metadata?.httpStatusCode === HTTP_RANGE_NOT_SATISFIABLE) return new Uint8Array(0);
        throw error;
      }
    },
    async list(directory, { after, limit }, abortSignal) {
      const StartAfter = after > directory ? prefix + after : undefined;
      const query = { Bucket, Prefix: prefix + directory, StartAfter, MaxKeys: limit };
      for (let ContinuationToken: string | undefined; ; ) {
        const page = await client.send(new ListObjectsV2Command({ ...query, ContinuationToken }), { abortSignal });
        const keys = (page.Contents ?? []).map(({ Key }) => Key!.slice(prefix.length)).filter((key) => key > after);
        const isStuck =
          page.IsTruncated && ContinuationToken !== undefined && page.NextContinuationToken === ContinuationToken;
        if (isStuck) throw Object.assign(new Error("the server repeats a page of the listing"), { code: "ELOOP" });
        ContinuationToken = page.NextContinuationToken;
        if (keys.length > 0 || ContinuationToken === undefined || !page.IsTruncated) return keys;
      }
    },
    async delete(key, _unused, abortSignal) {
      await client.send(new DeleteObjectCommand({ Bucket, Key: prefix + key }), { abortSignal });
      return null;
    },
  };
  const explained =
    <Arguments extends unknown[], Value>(operation: (...all: Arguments) => Promise<Value>) =>
    (...all: Arguments) =>
      operation(...all).catch((error: SdkError) => Promise.reject(new Error(explain(error))));
  const { put, get, list, delete: remove } = driver;
  return { put: explained(put), get: explained(get), list: explained(list), delete: explained(remove) };
}

/** Protects the body with a CRC instead of the signature, whose SHA-256 would cost more than the rest of the backup. */
function putWithCrc(input: { Bucket: string; Key: string }, chunks: readonly Uint8Array[]): PutObjectCommand {
  const crc = Buffer.alloc(4);
  crc.writeUInt32BE(chunks.reduce((sum, chunk) => crc32c(chunk, sum), 0));
  const ContentLength = chunks.reduce((sum, { length }) => sum + length, 0);
  const command = new PutObjectCommand({ ...input, ContentLength, ChecksumCRC32C: crc.toString("base64") });
  // The SDK does not retry a request whose body is a stream, so each attempt gets its own just before it is sent.
  command.middlewareStack.add(
    (next) => (args) => {
      const request = Object.assign(Object.create(Object.getPrototypeOf(args.request)), args.request);
      return next({ ...args, request: Object.assign(request, { body: Readable.from(chunks) }) });
    },
    { step: "deserialize" },
  );
  command.middlewareStack.add(
    (next) => (args) => {
      (args.request as { headers: Record<string, string> }).headers["x-amz-content-sha256"] = "UNSIGNED-PAYLOAD";
      return next(args);
    },
    { step: "build" },
  );
  return command;
}

async function createClient({ endpoint, region }: Extract<StoreLocation, { kind: "s3" }>): Promise<S3Client> {
  const hasEndpoint = (endpoint ?? process.env.AWS_ENDPOINT_URL_S3 ?? process.env.AWS_ENDPOINT_URL) !== undefined;
  // Without a region, the SDK rejects requests. S3 redirects them, and other servers accept this one.
  const configured = region ?? (await new S3Client({}).config.region().catch(() => "us-east-1"));
  return new S3Client({
    ...{ region: configured, followRegionRedirects: true, forcePathStyle: hasEndpoint },
    ...(endpoint !== undefined && { endpoint }),
    // Many servers reject the SDK's optional checksums.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false,
    streamCollector: collect,
  });
}

/** Reads a listing or an error. */
async function collect(body: Readable): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > DOCUMENT_BYTES_MAX) throw Object.assign(new Error("the response is too large"), { code: "E2BIG" });
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** Closes the connection if the body continues beyond the wanted bytes. */
async function readBody(body: Readable, skippedBytes: number, sizeBytes: number): Promise<Uint8Array> {
  const bytes = Buffer.allocUnsafeSlow(sizeBytes);
  let position = -skippedBytes;
  body.on("data", (chunk: Buffer) => {
    if (position + chunk.length > 0 && position < sizeBytes)
      chunk.copy(bytes, Math.max(0, position), Math.max(0, -position));
    position += chunk.length;
    if (position > sizeBytes) body.destroy();
  });
  await finished(body).catch((error: Error) => position > sizeBytes || Promise.reject(error));
  return bytes.subarray(0, Math.max(0, position));
}

type SdkError = Error & { readonly code?: string; readonly $metadata?: { readonly httpStatusCode?: number } };

const ADVICE: Readonly<Record<string, string>> = {
  AccessDenied: "allow s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket",
  InvalidAccessKeyId: "check the access key",
  NoSuchBucket: "check the name of the bucket, or create it",
  SignatureDoesNotMatch: "check the secret key",
};

/** Uses only the kind of a server's or a credential provider's error, because its text may repeat a key or a token. */
function explain({ name, code, message, $metadata }: SdkError): string {
  if (name === "CredentialsProviderError") {
    return "no AWS credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or a role";
  }
  if (code === "EPROTO") return "the TLS handshake has failed; if the server has no TLS, use an http:// endpoint";
  const status = $metadata?.httpStatusCode;
  if (status === undefined) return code === undefined ? name : message || code;
  const kind = /^\w{1,64}$/.test(name) ? name : "an error";
  return `the server responded with ${kind} (HTTP ${status})${Object.hasOwn(ADVICE, name) ? `; ${ADVICE[name]}` : ""}`;
}
