/**
 * An upload counts only once the store has shown that it has the right bytes. Some stores ignore a checksum that they
 * do not know, and acknowledge whatever arrives. The cheapest of these proofs is used:
 *
 * 1. The response repeats the CRC-32C of the request, and the store has rejected a wrong one before.
 * 2. The ETag is the MD5 of the bytes.
 * 3. The request had Content-MD5, and the store has rejected a wrong one before. With KMS, an ETag is not an MD5.
 * 4. The object is read back.
 */
import { createHash } from "node:crypto";
import type { PutObjectCommandInput, PutObjectCommandOutput } from "@aws-sdk/client-s3";
import { crc32c } from "@chronik/crc32c";
import type { Content } from "../ports.ts";
import { ANNOUNCEMENT_KEY, type Notify, type Transfer } from "./driver.ts";
import { getObject } from "./s3-download.ts";
import { failure, isTransientResponse, type SdkError, UNSUPPORTED } from "./s3-errors.ts";
import type { S3Session } from "./s3-session.ts";
import { UploadBody } from "./s3-upload-body.ts";
import type { S3Location } from "./store-url.ts";

/** How servers reject a header that they do not know. */
const HTTP_UNSUPPORTED = [400, 403, 501];
/** How long it takes until a test is repeated whose rejection may have had another, transient cause. */
const RETEST_MS = 600_000;
const UPLOAD_TRIES_MAX = 3;
/** A test of the CRC sends an upload twice. It waits for one that is small, also compared with the earlier ones. */
const CRC_TEST = { bytes: 1024 * 1024, share: 1 / 8 };
const WRONG_MD5 = ["BadDigest", "InvalidDigest"];
/** How servers reject bytes that have changed on their way. */
const CORRUPTED = [...WRONG_MD5, "XAmzContentChecksumMismatch", "XAmzContentSHA256Mismatch"];
const NOT_STORED = "ENOTSTORED";
/** The object with which encryption is tested, so that no records are stored without it. */
const ENCRYPTION_TEST_KEY = "encryption-test";

const PROOFS = {
  crc: "the object store verifies uploads with CRC-32C",
  md5: "the object store does not confirm CRC-32C checksums; uploads are verified with MD5, which takes more CPU time",
  readBack: "the object store confirms no checksums; each upload is verified by downloading it",
};

interface Upload {
  readonly input: PutObjectCommandInput & { readonly Bucket: string; readonly Key: string };
  readonly body: UploadBody;
  readonly crc: number;
  readonly transfer: Transfer;
  readonly isFirstTry: boolean;
}

/** Uploads objects to one store, and remembers which proofs it gives. */
export class S3Uploader {
  readonly #session: S3Session;
  readonly #location: S3Location;
  readonly #notify: Notify;
  readonly #reported = new Set<keyof typeof PROOFS>();
  /** Uploads have a CRC from this time on. */
  #crcFromMs = Number.NEGATIVE_INFINITY;
  /** What the store does with a CRC. That is of no interest until a response has repeated one. */
  #crc: "unneeded" | "unknown" | "verified" | "ignored" = "unneeded";
  /** While that is unknown, one upload of at most this size is sent with a wrong CRC from this time on. */
  readonly #crcTest = { bytesMax: CRC_TEST.bytes, fromMs: Number.NEGATIVE_INFINITY };
  /** What the store does with Content-MD5. That is of no interest until an ETag has differed from the MD5. */
  #md5: "unneeded" | "unknown" | "verified" | "ignored" = "unneeded";
  /** While that is unknown, one upload is sent with a wrong MD5 from this time on. */
  #md5TestFromMs = Number.NEGATIVE_INFINITY;
  #hasEncrypted = false;

  constructor(session: S3Session, location: S3Location, notify: Notify) {
    this.#session = session;
    this.#location = location;
    this.#notify = notify;
  }

