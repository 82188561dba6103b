import type { Readable } from "node:stream";
import { ListObjectsV2Command, type ListObjectsV2CommandInput, type ListObjectsV2Output } from "@aws-sdk/client-s3";
import { LAST_CHARACTER, LIST_LIMIT } from "../bucket/bucket.ts";
import type { ListPage } from "../ports.ts";
import type { Notify, Transfer } from "./driver.ts";
import { collect, DOCUMENT_BYTES_MAX } from "./s3-body.ts";
import { failure, NOT_S3, UNSUPPORTED } from "./s3-errors.ts";
import type { S3Session } from "./s3-session.ts";
import type { S3Location } from "./store-url.ts";

/** Maximum number of pages that are read for one listing. */
const PAGES_MAX = 1000;
/** A scan with smaller pages would take too many requests. */
const SCAN_KEYS_MIN = 500;

/**
 * Lists the keys of one store. The server may ignore `MaxKeys`, and return short or empty pages.
 *
 * Each listing continues after the last key of the previous one, so a server with another order would hide keys.
 * rclone, for example, orders them by time, and ignores a `StartAfter` that is not a key. With such a server, every
 * listing scans its whole directory.
 */
export class S3Lister {
  readonly #session: S3Session;
  readonly #location: S3Location;
  readonly #notify: Notify;
  /** Null until a listing has had keys. */
  #isOrdered: boolean | null = null;

  constructor(session: S3Session, location: S3Location, notify: Notify) {
    this.#session = session;
    this.#location = location;
    this.#notify = notify;
  }

  /** See `ObjectStore.list`. */
  async list(directory: string, page: ListPage, transfer: Transfer): Promise<string[]> {
    if (this.#isOrdered !== false) {
      const keys = await this.#listInOrder(directory, page, transfer);
      if (keys !== null) return keys;
      this.#learnDisorder();
    }
    const { after, limit } = page;
    let first: string[] = [];
    for await (const keys of this.#pages(directory, "", limit < SCAN_KEYS_MIN ? LIST_LIMIT : limit, transfer)) {
      first = [...new Set([...first, ...keys.filter((key) => key > after)])].sort().slice(0, limit);
    }
    return first;
  }

  /** Returns null if the server has another order, or ignores the start. */
  async #listInOrder(directory: string, { after, limit }: ListPage, transfer: Transfer): Promise<string[] | null> {
    // If one key is requested and an object is named like the directory, MinIO lists only that object.
    for await (const keys of this.#pages(directory, after, Math.max(2, limit), transfer)) {
      if (keys.some((key, at) => key < (keys[at - 1] ?? after))) return null;
      // A few keys may be in order by chance.
      if (keys.length > 0 && this.#isOrdered === null) {
        for await (const beyond of this.#pages(directory, directory + LAST_CHARACTER, 2, transfer)) {
          if (beyond.length > 0) return null;
        }
        this.#isOrdered ??= true;
      }
      // Some servers repeat the key after which they are to start.
      const found = keys.filter((key, at) => key !== (keys[at - 1] ?? after));
      if (found.length > 0) return found.slice(0, limit);
    }
    return [];
  }

  #learnDisorder(): void {
    if (this.#isOrdered === false) return;
    this.#isOrdered = false;
    this.#notify({ message: "the object store does not list keys in order; each listing reads its whole directory" });
  }

  /** Yields the keys of each page, relative to the store's URL. */
  async *#pages(directory: string, after: string, MaxKeys: number, transfer: Transfer): AsyncIterable<string[]> {
    const { bucket: Bucket, prefix } = this.#location;
    const query = { Bucket, Prefix: prefix + directory, StartAfter: after > directory ? prefix + after : undefined };
    let ContinuationToken: string | undefined;
    for (let pages = 0; pages < PAGES_MAX; pages++) {
      const page = await readPage(this.#session, { ...query, MaxKeys, ContinuationToken }, transfer);
      yield keysOf(page, query.Prefix).map((key) => key.slice(prefix.length));
      const { NextContinuationToken: next, IsTruncated = Boolean(next) } = page;
      if (!IsTruncated) return;
      if (!next) throw failure("the listing is incomplete; the server must support ListObjectsV2", NOT_S3);
      if (next === ContinuationToken) throw failure("the server repeats a page of the listing");
      ContinuationToken = next;
    }
    throw failure(`the listing needs more than ${PAGES_MAX} pages; remove delete markers, or use another server`);
  }
}

/** Returns the keys of a page without directory markers. Throws if they are not the ones that were requested. */
function keysOf(page: ListObjectsV2Output, prefix: string): string[] {
  if (page.IsTruncated === undefined && page.Contents === undefined && page.Name === undefined) {
    throw failure("the response is not a listing; check the endpoint", NOT_S3);
  }
  const decode = (key: string) => (page.EncodingType === "url" ? decodeURIComponent(key.replaceAll("+", " ")) : key);
  const keys = (page.Contents ?? []).map(({ Key = "" }) => decode(Key)).filter((key) => !key.endsWith("/"));
  // Without its prefix, the key of another backup would pass for one of this backup.
  if (keys.some((key) => !key.startsWith(prefix))) {
    throw failure("the server lists keys without the requested prefix; check the endpoint and any proxy", UNSUPPORTED);
  }
  return keys;
}

function readPage(
  session: S3Session,
  input: ListObjectsV2CommandInput,
  { signal, onProgress }: Transfer,
): Promise<ListObjectsV2Output> {
  const command = new ListObjectsV2Command(input);
  // The SDK would read the body without reporting progress.
  command.middlewareStack.add(
    (next) => async (args) => {
      const result = await next(args);
      const response = result.response as { body: unknown };
      response.body = await collect(response.body as Readable, DOCUMENT_BYTES_MAX, onProgress);
      return result;
    },
    { step: "deserialize", priority: "low" },
  );
  return session.request((client) => client.send(command, { abortSignal: signal }));
}
