import { once } from "node:events";
import type { RequestListener, ServerResponse } from "node:http";
import type { MetricSource } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { PROMETHEUS_TEXT, prometheusText } from "./prometheus-text.ts";
import { refreshSource } from "./refresh-source.ts";

/** Maximum time that a scrape blocks the event loop at once, regardless of the number of metrics. */
const TURN_MS_MAX = 2;
/** Number of lines between clock checks. */
const LINES_PER_CHECK = 32;
/** A client that reads nothing for this long is disconnected. */
const IDLE_TIMEOUT_MS = 30_000;

/** `GET /metrics`, for Prometheus. */
export function metricsRoute(sources: () => readonly MetricSource[]): RequestListener {
  return ({ method }, response) => {
    if (method === "HEAD") response.writeHead(200, { "content-type": PROMETHEUS_TEXT }).end();
    else void send(response, sources());
  };
}

/** Writes one chunk per event loop turn, with backpressure. */
async function send(response: ServerResponse, sources: readonly MetricSource[]): Promise<void> {
  const closed = new AbortController();
  response.once("close", () => closed.abort());
  response.setTimeout(IDLE_TIMEOUT_MS, () => response.destroy());
  try {
    await Promise.all(sources.map(refreshSource));
    for (const piece of pieces(prometheusText(sources))) {
      if (!response.headersSent) response.writeHead(200, { "content-type": PROMETHEUS_TEXT });
      if (!response.write(piece)) await once(response, "drain", { signal: closed.signal });
      else await new Promise((resolve) => setImmediate(resolve));
      if (closed.signal.aborted) return;
    }
    response.end();
  } catch (error) {
    // A partial response must not look complete.
    if (response.headersSent) response.destroy();
    else response.writeHead(500).end(`cannot read the metrics: ${(error as Error).message}\n`);
  }
}

/** Groups lines into chunks that each fit in one time slice. */
function* pieces(lines: Iterable<string>): Iterable<string> {
  let piece = "";
  let count = 0;
  let endMs = nodeClock.monotonicMs() + TURN_MS_MAX;
  for (const line of lines) {
    piece += line;
    if (++count % LINES_PER_CHECK !== 0 || nodeClock.monotonicMs() < endMs) continue;
    yield piece;
    piece = "";
    endMs = nodeClock.monotonicMs() + TURN_MS_MAX;
  }
  yield piece;
}
