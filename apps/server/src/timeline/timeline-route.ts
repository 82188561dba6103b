import type { ServerResponse } from "node:http";
import type { MoreRoutes } from "../admin/admin-server.ts";
import { sendJson } from "../console/responses.ts";
import type { NodeTimeline } from "./node-timeline.ts";

const PATH = "/api/timeline";
const MINUTES_BY_DEFAULT = 15;

/** `GET /api/timeline?from=&to=`. Times are milliseconds since the Unix epoch, or ISO 8601. */
export function timelineRoute(timeline: Pick<NodeTimeline, "between">, nowMs = () => Date.now()): MoreRoutes {
  return ({ url = "", method }, response) => {
    const [path, query] = url.split("?");
    if (path !== PATH) return false;
    if (method !== "GET" && method !== "HEAD") return send(response, 405, { error: "only GET is allowed here" });
    const parameters = new URLSearchParams(query);
    const toMs = timeOf(parameters.get("to"), nowMs() + 1);
    const fromMs = timeOf(parameters.get("from"), (toMs ?? 0) - MINUTES_BY_DEFAULT * 60_000);
    if (fromMs === null || toMs === null) {
      const error =
        "from and to must be milliseconds since the Unix epoch, or ISO 8601 times " + "such as 2026-12-24T15:00:00Z";
      return send(response, 400, { error });
    }
    if (fromMs >= toMs) return send(response, 400, { error: "from must be before to" });
    try {
      return send(response, 200, timeline.between(fromMs, toMs));
    } catch (error) {
      return send(response, 500, { error: `cannot read the timeline: ${(error as Error).message}` });
    }
  };
}

/** Returns null if the text is not a valid time. */
function timeOf(text: string | null, byDefault: number): number | null {
  if (text === null || text === "") return byDefault;
  if (/^\d{1,15}(\.\d+)?$/.test(text)) return Math.floor(Number(text));
  // An unencoded plus sign in a URL is decoded as a space.
  const iso = text.replace(/(T.*) (?=\d\d:\d\d$)/, "$1+");
  const ms = /^\d{4}-\d\d-\d\d/.test(iso) ? Date.parse(iso) : Number.NaN;
  return Number.isNaN(ms) ? null : ms;
}

function send(response: ServerResponse, status: number, body: object): true {
  sendJson(response, status, body);
  return true;
}
