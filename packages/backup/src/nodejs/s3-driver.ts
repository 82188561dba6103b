import { createHash } from "node:crypto";
import { Readable, type Writable } from "node:stream";
import {
  DeleteObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  type PutObjectCommandInput,
} from "@aws-sdk/client-s3";
import { crc32c } from "@chronik/crc32c";
import { type Driver, mapOperations } from "./driver.ts";
import { getObject } from "./s3-download.ts";
import { failure, isTransientResponse, NOT_S3, type SdkError } from "./s3-errors.ts";
import { S3Session } from "./s3-session.ts";
import type { S3Location } from "./store-url.ts";

/** How servers reject a header that they do not know. */
const HTTP_UNSUPPORTED = [400, 403, 501];
/** How long uploads go without a CRC after such a rejection, which may have had another, transient cause. */
const WITHOUT_CRC_MS = 600_000;

/** Uses AWS's SDK, which finds credentials in variables, files and roles, and retries transient errors. */
export async function s3Driver(location: S3Location): Promise<Driver> {
  const { bucket: Bucket, prefix, encryption: ServerSideEncryption, kmsKey: SSEKMSKeyId } = location;
  const session = await S3Session.open(location);
  let crcRejectedMs = Number.NEGATIVE_INFINITY;
  const driver: Driver = {
    async put(key, { chunks, crc }, abortSignal) {
      const input = { Bucket, Key: prefix + key, ServerSideEncryption, SSEKMSKeyId };
      const body = new UploadBody(chunks);
      const sendsCrc = performance.now() - crcRejectedMs >= WITHOUT_CRC_MS;
      try {
        if (sendsCrc) {
          // A CRC protects the body instead of the signature, whose SHA-256 would cost more than the whole backup.
          const ChecksumCRC32C = encodeCrc(crc ?? crcOf(chunks));
          await session.client.send(body.put({ ...input, ChecksumCRC32C }, "UNSIGNED-PAYLOAD"), { abortSignal });
          return body.isSent;
        }
      } catch (error) {
        const status = (error as SdkError).$metadata?.httpStatusCode ?? 0;
        if (!HTTP_UNSUPPORTED.includes(status) || isTransientResponse(error as SdkError)) throw error;
      }
      // The server cannot check this upload against the CRC, and may have rejected the first one because of it.
      if (crc !== undefined && crcOf(chunks) !== crc) {
        throw failure("the bytes have been corrupted in memory; check this host's RAM");
      }
      // A bucket with object lock rejects an upload that has no checksum.
      const ContentMD5 = hashOf("md5", chunks).toString("base64");
      const sha256 = hashOf("sha256", chunks).toString("hex");
      await session.client.send(body.put({ ...input, ContentMD5 }, sha256), { abortSignal });
      if (sendsCrc) crcRejectedMs = performance.now();
      return body.isSent;
    },
    get: (key, range, abortSignal) => getObject(session.client, { Bucket, Key: prefix + key }, range, abortSignal),
    async list(directory, { after, limit }, abortSignal) {
      const StartAfter = after > directory ? prefix + after : undefined;
      // If one key is requested and an object is named like the directory, MinIO lists only that object.
      const query = { Bucket, Prefix: prefix + directory, StartAfter, MaxKeys: Math.max(2, limit) };
      for (let ContinuationToken: string | undefined; ; ) {
        const page = await session.client.send(new ListObjectsV2Command({ ...query, ContinuationToken }), {
          abortSignal,
        });
        if (page.IsTruncated === undefined && page.Contents === undefined && page.Name === undefined) {
          throw failure("the response is not a listing; check the endpoint", NOT_S3);
        }
        const keys = (page.Contents ?? []).map(({ Key }) => Key!.slice(prefix.length)).filter((key) => key > after);
        const isStuck =
          page.IsTruncated && ContinuationToken !== undefined && page.NextContinuationToken === ContinuationToken;
        if (isStuck) throw failure("the server repeats a page of the listing");
        ContinuationToken = page.NextContinuationToken;
        if (keys.length > 0 || !page.IsTruncated) return keys.slice(0, limit);
        if (!ContinuationToken)
          throw failure("the listing is incomplete; the server must support ListObjectsV2", NOT_S3);
      }
    },
    async delete(key, _unused, abortSignal) {
      await session.client
        .send(new DeleteObjectCommand({ Bucket, Key: prefix + key }), { abortSignal })
        .catch((error: SdkError) => {
          // Unlike S3, some servers reject the deletion of an object that does not exist.
          if (error.name !== "NoSuchKey") throw error;
        });
      return null;
    },
  };
  return mapOperations(driver, (operation) => session.run(operation));
}

/** The body of an upload, which is sent without joining its chunks. */
class UploadBody {
  readonly #chunks: readonly Uint8Array[];
  /** The HTTP request of each attempt. */
  readonly #requests: Writable[] = [];

  constructor(chunks: readonly Uint8Array[]) {
    this.#chunks = chunks;
  }

  /** A server may reject an attempt without reading it. Its socket then still refers to a chunk after the retry. */
  get isSent(): boolean {
    return this.#requests.every(({ writableFinished }) => writableFinished);
  }

  /** @param payloadHash What the signature covers in place of the body. */
  put(input: PutObjectCommandInput, payloadHash: string): PutObjectCommand {
    const ContentLength = this.#chunks.reduce((sum, { length }) => sum + length, 0);
    const command = new PutObjectCommand({ ...input, ContentLength });
    // The SDK does not retry a request whose body is a stream, so each attempt gets its own just before it is sent.
    command.middlewareStack.add(
      (next) => (args) => {
        const request = Object.assign(Object.create(Object.getPrototypeOf(args.request)), args.request);
        return next({ ...args, request: Object.assign(request, { body: this.#stream() }) });
      },
      { step: "deserialize" },
    );
    command.middlewareStack.add(
      (next) => (args) => {
        (args.request as { headers: Record<string, string> }).headers["x-amz-content-sha256"] = payloadHash;
        return next(args);
      },
      { step: "build" },
    );
    return command;
  }

  #stream(): Readable {
    const stream = Readable.from(this.#chunks);
    const pipe = stream.pipe.bind(stream);
    return Object.assign(stream, {
      pipe: (request: Writable) => {
        this.#requests.push(request);
        return pipe(request);
      },
    });
  }
}

function encodeCrc(crc: number): string {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(crc);
  return bytes.toString("base64");
}

function hashOf(algorithm: string, chunks: readonly Uint8Array[]): Buffer {
  return chunks.reduce((hash, chunk) => hash.update(chunk), createHash(algorithm)).digest();
}

function crcOf(chunks: readonly Uint8Array[]): number {
  return chunks.reduce((sum, chunk) => crc32c(chunk, sum), 0);
}
