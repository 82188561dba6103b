import { Readable } from "node:stream";
import { finished } from "node:stream/promises";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  type S3ClientConfig,
} from "@aws-sdk/client-s3";
import { crc32c } from "@chronik/crc32c";
import { type ByteRange, WHOLE_BYTES_MAX } from "../ports.ts";
import type { Driver } from "./driver.ts";
import type { StoreLocation } from "./store-url.ts";

const HTTP_PARTIAL_CONTENT = 206;
/** How servers reject a header that they do not know. */
const HTTP_UNSUPPORTED = [400, 403, 501];
/** How long uploads go without a CRC after such a rejection, which may have had another, transient cause. */
const WITHOUT_CRC_MS = 600_000;
const HTTP_RANGE_NOT_SATISFIABLE = 416;
/** Maximum size of an error response, or of a page of a listing. */
const DOCUMENT_BYTES_MAX = 8 * 1024 * 1024;
/** Maximum attempts at a download that stalls or whose connection breaks during the body. The SDK retries neither. */
const DOWNLOAD_TRIES_MAX = 3;
/** A download that receives nothing for this long has stalled. The deadline of a large one is much later. */
const STALLED_MS = 15_000;
/** How servers reject expired and revoked credentials. */
const HTTP_UNAUTHORIZED = [400, 401, 403];
/** Minimum time before credentials are loaded again. A slow provider must have time to finish. */
const RELOAD_MS = { rejected: 1000, unresponsive: 120_000 };
/** Less than the deadline of a request, so that the error names the cause. */
const CREDENTIALS_MS_MAX = 15_000;
const NO_CREDENTIALS_IN_TIME = "ECREDENTIALS";
const STALLED = "ESTALLED";

