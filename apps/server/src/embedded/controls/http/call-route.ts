import { request as httpRequest, type IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import { text } from "node:stream/consumers";
import { ControlError, type ControlErrorCode } from "../control-error.ts";

/** The response header that carries the code of a `ControlError`. */
export const ERROR_CODE_HEADER = "chronik-error-code";

/**
 * Calls a control route and returns its result, or undefined if it has none. It does not use `fetch`, which tests often
 * mock, and keeps no connection open.
 *
 * @throws ControlError with the code and message of the control's own error.
 */
export async function callRoute(url: URL, token: string | undefined, values: object): Promise<unknown> {
  const json = JSON.stringify(values, (name, value) => (name === "times" && value === Infinity ? "all" : value));
  const headers = { "content-type": "application/json", ...(token && { authorization: `Bearer ${token}` }) };
  const request = url.protocol === "https:" ? httpsRequest : httpRequest;
  const { response, body } = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { method: "POST", headers, agent: false }, resolve).on("error", reject).end(json);
  })
    .then(async (response) => ({ response, body: await text(response) }))
    .catch((error: NodeJS.ErrnoException) => {
      throw new ControlError(
        "NOT_RUNNING",
        `cannot reach the controls at ${url.origin}: ${error.code ?? error.message}`,
      );
    });
  if (response.headers["content-type"] !== "application/json") {
    const reason =
      response.statusCode === 401 || response.statusCode === 403
        ? body.trim()
        : "start the node with httpControls: true, or with --ephemeral";
    throw new ControlError("REFUSED", `${url.origin} offers no test controls (HTTP ${response.statusCode}): ${reason}`);
  }
  const result = JSON.parse(body);
  if (response.statusCode === 200) return result ?? undefined;
  throw new ControlError((response.headers[ERROR_CODE_HEADER] as ControlErrorCode) ?? "REFUSED", result.error);
}
