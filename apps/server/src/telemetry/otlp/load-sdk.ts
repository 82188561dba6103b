/** Loads the OpenTelemetry SDK on demand. Its bundle is next to the calling file. */
export function loadSdk(): Promise<typeof import("./sdk.ts")> {
  return import(new URL("./opentelemetry.cjs", import.meta.url).href);
}
