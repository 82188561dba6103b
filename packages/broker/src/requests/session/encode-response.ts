import { type AnyApi, encodeResponse, type Fields, type RequestHeader } from "@chronik/kafka-protocol";

const MESSAGE_CHARACTERS_MAX = 1000;

/** Locations of the error messages in a response: null marks a message, an object a nested structure. */
interface MessagePaths {
  readonly [name: string]: MessagePaths | null;
}

const pathsOf = new WeakMap<AnyApi, MessagePaths>();

/**
 * Encodes a response as chunks to write.
 *
 * Error messages quote names from the request, which can have the maximum string length and be repeated for thousands
 * of partitions. The middle of a long message is therefore removed.
 *
 * @throws ProtocolError if the version cannot represent the response.
 */
export function encodeBoundedResponse(
  api: AnyApi,
  { apiVersion: version, correlationId }: Pick<RequestHeader, "apiVersion" | "correlationId">,
  response: unknown,
): readonly Uint8Array[] {
  let paths = pathsOf.get(api);
  if (paths === undefined) {
    paths = findMessages(api.response.fields);
    pathsOf.set(api, paths);
  }
  return encodeResponse({ api, version, correlationId, body: shortened(response, paths) as never });
}

function findMessages(fields: Fields): MessagePaths {
  const paths: Record<string, MessagePaths | null> = {};
  for (const [name, field] of Object.entries(fields)) {
    if (field.kind === "string" && /errorMessage$/i.test(name)) paths[name] = null;
    const inner = findMessages(field.fields ?? field.element?.fields ?? {});
    if (Object.keys(inner).length > 0) paths[name] = inner;
  }
  return paths;
}

/** Returns the same object if no message is too long. */
function shortened(value: unknown, paths: MessagePaths): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) {
    let copy: unknown[] | null = null;
    for (let index = 0; index < value.length; index++) {
      const element = shortened(value[index], paths);
      if (element === value[index]) continue;
      copy ??= value.slice();
      copy[index] = element;
    }
    return copy ?? value;
  }
  const given = value as Readonly<Record<string, unknown>>;
  let copy: Record<string, unknown> | null = null;
  for (const name in paths) {
    const inner = paths[name]!;
    const part = inner === null ? withoutMiddle(given[name]) : shortened(given[name], inner);
    if (part === given[name]) continue;
    copy ??= { ...given };
    copy[name] = part;
  }
  return copy ?? value;
}

function withoutMiddle(message: unknown): unknown {
  if (typeof message !== "string" || message.length <= MESSAGE_CHARACTERS_MAX) return message;
  return `${message.slice(0, MESSAGE_CHARACTERS_MAX / 2)} … ${message.slice(-MESSAGE_CHARACTERS_MAX / 2)}`;
}
