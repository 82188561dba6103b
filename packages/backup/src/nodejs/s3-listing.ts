import type { Readable } from "node:stream";
import { ListObjectsV2Command, type ListObjectsV2CommandInput, type ListObjectsV2Output } from "@aws-sdk/client-s3";
import { LIST_LIMIT } from "../bucket/bucket.ts";
import type { ListQuery } from "../ports.ts";
import type { Transfer } from "./driver.ts";
import { collect, DOCUMENT_BYTES_MAX } from "./s3-body.ts";
import { failure, NOT_S3, UNSUPPORTED } from "./s3-errors.ts";
import type { S3Session } from "./s3-session.ts";
import type { S3Location } from "./store-url.ts";

/** Maximum number of pages without a wanted key that are read for one listing. */
const EMPTY_PAGES_MAX = 1000;

/**
 * See `ObjectStore.list`. The server may ignore `MaxKeys`, `StartAfter` and `Delimiter`, and return short or empty
 * pages.
 *
 * It follows the server's continuation tokens. Continuing after the last key of a page instead would hide keys on a
 * server that orders them by time, as rclone does.
 */
export async function listKeys(
  session: S3Session,
  { bucket: Bucket, prefix }: S3Location,
  directory: string,
  { after, limit, pageKeys = LIST_LIMIT, isShallow }: ListQuery,
  transfer: Transfer,
): Promise<string[]> {
  const query = {
    Bucket,
    Prefix: prefix + directory,
    StartAfter: after > directory ? prefix + after : undefined,
    Delimiter: isShallow ? "/" : undefined,
  };
  const keys = new Set<string>();
  // If one key is requested and an object is named like the directory, MinIO lists only that object.
  let MaxKeys = Math.max(2, Math.min(pageKeys, limit));
  let ContinuationToken: string | undefined;
  for (let emptyPages = 0; emptyPages < EMPTY_PAGES_MAX; MaxKeys = pageKeys) {
    const page = await readPage(session, { ...query, MaxKeys, ContinuationToken }, transfer);
    const countBefore = keys.size;
    for (const key of keysOf(page, query.Prefix)) if (key > prefix + after) keys.add(key.slice(prefix.length));
    const { NextContinuationToken: next, IsTruncated = Boolean(next) } = page;
    if (!IsTruncated || keys.size >= limit) return [...keys].slice(0, limit);
    if (!next) throw failure("the listing is incomplete; the server must support ListObjectsV2", NOT_S3);
    if (next === ContinuationToken) throw failure("the server repeats a page of the listing");
    ContinuationToken = next;
    if (keys.size === countBefore) emptyPages++;
  }
  throw failure(`the listing has ${EMPTY_PAGES_MAX} pages without a key; remove delete markers, or use another server`);
}

/** Returns the keys and subdirectories of a page. Throws if they are not the ones that were requested. */
function keysOf(page: ListObjectsV2Output, prefix: string): string[] {
  if (page.IsTruncated === undefined && page.Contents === undefined && page.Name === undefined) {
    throw failure("the response is not a listing; check the endpoint", NOT_S3);
  }
  const decode = (key: string) => (page.EncodingType === "url" ? decodeURIComponent(key.replaceAll("+", " ")) : key);
  const keys = [
    // Some tools store a directory as an empty object.
    ...(page.Contents ?? []).map(({ Key = "" }) => decode(Key)).filter((key) => !key.endsWith("/")),
    ...(page.CommonPrefixes ?? []).map(({ Prefix = "" }) => decode(Prefix)),
  ];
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