  /** See `Driver.put`. */
  async put(key: string, content: Content, transfer: Transfer): Promise<boolean> {
    // The policy of a restored cluster may allow only the keys of announcements.
    if (this.#location.encryption !== undefined && !this.#hasEncrypted && !ANNOUNCEMENT_KEY.test(key)) {
      await this.#put(ENCRYPTION_TEST_KEY, { chunks: [Buffer.from("Chronik tests encryption here.\n")] }, transfer);
      this.#hasEncrypted = true;
    }
    return this.#put(key, content, transfer);
  }

  async #put(key: string, { chunks, crc = crcOf(chunks) }: Content, transfer: Transfer): Promise<boolean> {
    const { bucket: Bucket, prefix, encryption: ServerSideEncryption, kmsKey: SSEKMSKeyId } = this.#location;
    const input = { Bucket, Key: prefix + key, ServerSideEncryption, SSEKMSKeyId };
    const body = new UploadBody(chunks, transfer.onProgress);
    for (let tries = 1; ; tries++) {
      try {
        this.#requireEncrypted(await this.#store({ input, body, crc, transfer, isFirstTry: tries === 1 }));
        return body.isSent;
      } catch (error) {
        const { name, code } = error as SdkError;
        const isCorrupted = code === NOT_STORED || CORRUPTED.includes(name);
        if (!isCorrupted || tries === UPLOAD_TRIES_MAX) throw error;
      }
    }
  }

  /** Returns the response to an upload that is proven to be intact. */
  async #store(upload: Upload): Promise<PutObjectCommandOutput> {
    const sendsCrc = performance.now() >= this.#crcFromMs;
    const unconfirmed = sendsCrc ? await this.#sendWithCrc(upload) : null;
    const isEchoed = unconfirmed?.ChecksumCRC32C === encodeCrc(upload.crc);
    if (isEchoed && this.#crc === "verified") {
      this.#report("crc");
      return unconfirmed;
    }
    const { chunks } = upload.body;
    // The other proofs use the bytes as they are now. A CRC may also have been rejected for this reason.
    if (crcOf(chunks) !== upload.crc) throw failure("the bytes have been corrupted in memory; check this host's RAM");
    const md5 = hashOf("md5", chunks);
    const response = unconfirmed ?? (await this.#sendWithMd5(upload, md5));
    // A success without an ETag may come from a proxy that has not passed the request on.
    const hasEtag = response.ETag !== undefined;
    const isVerified = hasEtag && unconfirmed === null && this.#md5 === "verified";
    const hasMd5 = response.ETag?.replaceAll('"', "").toLowerCase() === md5.toString("hex");
    if (isEchoed && this.#crc !== "ignored") {
      // The CRC may yet be proven, so the other proofs serve only this upload.
      if (this.#crc === "unneeded") this.#crc = "unknown";
      this.#crcTest.bytesMax += CRC_TEST.share * upload.body.sizeBytes;
      if (!hasMd5) await this.#readBack(upload);
      return response;
    }
    if (isVerified || hasMd5) this.#report("md5");
    else {
      await this.#readBack(upload);
      if (!hasEtag || this.#md5 === "ignored") this.#report("readBack");
      else if (this.#md5 === "unneeded") this.#md5 = "unknown";
    }
    // Only now is it certain that the response came from the store, which has therefore ignored or rejected the CRC.
    const isIgnored = unconfirmed !== null || this.#crc === "ignored";
    if (sendsCrc) this.#crcFromMs = isIgnored ? Number.POSITIVE_INFINITY : performance.now() + RETEST_MS;
    return response;
  }

  /** Returns null if the upload must be repeated without a CRC, for example because the server may have rejected it. */
  async #sendWithCrc(upload: Upload): Promise<PutObjectCommandOutput | null> {
    // A CRC protects the body instead of the signature, whose SHA-256 would cost more than the whole backup.
    const send = (crc: number) => this.#send(upload, { ChecksumCRC32C: encodeCrc(crc) }, "UNSIGNED-PAYLOAD");
    const test = this.#crcTest;
    const isTest =
      this.#crc === "unknown" && upload.body.sizeBytes <= test.bytesMax && performance.now() >= test.fromMs;
    try {
      return await (isTest ? this.#testCrc(send, upload.crc) : send(upload.crc));
    } catch (error) {
      if (upload.isFirstTry && CORRUPTED.includes((error as SdkError).name)) throw error;
      const status = (error as SdkError).$metadata?.httpStatusCode ?? 0;
      if (!HTTP_UNSUPPORTED.includes(status) || isTransientResponse(error as SdkError)) throw error;
      return null;
    }
  }

  /**
   * Sends the right bytes with a wrong CRC first, so the test needs no object of its own. Returns null if the store
   * accepts that: it may have kept the wrong CRC, which other tools would take for damage.
   */
  async #testCrc(
    send: (crc: number) => Promise<PutObjectCommandOutput>,
    crc: number,
  ): Promise<PutObjectCommandOutput | null> {
    this.#crcTest.fromMs = performance.now() + RETEST_MS;
    try {
      await send(~crc >>> 0);
      this.#crc = "ignored";
      return null;
    } catch (error) {
      // If the cause was not the CRC, this fails too, or the test is repeated later.
      const response = await send(crc);
      if (CORRUPTED.includes((error as SdkError).name)) this.#crc = "verified";
      return response;
    }
  }

  /** The test with a wrong MD5 needs no object of its own: a store that accepts it has received the right bytes. */
  async #sendWithMd5(upload: Upload, md5: Buffer): Promise<PutObjectCommandOutput> {
    const sha256 = hashOf("sha256", upload.body.chunks).toString("hex");
    const send = (digest: Uint8Array) => this.#send(upload, { ContentMD5: digest.toBase64() }, sha256);
    if (this.#md5 !== "unknown" || performance.now() < this.#md5TestFromMs) return send(md5);
    this.#md5TestFromMs = performance.now() + RETEST_MS;
    try {
      const response = await send(md5.map((byte) => byte ^ 1));
      this.#md5 = "ignored";
      return response;
    } catch (error) {
      // If the cause was not the digest, this fails too, or the test is repeated later.
      const response = await send(md5);
      if (WRONG_MD5.includes((error as SdkError).name)) this.#md5 = "verified";
      return response;
    }
  }

  #send(
    { input, body, transfer }: Upload,
    checksum: Partial<PutObjectCommandInput>,
    payloadHash: string,
  ): Promise<PutObjectCommandOutput> {
    return this.#session.request((client) =>
      client.send(body.put({ ...checksum, ...input }, payloadHash), { abortSignal: transfer.signal }),
    );
  }

  async #readBack({ input: { Bucket, Key }, body, crc, transfer }: Upload): Promise<void> {
    // The extra byte reveals an object that is too long.
    const stored = await getObject(this.#session, { Bucket, Key }, { position: 0, size: body.sizeBytes + 1 }, transfer);
    if (stored?.length === body.sizeBytes && crc32c(stored) === crc) return;
    const problem = stored === null ? "does not return the object" : "returns other bytes";
    throw failure(`the server has accepted the upload, but ${problem}; check the server and any proxy`, NOT_STORED);
  }

  #requireEncrypted({ ServerSideEncryption }: PutObjectCommandOutput): void {
    const { encryption } = this.#location;
    if (encryption === undefined || ServerSideEncryption === encryption) return;
    this.#hasEncrypted = false;
    throw failure(
      `the server does not confirm encryption=${encryption}; enable it there, or remove the parameter from the URL`,
      UNSUPPORTED,
    );
  }

  #report(proof: keyof typeof PROOFS): void {
    if (!this.#reported.has(proof)) this.#notify({ message: PROOFS[proof] });
    this.#reported.add(proof);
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
