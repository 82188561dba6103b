import type { MetricSource } from "@chronik/broker";

/** Resolves when the source has refreshed its slow values or timed out. */
export function refreshSource(source: MetricSource): Promise<void> {
  return new Promise((resolve) => {
    if (source.ask === undefined) resolve();
    else source.ask(resolve);
  });
}
