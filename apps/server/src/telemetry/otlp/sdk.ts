/** The OpenTelemetry SDK. Bundled separately, so that it is loaded only if needed. */
import type { ProduceTrace } from "@chronik/broker";
import { DiagLogLevel, diag, type Meter, metrics, trace } from "@opentelemetry/api";
import { defaultResource, envDetector, hostDetector, resourceFromAttributes } from "@opentelemetry/resources";
import { NodeSDK } from "@opentelemetry/sdk-node";
import { sendProduceSpans } from "./produce-spans.ts";
import type { Signals } from "./wanted.ts";

export interface SdkOptions {
  readonly signals: Signals;
  /** Resource attributes that apply unless `OTEL_RESOURCE_ATTRIBUTES` overrides them. */
  readonly attributes: Readonly<Record<string, string>>;
  /** Called if an export fails or a variable is invalid. */
  readonly warn: (reason: string) => void;
}

export interface Sdk {
  readonly meter: Meter;
  /** Emits a span for the request and one for each step. */
  sendTrace(trace: ProduceTrace): void;
  /** Flushes pending data. */
  shutdown(): Promise<void>;
}

const NAME = "chronik";

/** Starts the SDK. All other configuration comes from the `OTEL_*` variables. */
export function startSdk({ signals, attributes, warn }: SdkOptions): Sdk {
  const { OTEL_LOG_LEVEL: level, OTEL_NODE_RESOURCE_DETECTORS: detectors } = process.env;
  // If a log level is set, the SDK writes to the console itself.
  if (level === undefined) diag.setLogger(loggerOf(warn), { logLevel: DiagLogLevel.WARN });
  const sdk = new NodeSDK({
    resource: defaultResource().merge(resourceFromAttributes(attributes)),
    // The default detectors would export the command line, which may contain secrets.
    ...(detectors === undefined && { resourceDetectors: [envDetector, hostDetector] }),
    ...(!signals.metrics && { metricReaders: [] }),
    ...(!signals.traces && { spanProcessors: [] }),
    // Logs are not exported.
    logRecordProcessors: [],
  });
  sdk.start();
  const tracer = trace.getTracer(NAME);
  return {
    meter: metrics.getMeter(NAME),
    sendTrace: (produced) => sendProduceSpans(tracer, produced),
    shutdown: () => sdk.shutdown(),
  };
}

function loggerOf(warn: (reason: string) => void) {
  const say = (message: string) => warn(reasonIn(message));
  const nothing = () => {};
  return { error: say, warn: say, info: nothing, debug: nothing, verbose: nothing };
}

/** Errors arrive as JSON with a stack trace. */
function reasonIn(message: string): string {
  try {
    const { message: reason, code } = JSON.parse(message) as { readonly message?: string; readonly code?: string };
    return reason || code || message;
  } catch {
    return message;
  }
}