/** Uses AWS's SDK, which finds credentials in variables, files and roles, and retries transient errors. */
export async function s3Driver(location: Extract<StoreLocation, { kind: "s3" }>): Promise<Driver> {
  const { bucket: Bucket, prefix } = location;
  const config = await configOf(location);
  let client = new S3Client(config);
  let createdMs = performance.now();
  let crcRejectedMs = Number.NEGATIVE_INFINITY;
  const driver: Driver = {
    async put(key, { chunks, crc }, abortSignal) {
      const input = { Bucket, Key: prefix + key };
      const sendsCrc = performance.now() - crcRejectedMs >= WITHOUT_CRC_MS;
      try {
        if (sendsCrc) {
          await client.send(putWithCrc(input, chunks, crc ?? crcOf(chunks)), { abortSignal });
          return null;
        }
      } catch (error) {
        if (!HTTP_UNSUPPORTED.includes((error as SdkError).$metadata?.httpStatusCode ?? 0)) throw error;
      }
      // The server cannot check this upload against the CRC, and may have rejected the first one because of it.
      if (crc !== undefined && crcOf(chunks) !== crc) {
        throw failure("the bytes have been corrupted in memory; check this host's RAM");
      }
      await client.send(new PutObjectCommand({ ...input, Body: Buffer.concat(chunks) }), { abortSignal });
      if (sendsCrc) crcRejectedMs = performance.now();
      return null;
    },
    async get(key, range, abortSignal) {
      for (let tries = 1; ; tries++) {
        try {
          return await unlessStalled(abortSignal, (watch) =>
            download(client, { Bucket, Key: prefix + key }, range, watch),
          );
        } catch (error) {
          const { name, code, $metadata } = error as SdkError;
          if (name === "NoSuchKey") return null;
          if ($metadata?.httpStatusCode === HTTP_RANGE_NOT_SATISFIABLE) return new Uint8Array(0);
          const isBroken = code === STALLED || (code === "ECONNRESET" && $metadata === undefined);
          if (!isBroken || tries === DOWNLOAD_TRIES_MAX) throw error;
        }
      }
    },
    async list(directory, { after, limit }, abortSignal) {
      const StartAfter = after > directory ? prefix + after : undefined;
      // If one key is requested and an object is named like the directory, MinIO lists only that object.
      const query = { Bucket, Prefix: prefix + directory, StartAfter, MaxKeys: Math.max(2, limit) };
      for (let ContinuationToken: string | undefined; ; ) {
        const page = await client.send(new ListObjectsV2Command({ ...query, ContinuationToken }), { abortSignal });
        if (page.IsTruncated === undefined && page.Contents === undefined && page.Name === undefined) {
          throw failure("the response is not a listing; check the endpoint");
        }
        const keys = (page.Contents ?? []).map(({ Key }) => Key!.slice(prefix.length)).filter((key) => key > after);
        const isStuck =
          page.IsTruncated && ContinuationToken !== undefined && page.NextContinuationToken === ContinuationToken;
        if (isStuck) throw failure("the server repeats a page of the listing");
        ContinuationToken = page.NextContinuationToken;
        if (keys.length > 0 || !page.IsTruncated) return keys.slice(0, limit);
        if (!ContinuationToken) throw failure("the listing is incomplete; the server must support ListObjectsV2");
      }
    },
    async delete(key, _unused, abortSignal) {
      await client
        .send(new DeleteObjectCommand({ Bucket, Key: prefix + key }), { abortSignal })
        .catch((error: SdkError) => {
          // Unlike S3, some servers reject the deletion of an object that does not exist.
          if (error.name !== "NoSuchKey") throw error;
        });
      return null;
    },
  };
  /** A client keeps credentials that have no expiration time, although their file may have been replaced. */
  const reloadCredentials = ({ $metadata, code }: SdkError) => {
    const ageMs = performance.now() - createdMs;
    const isRejected = HTTP_UNAUTHORIZED.includes($metadata?.httpStatusCode ?? 0) && ageMs >= RELOAD_MS.rejected;
    if (!isRejected && !(code === NO_CREDENTIALS_IN_TIME && ageMs >= RELOAD_MS.unresponsive)) return;
    client = new S3Client({ ...config, requestHandler: client.config.requestHandler });
    createdMs = performance.now();
  };
  const explained =
    <Argument, Value>(operation: (key: string, argument: Argument, signal: AbortSignal) => Promise<Value>) =>
    async (key: string, argument: Argument, signal: AbortSignal) => {
      try {
        await loadCredentials(client);
        return await operation(key, argument, signal);
      } catch (error) {
        reloadCredentials(error as SdkError);
        throw new Error(explain(error as SdkError));
      }
    };
  const { put, get, list, delete: remove } = driver;
  return { put: explained(put), get: explained(get), list: explained(list), delete: explained(remove) };
}

/** The SDK would make all requests wait forever for a provider that does not respond, even those that are aborted. */
function loadCredentials(client: S3Client): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const giveUp = () =>
      reject(
        failure(
          `the credential provider has not responded within ${CREDENTIALS_MS_MAX / 1000} s`,
          NO_CREDENTIALS_IN_TIME,
        ),
      );
    const timer = setTimeout(giveUp, CREDENTIALS_MS_MAX);
    client.config
      .credentials()
      .then(resolve, reject)
      .finally(() => clearTimeout(timer));
  });
}

interface Watch {
  readonly abortSignal: AbortSignal;
  readonly onData: () => void;
}

/** Aborts a transfer when the signal does, or when it has not called `onData` for too long. */
async function unlessStalled<Value>(signal: AbortSignal, transfer: (watch: Watch) => Promise<Value>): Promise<Value> {
  signal.throwIfAborted();
  const own = new AbortController();
  const abort = () => own.abort();
  const timer = setTimeout(abort, STALLED_MS);
  signal.addEventListener("abort", abort);
  try {
    return await transfer({ abortSignal: own.signal, onData: () => void timer.refresh() });
  } catch (error) {
    if (!own.signal.aborted || signal.aborted) throw error;
    throw failure(`the server has sent nothing for ${STALLED_MS / 1000} s`, STALLED);
  } finally {
    clearTimeout(timer);
    signal.removeEventListener("abort", abort);
  }
}

