import { type ApiRequest, RequestError, StreamedResponse } from "./api-request.ts";
import { contentOf } from "./records/content.ts";

const CHUNK_BYTES = 256 * 1024;
const ENDINGS = { json: "json", text: "txt", base64: "bin" } as const;

interface File {
  readonly bytes: Uint8Array;
  /** Without an extension. It is not escaped, so it must have only the characters of a topic name. */
  readonly name: string;
}

/**
 * Reads a file and streams it, within the node's limit on concurrent downloads.
 *
 * @throws RequestError if that limit is reached.
 */
export async function sendFile({ limits, username }: ApiRequest, read: () => Promise<File>): Promise<StreamedResponse> {
  const { downloads } = limits;
  if (!downloads.enter(username))
    throw new RequestError(503, "too many downloads are in progress on this node; try again");
  try {
    const { bytes, name } = await read();
    const headers = {
      "content-type": "application/octet-stream",
      "content-length": String(bytes.length),
      "content-disposition": `attachment; filename="${name}.${ENDINGS[contentOf(bytes)!.encoding]}"`,
    };
    return new StreamedResponse(
      headers,
      chunksOf(bytes, () => downloads.leave(username)),
    );
  } catch (error) {
    downloads.leave(username);
    throw error;
  }
}

async function* chunksOf(bytes: Uint8Array, onEnd: () => void): AsyncGenerator<Uint8Array, void, undefined> {
  try {
    for (let at = 0; at < bytes.length; at += CHUNK_BYTES) yield bytes.subarray(at, at + CHUNK_BYTES);
  } finally {
    onEnd();
  }
}
