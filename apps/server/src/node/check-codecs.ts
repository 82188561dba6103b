import { ServerError } from "@chronik/common";
import { apiVersions } from "@chronik/kafka-protocol";

/**
 * Encodes and decodes the first request of every client. Codecs are compiled when they are first used, so a node that
 * cannot compile them would otherwise become ready, and then close every connection.
 *
 * @throws ServerError
 */
export function checkCodecs(): void {
  try {
    apiVersions.request.decode(apiVersions.request.encode({}, 0), 0);
  } catch (cause) {
    const advice =
      cause instanceof EvalError
        ? ". Chronik compiles its protocol codecs at runtime: remove --disallow-code-generation-from-strings from " +
          "NODE_OPTIONS and from the options of Node.js"
        : "";
    const message = `this node cannot respond to requests: ${(cause as Error).message}${advice}`;
    throw new ServerError("NODE_FAILED", message, { cause });
  }
}
