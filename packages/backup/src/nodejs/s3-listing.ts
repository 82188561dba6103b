import type { Readable } from "node:stream";
import { ListObjectsV2Command, type ListObjectsV2CommandInput, type ListObjectsV2Output } from "@aws-sdk/client-s3";
import { LIST_LIMIT } from "../bucket/bucket.ts";
import type { ListPage } from "../ports.ts";
import type { Transfer } from "./driver.ts";
import { collect, DOCUMENT_BYTES_MAX } from "./s3-download.ts";
import { failure, NOT_S3, UNSUPPORTED } from "./s3-errors.ts";
import type { S3Session } from "./s3-session.ts";
import type { S3Location } from "./store-url.ts";

/** Maximum number of consecutive pages without a wanted key. Delete markers can cause some. */
const EMPTY_PAGES_MAX = 1000;

/** See `ObjectStore.list`. The server may ignore `StartAfter` and `MaxKeys`, and return short or empty pages. */
export async function listKeys(
  session: S3Session,
  { bucket: Bucket, prefix }: S3Location,
  directory: string,
  { after, limit }: ListPage,
  transfer: Transfer,
): Promise<string[]> {
  const Prefix = prefix + directory;
  const query = { Bucket, Prefix, StartAfter: after > directory ? prefix + after : undefined };
  // If one key is requested and an object is named like the directory, MinIO lists only that object.
  let next: { MaxKeys: number; ContinuationToken?: string } = { MaxKeys: Math.max(2, limit) };
  let previous = "";
  for (let pages = 0; pages < EMPTY_PAGES_MAX; pages++) {
    const page = await readPage(session, { ...query, ...next }, transfer);
    const listed = keysOf(page, Prefix, previous);
    previous = listed.at(-1) ?? previous;
    const keys = listed.map((key) => key.slice(prefix.length)).filter((key) => key > after);
    const { NextContinuationToken: ContinuationToken, IsTruncated = Boolean(ContinuationToken) } = page;
    const isStuck = IsTruncated && ContinuationToken !== undefined && ContinuationToken === next.ContinuationToken;
    if (isStuck) throw failure("the server repeats a page of the listing");
    if (keys.length > 0 || !IsTruncated) return keys.slice(0, limit);
    if (!ContinuationToken) throw failure("the listing is incomplete; the server must support ListObjectsV2", NOT_S3);
    next = { MaxKeys: LIST_LIMIT, ContinuationToken };
  }
  throw failure(`the listing has ${EMPTY_PAGES_MAX} pages without a new key; remove the bucket's delete markers`);
}

/** Returns the keys of a page without directory markers. Throws if they are not the ones that were requested. */
function keysOf(page: ListObjectsV2Output, prefix: string, previous: string): string[] {
  if (page.IsTruncated === undefined && page.Contents === undefined && page.Name === undefined) {
    throw failure("the response is not a listing; check the endpoint", NOT_S3);
  }
  const decode = (key: string) => (page.EncodingType === "url" ? decodeURIComponent(key.replaceAll("+", " ")) : key);
  const keys = (page.Contents ?? []).map(({ Key = "" }) => decode(Key)).filter((key) => !key.endsWith("/"));
  // Without its prefix, the key of another backup would pass for one of this backup.
  if (keys.some((key) => !key.startsWith(prefix))) {
    throw failure("the server lists keys without the requested prefix; check the endpoint and any proxy", UNSUPPORTED);
  }
  // The next listing starts after the last key of this one, so another order would hide keys.
  if (keys.some((key, at) => Buffer.compare(Buffer.from(keys[at - 1] ?? previous), Buffer.from(key)) > 0)) {
    throw failure("the server does not list keys in ascending order; use a store that does", UNSUPPORTED);
  }
  return keys.filter((key, at) => key !== keys[at - 1]);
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
