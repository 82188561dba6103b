/** Messages of PostgreSQL's protocol: https://www.postgresql.org/docs/current/protocol-message-formats.html */

export interface Message {
  /** The letter that identifies the kind of message. Empty for the startup messages, which have none. */
  readonly type: string;
  readonly body: Buffer;
  /** The whole message. */
  readonly bytes: Buffer;
}

export interface SqlError {
  /** The SQLSTATE. */
  readonly code: string;
  readonly message: string;
  /** The character of the statement to which it refers, from 1, or 0 if there is none. */
  readonly position?: number;
}

/** The response to a request for TLS or GSSAPI encryption. */
export const NO_ENCRYPTION: Buffer = Buffer.from("N");

/** Builds a message. Strings get their terminating zero. */
export function message(type: string, ...parts: readonly (string | Uint8Array)[]): Message {
  const fields = parts.map((part) => (typeof part === "string" ? Buffer.from(`${part}\0`) : part));
  const bytes = Buffer.concat([Buffer.from(type), Buffer.alloc(4), ...fields]);
  bytes.writeInt32BE(bytes.length - type.length, type.length);
  return { type, body: bytes.subarray(type.length + 4), bytes };
}

/** Returns the first message, or null if it is incomplete. @throws RangeError if its length is invalid. */
export function firstMessage(buffer: Buffer, hasType = true): Message | null {
  const start = hasType ? 1 : 0;
  if (buffer.length < start + 4) return null;
  const length = buffer.readInt32BE(start);
  if (length < 4 || (!hasType && length > 10_000)) throw new RangeError(`a message has the length ${length}`);
  if (buffer.length < start + length) return null;
  const bytes = buffer.subarray(0, start + length);
  return { type: bytes.toString("latin1", 0, start), body: bytes.subarray(start + 4), bytes };
}

export function messagesOf(buffer: Buffer): Message[] {
  const messages: Message[] = [];
  for (let at = 0; at < buffer.length; at += messages.at(-1)!.bytes.length) {
    messages.push(firstMessage(buffer.subarray(at))!);
  }
  return messages;
}

/** Returns the string at the start of a body, and the rest. @throws RangeError */
export function splitString(body: Buffer): [text: string, rest: Buffer] {
  const end = body.indexOf(0);
  if (end === -1) throw new RangeError("a string has no end");
  return [body.toString("utf8", 0, end), body.subarray(end + 1)];
}

/** Reads a count and that many values, each with its length. @throws RangeError */
export function valuesOf(body: Buffer): (Buffer | null)[] {
  let at = 2;
  return Array.from({ length: body.readUInt16BE(0) }, () => {
    const length = body.readInt32BE(at);
    at += 4 + Math.max(0, length);
    return length < 0 ? null : body.subarray(at - length, at);
  });
}

export function rowOf({ body }: Message): (string | null)[] {
  return valuesOf(body).map((value) => value?.toString() ?? null);
}

/** Returns the command tags, such as `INSERT 0 1`. */
export function tagsOf(response: readonly Message[]): string[] {
  return response.filter(({ type }) => type === "C").map(({ body }) => splitString(body)[0]);
}

export function errorOf(response: readonly Message[]): SqlError | undefined {
  const body = response.find(({ type }) => type === "E")?.body;
  const fields = body?.toString().split("\0");
  const field = (letter: string): string => fields?.find((each) => each[0] === letter)?.slice(1) ?? "";
  return fields && { code: field("C"), message: field("M"), position: Number(field("P")) };
}

export function errorMessage({ code, message: text }: SqlError, severity = "ERROR"): Message {
  return message("E", `S${severity}`, `V${severity}`, `C${code}`, `M${text}`, "");
}

export function channelOf(notification: Message): string {
  return splitString(notification.body.subarray(4))[0];
}
