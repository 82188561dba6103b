import { expect, it } from "vitest";
import { wantedSignals } from "./wanted.ts";

const ENDPOINT = { OTEL_EXPORTER_OTLP_ENDPOINT: "http://127.0.0.1:4318" };

it.each([
  [{}, "nothing"],
  [{ OTEL_SERVICE_NAME: "a", OTEL_EXPORTER_OTLP_ENDPOINT: " " }, "nothing"],
  [ENDPOINT, "metrics traces"],
  [{ ...ENDPOINT, OTEL_SDK_DISABLED: "TRUE" }, "nothing"],
  [{ ...ENDPOINT, OTEL_SDK_DISABLED: "false" }, "metrics traces"],
  [{ ...ENDPOINT, OTEL_TRACES_EXPORTER: "none" }, "metrics"],
  [{ OTEL_EXPORTER_OTLP_METRICS_ENDPOINT: "http://127.0.0.1:4318/v1/metrics" }, "metrics"],
  [{ OTEL_TRACES_EXPORTER: "otlp" }, "traces"],
  [{ OTEL_METRICS_EXPORTER: "console,otlp" }, "metrics"],
])("%o enables %s", (environment, wanted) => {
  const signals = wantedSignals(environment);
  const names = Object.entries(signals).flatMap(([name, isWanted]) => (isWanted ? name : []));
  expect(names.join(" ") || "nothing").toBe(wanted);
});
