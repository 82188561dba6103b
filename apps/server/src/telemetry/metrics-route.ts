import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Logger, MetricSource } from "@chronik/broker";
import { nodeClock } from "@chronik/common";
import { PROMETHEUS_TEXT, prometheusText } from "./prometheus-text.ts";
import { refreshSource } from "./refresh-source.ts";

/** Maximum time that a scrape blocks the event loop at once, regardless of the number of metrics. */
const TURN_MS_MAX = 2;
/** Number of lines between clock checks. */
const LINES_PER_CHECK = 32;
/** A client that reads nothing for this long is disconnected. */
const IDLE_TIMEOUT_MS = 30_000;

/** Labels whose values are never the name of a topic, group, user or subject. Any other label may be. */
const PUBLIC_LABELS: ReadonlySet<string> = new Set(
  "directory error follower kind listener peer quantile request state status type version".split(" "),
);
const OMITTED =
  "a scrape without the admin token gets no metrics that name topics or groups, such as consumer lag; set " +
  "chronik.admin.token, and let Prometheus send it";

export type MetricsHandler = (
  request: IncomingMessage,
  response: ServerResponse,
  options?: { readonly omitsNames: boolean },
) => void;

/** `GET /metrics`, for Prometheus. The logger is warned of the first scrape that gets no names. */
export function metricsRoute(sources: () => readonly MetricSource[], logger?: Pick<Logger, "warn">): MetricsHandler {
  let hasWarned = false;
  return ({ method, socket }, response, { omitsNames } = { omitsNames: false }) => {
    if (method === "HEAD") return void response.writeHead(200, { "content-type": PROMETHEUS_TEXT }).end();
    if (omitsNames && !hasWarned) logger?.warn(OMITTED, { address: socket.remoteAddress ?? "" });
    hasWarned ||= omitsNames;
    void send(response, omitsNames ? sources().map(withoutNames) : sources());
  };
}

function withoutNames(source: MetricSource): MetricSource {
  return {
    metrics: source.metrics.filter(({ labels = [] }) => labels.every((label) => PUBLIC_LABELS.has(label))),
    ...(source.ask && { ask: (done) => source.ask!(done) }),
    prepare: () => source.prepare(),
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
