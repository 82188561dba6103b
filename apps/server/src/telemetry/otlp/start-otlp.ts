import { type Logger, observeBroker } from "@chronik/broker";
import { LimitedLog } from "@chronik/broker/internal";
import { within } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { observePeerNetwork } from "@chronik/transport-tcp";
import type { NodeConfig } from "../../config/node-config.ts";
import { readVersion } from "../../version.ts";
import type { NodeTelemetry } from "../node-telemetry.ts";
import { observeMetrics } from "./observe-metrics.ts";
import { type Signals, wantedSignals } from "./wanted.ts";

export interface OtlpOptions {
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly telemetry: NodeTelemetry;
  readonly config: Pick<NodeConfig, "nodeId">;
  readonly clusterId: string;
  readonly logger: Logger;
}

/** Flushes pending telemetry. */
export type EndOtlp = () => Promise<void>;

/** How long process exit waits for the collector. */
const FLUSH_MS_MAX = 2000;

/** Exports a started node's metrics and traces over OTLP if the `OTEL_*` variables request it. */
export async function startOtlp(options: OtlpOptions): Promise<EndOtlp> {
  const signals = wantedSignals(options.environment);
  if (!signals.metrics && !signals.traces) return async () => {};
  try {
    const shutdown = await start(signals, options);
    return () => within(FLUSH_MS_MAX, shutdown()).catch(() => {});
  } catch (error) {
    options.logger.warn(
      "OpenTelemetry cannot start, so no metrics or traces are exported; check the OTEL_* variables",
      {
        reason: (error as Error).message,
      },
    );
    return async () => {};
  }
}

async function start(signals: Signals, { telemetry, config, clusterId, logger }: OtlpOptions): Promise<EndOtlp> {
  // The SDK has its own bundle next to this one, so that it is loaded only on demand.
  const { startSdk }: typeof import("./sdk.ts") = await import(new URL("./opentelemetry.cjs", import.meta.url).href);
  const budget = new LimitedLog({ logger, clock: nodeClock, isShared: true });
  const { meter, sendTrace, shutdown } = startSdk({
    signals,
    attributes: {
      "service.name": "chronik",
      // Prometheus derives the job from the namespace and the name, and the alerts treat a job as a cluster.
      "service.namespace": clusterId,
      "service.version": readVersion(),
      // Unique across clusters even if the operator overrides the namespace.
      "service.instance.id": `${clusterId}-${config.nodeId}`,
    },
    warn: (reason) => budget.warn("OpenTelemetry reported a problem; check the OTEL_* variables", { reason }),
  });
  const { broker, network } = telemetry.parts();
  if (broker !== undefined) observeBroker(broker, meter);
  if (network !== undefined) observePeerNetwork(network, meter);
  for (const source of telemetry.sources()) observeMetrics(source, meter);
  if (signals.traces) telemetry.traces.start(sendTrace);
  logger.info("exporting telemetry with OpenTelemetry", { ...signals });
  return shutdown;
}