async function download(
  client: S3Client,
  input: { Bucket: string; Key: string },
  range: ByteRange | null,
  { abortSignal, onData }: Watch,
): Promise<Uint8Array> {
  const Range = range === null ? undefined : `bytes=${range.position}-${range.position + range.size - 1}`;
  const response = await client.send(new GetObjectCommand({ ...input, Range }), { abortSignal });
  const body = response.Body as Readable;
  if (range === null) return new Uint8Array(await collect(body, WHOLE_BYTES_MAX, onData));
  body.on("data", onData);
  // Some servers ignore the range.
  const isWhole = response.$metadata.httpStatusCode !== HTTP_PARTIAL_CONTENT && !response.ContentRange;
  return readBody(body, isWhole && response.ContentLength !== range.size ? range.position : 0, range.size);
}

/** Protects the body with a CRC instead of the signature, whose SHA-256 would cost more than the rest of the backup. */
function putWithCrc(
  input: { Bucket: string; Key: string },
  chunks: readonly Uint8Array[],
  crc: number,
): PutObjectCommand {
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32BE(crc);
  const ContentLength = chunks.reduce((sum, { length }) => sum + length, 0);
  const command = new PutObjectCommand({ ...input, ContentLength, ChecksumCRC32C: checksum.toString("base64") });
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

function crcOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, chunk) => crc32c(chunk, sum), 0);
}

async function configOf({ endpoint, region }: Extract<StoreLocation, { kind: "s3" }>): Promise<S3ClientConfig> {
  const hasEndpoint = (endpoint ?? process.env.AWS_ENDPOINT_URL_S3 ?? process.env.AWS_ENDPOINT_URL) !== undefined;
  // Without a region, the SDK rejects requests. S3 redirects them, and other servers accept this one.
  const configured = region ?? (await new S3Client({}).config.region().catch(() => "us-east-1"));
  return {
    // The credential providers receive this too. They would keep the contents of files for the life of the thread.
    // It is spread because the client's type does not declare it.
    ...{ ignoreCache: true },
    region: configured,
    followRegionRedirects: true,
    forcePathStyle: hasEndpoint,
    ...(endpoint !== undefined && { endpoint }),
    // Many servers reject the SDK's optional checksums.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    expectContinueHeader: false,
    streamCollector: (body: Readable) => collect(body, DOCUMENT_BYTES_MAX),
  };
}

async function collect(body: Readable, bytesMax: number, onData?: () => void): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of body as AsyncIterable<Buffer>) {
    onData?.();
    size += chunk.length;
    if (size > bytesMax) throw failure("the response is too large");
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

/** Has a code, so that {@link explain} keeps its message. */
function failure(message: string, code = "EBADMSG"): SdkError {
  return Object.assign(new Error(message), { code });
}

type SdkError = Error & { readonly code?: string; readonly $metadata?: { readonly httpStatusCode?: number } };

const UNKNOWN_ISSUER = /SELF_SIGNED_CERT|^UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)/;

const ADVICE: Readonly<Record<string, string>> = {
  AccessDenied: "allow s3:GetObject, s3:PutObject, s3:DeleteObject and s3:ListBucket",
  AuthorizationHeaderMalformed: "check ?region= in the URL",
  InvalidAccessKeyId: "check the access key",
  NoSuchBucket: "check the name of the bucket, or create it",
  PermanentRedirect: "check ?region= in the URL",
  SignatureDoesNotMatch: "check the secret key",
};

/** Uses only the kind of a server's or a credential provider's error, because its text may repeat a key or a token. */
function explain({ name, code, message, $metadata }: SdkError): string {
  if (name === "CredentialsProviderError") {
    return "no AWS credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or use a profile or a role";
  }
  if (code === "EPROTO") return "the TLS handshake has failed; if the server has no TLS, use an http:// endpoint";
  if (UNKNOWN_ISSUER.test(code ?? "")) return `${message}; for a private CA, set NODE_EXTRA_CA_CERTS`;
  const status = $metadata?.httpStatusCode;
  if (status === undefined) return code === undefined ? name : message || code;
  const kind = /^\w{1,64}$/.test(name) ? name : "an error";
  return `the server responded with ${kind} (HTTP ${status})${Object.hasOwn(ADVICE, name) ? `; ${ADVICE[name]}` : ""}`;
}
