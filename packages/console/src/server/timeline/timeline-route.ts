import type { IncomingMessage, ServerResponse } from "node:http";
import { assumeUtc, parseTime } from "@chronik/common";
import type { Timeline } from "../../timeline/timeline.ts";
import { sendJson } from "../responses.ts";

const MINUTES_BY_DEFAULT = 15;

/** `GET /api/timeline?from=&to=`. Times are milliseconds since the Unix epoch, or ISO 8601 (default: UTC). */
export function serveTimeline(
  { url = "", method }: IncomingMessage,
  response: ServerResponse,
  between: (fromMs: number, toMs: number) => Timeline,
  nowMs = Date.now(),
): void {
  if (method !== "GET" && method !== "HEAD") return sendJson(response, 405, { error: "only GET is allowed here" });
  const parameters = new URLSearchParams(url.split("?")[1]);
  const toMs = timeOf(parameters.get("to"), nowMs + 1);
  const fromMs = timeOf(parameters.get("from"), (toMs ?? 0) - MINUTES_BY_DEFAULT * 60_000);
  if (fromMs === null || toMs === null) {
    const error =
      "from and to must be milliseconds since the Unix epoch, or ISO 8601 times such as 2026-12-24T15:00:00Z";
    return sendJson(response, 400, { error });
  }
  if (fromMs >= toMs) return sendJson(response, 400, { error: "from must be before to" });
  try {
    sendJson(response, 200, between(fromMs, toMs));
  } catch (error) {
    sendJson(response, 500, { error: `cannot read the timeline: ${(error as Error).message}` });
  }
}

/** Returns null if the text is not a valid time. */
function timeOf(text: string | null, byDefault: number): number | null {
  if (text === null || text === "") return byDefault;
  if (/^\d{1,15}(\.\d+)?$/.test(text)) return Math.floor(Number(text));
  // An unencoded plus sign in a URL is decoded as a space.
  const iso = text.replace(/(T.*) (?=\d\d:\d\d$)/, "$1+");
  const time = parseTime(assumeUtc(iso));
  return time?.ok ? time.value : null;
}
