import { Readable, type Writable } from "node:stream";
import { PutObjectCommand, type PutObjectCommandInput } from "@aws-sdk/client-s3";
import type { OnProgress } from "../ports.ts";
import { slicesOf } from "./driver.ts";

/** The body of an upload, which is sent without joining its chunks. */
export class UploadBody {
  readonly chunks: readonly Uint8Array[];
  readonly sizeBytes: number;
  readonly #onProgress: OnProgress;
  /** The HTTP request of each attempt. */
  readonly #requests: Writable[] = [];

  /** @param onProgress Receives the bytes that are passed to a socket, which may not have sent them yet. */
  constructor(chunks: readonly Uint8Array[], onProgress: OnProgress) {
    this.chunks = chunks;
    this.sizeBytes = chunks.reduce((sum, { length }) => sum + length, 0);
    this.#onProgress = onProgress;
  }

  /** A server may reject an attempt without reading it. Its socket then still refers to a chunk after the retry. */
  get isSent(): boolean {
    return this.#requests.every(({ writableFinished }) => writableFinished);
  }

  /** @param payloadHash What the signature covers in place of the body. */
  put(input: PutObjectCommandInput, payloadHash: string): PutObjectCommand {
    const command = new PutObjectCommand({ ...input, ContentLength: this.sizeBytes });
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
    const stream = Readable.from(slicesOf(this.chunks));
    const pipe = stream.pipe.bind(stream);
    return Object.assign(stream, {
      pipe: (request: Writable) => {
        this.#requests.push(request);
        stream.on("data", ({ length }: Uint8Array) => this.#onProgress(length));
        return pipe(request);
      },
    });
  }
}
