/** Reduces the requests that an HTTP service has received to those that would have had an effect. */
import { unzipSync } from "node:zlib";
import { elementsOf } from "./bulk-bodies.ts";
import { dataOf, fieldsOf, NULL, plainOf } from "./values.ts";

export interface ReceivedRequest {
  readonly method: string;
  readonly url: URL;
  readonly headers: Headers;
  readonly body: Buffer;
  /** Whether it has no effect. */
  readonly isRead: boolean;
}

export interface Effect {
  /** The method, path, query and body. */
  readonly content: object;
  /** Effects that share it count once if their compared fields are equal. Undefined if each repetition counts. */
  readonly repeatKey: string | undefined;
  /** The idempotency key with its URL, and a number that the elements of one bulk request share. */
  readonly idempotency: { readonly key: string; readonly operation: number } | undefined;
}

export const IDEMPOTENT_WRITES: readonly string[] = ["PUT", "DELETE"];
const IDEMPOTENCY_HEADER = /idempoten|^(paypal-request-id|repeatability-request-id)$/;
/** At the top level of the query, the body or an element of a batch. A deeper one may belong to a forwarded event. */
const IDEMPOTENCY_FIELD = /^(query|body|body(\.[^.]+)?\[\])\.idempoten[a-z]+[_-]?(key|token|id)$/i;
/** The fields of a request for an OAuth token, which a process repeats after each start. */
const TOKEN_FIELDS = ["query.grant_type", "body.grant_type"];

/**
 * Returns the effects: one for each request, or for each element of a bulk request. A repetition has none if it has the
 * same idempotency key, or if its method is idempotent.
 *
 * @param maskedTextOf Returns a text that is equal for contents that differ only in generated UUIDs and times.
 */
export async function effectsOf(
  requests: readonly ReceivedRequest[],
  maskedTextOf: (content: object) => string,
): Promise<Effect[]> {
  const effects = new Map<unknown, Effect[]>();
  for (const request of requests) {
    const { method, url, headers } = request;
    if (request.isRead) continue;
    const whole = await contentOf(request);
    const fields = fieldsOf(whole);
    if (TOKEN_FIELDS.some((path) => fields.has(path))) continue;
    const isIdempotent = IDEMPOTENT_WRITES.includes(method);
    // A PUT replaces a resource with its whole body.
    const contents = isIdempotent ? [whole] : elementsOf(whole.body).map((body) => ({ ...whole, body }));
    const header = [...headers].find(([name, value]) => IDEMPOTENCY_HEADER.test(name) && value !== "")?.[1];
    // A header covers the whole request, but each element of a batch may have a key of its own.
    for (const operation of header === undefined ? contents.map((each) => [each]) : [contents]) {
      const value = header ?? keyWithin(operation[0]!);
      const key = value && `${value} of ${method} ${url.origin}${url.pathname}`;
      const scope = isIdempotent ? url.href : key;
      // Different contents remain distinct: a key may be reused by mistake, and the URL of a PUT may name a collection.
      const id = scope ? [scope, ...operation.map((each) => maskedTextOf(each))].join(" ") : operation;
      if (effects.has(id)) continue;
      const idempotency = key ? { key, operation: effects.size } : undefined;
      effects.set(
        id,
        operation.map((content, at) => ({ content, repeatKey: scope && `${scope} ${at}`, idempotency })),
      );
    }
  }
  return [...effects.values()].flat();
}

/** Returns the idempotency key in the query or the body. */
function keyWithin(content: object): string | undefined {
  const [, values = []] = [...fieldsOf(content)].find(([path]) => IDEMPOTENCY_FIELD.test(path)) ?? [];
  return values.length === 1 && values[0] !== NULL ? plainOf(values[0]!) : undefined;
}

export async function contentOf(request: ReceivedRequest): Promise<Record<string, unknown>> {
  const { method, url } = request;
  const query = url.search === "" ? {} : { query: parametersOf(Buffer.from(url.search.slice(1))) };
  return { method, path: url.pathname, ...query, body: await bodyOf(request) };
}

/** Decodes the body, so that one generated field or a multipart boundary does not hide the other fields. */
export async function bodyOf({ headers, body }: ReceivedRequest): Promise<unknown> {
  try {
    const bytes = isCompressed(headers) ? unzipSync(body) : body;
    const type = headers.get("content-type")?.toLowerCase() ?? "";
    if (type.startsWith("application/x-www-form-urlencoded")) return parametersOf(bytes);
    if (!type.startsWith("multipart/form-data")) return dataOf(withoutBoundary(bytes, headers));
    const fields: [string, unknown][] = [];
    for (const [name, value] of await new Response(bytes, { headers }).formData()) {
      fields.push([name, typeof value === "string" ? value : dataOf(Buffer.from(await value.arrayBuffer()))]);
    }
    return byName(fields);
  } catch {
    // A body that does not match its headers is compared as it is.
    return dataOf(withoutBoundary(body, headers));
  }
}

function isCompressed(headers: Headers): boolean {
  return /^(gzip|deflate)$/.test(headers.get("content-encoding") ?? "");
}

function withoutBoundary(body: Buffer, headers: Headers): Buffer {
  const [, boundary] = /^multipart\/.*;\s*boundary="?([^";]+)/i.exec(headers.get("content-type") ?? "") ?? [];
  return boundary === undefined
    ? body
    : Buffer.from(body.toString("latin1").replaceAll(`--${boundary}`, "--"), "latin1");
}

/** Decodes a query or a form. Unlike `URLSearchParams`, it keeps the bytes of a value that is not UTF-8. */
function parametersOf(encoded: Buffer): object {
  const decode = (text: string) => {
    const bytes = text
      .replaceAll("+", " ")
      .replace(/%([\da-f]{2})/gi, (_, hex) => String.fromCharCode(Number(`0x${hex}`)));
    return dataOf(Buffer.from(bytes, "latin1"));
  };
  const pairs = encoded.toString("latin1").matchAll(/(?=[^&])([^&=]*)=?([^&]*)/g);
  return byName([...pairs].map(([, name, value]) => [`${decode(name!)}`, decode(value!)]));
}

function byName(fields: readonly (readonly [string, unknown])[]): object {
  return Object.fromEntries(
    [...Map.groupBy(fields, ([name]) => name)].map(([name, all]) => [
      name,
      all.length === 1 ? all[0]![1] : all.map(([, value]) => value),
    ]),
  );
}
