type Environment = Readonly<Record<string, string | undefined>>;

/** The signals to export. */
export interface Signals {
  readonly metrics: boolean;
  readonly traces: boolean;
}

/**
 * Returns the signals that the OpenTelemetry variables enable. The specification defaults to exporting everything to
 * localhost. Here, a signal is exported only if an exporter or endpoint is set explicitly.
 */
export function wantedSignals(environment: Environment): Signals {
  const value = (name: string) => environment[`OTEL_${name}`]?.trim() ?? "";
  if (value("SDK_DISABLED").toLowerCase() === "true") return { metrics: false, traces: false };
  const isWanted = (signal: "METRICS" | "TRACES") => {
    const exporters = value(`${signal}_EXPORTER`);
    if (exporters !== "") return !exporters.split(",").some((name) => name.trim() === "none");
    return value("EXPORTER_OTLP_ENDPOINT") !== "" || value(`EXPORTER_OTLP_${signal}_ENDPOINT`) !== "";
  };
  return { metrics: isWanted("METRICS"), traces: isWanted("TRACES") };
}
