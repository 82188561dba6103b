import { ADVICE } from "../sandbox/socket-advice.ts";

const FOR_COMMAND: readonly (readonly [advice: string, replacement: string])[] = [
  [ADVICE.brokers, "If that is a broker, add its address, as in --alias kafka:29092=kafka."],
  [
    ADVICE.schemaRegistry,
    "If that is the schema registry, add its address, as in --alias registry:8081=schemaRegistry.",
  ],
  [
    ADVICE.postgres,
    "Pass --postgres. Unless the address is localhost:5432, also add it, as in --alias db:5432=postgres.",
  ],
  [ADVICE.store, "Only PostgreSQL is simulated, and not Redis or other databases. Turn off the feature that needs it."],
  [ADVICE.telemetry, "If that is an OpenTelemetry collector, pass --env OTEL_SDK_DISABLED=true."],
  [
    ADVICE.other,
    "Only the simulated servers and the other processes are reachable. If it is one of them, add its address with " +
      "--alias. For an external HTTP service, add a handler to the `http` option in the test file below.",
  ],
];

/** Replaces the advice that names options of `simulate()` by advice that names the command's flags. */
export function withCommandAdvice(report: string): string {
  return FOR_COMMAND.reduce((text, [advice, replacement]) => text.replaceAll(advice, replacement), report);
}
