/** What to do instead of a connection that the simulation cannot provide. */
import type { PeerAddress } from "@chronik/transport-tcp";

export const ADVICE = {
  brokers: 'If that is a broker, add it to the `aliases` option of simulate(), as in { "kafka:29092": "kafka" }.',
  schemaRegistry: 'If that is the schema registry, add it to `aliases`, as in { "registry:8081": "schemaRegistry" }.',
  postgres:
    'Set the `postgres` option of simulate(), and add the address to `aliases`, as in { "db:5432": "postgres" }.',
  store:
    "Only PostgreSQL is simulated, and not Redis or other databases. Turn off the feature that needs it, or use the " +
    "`store` that a process function receives.",
  telemetry: 'If that is an OpenTelemetry collector, add OTEL_SDK_DISABLED: "true" to the `env` of the process.',
  other:
    "Only the simulated servers, the other processes and the origins in the `http` option of simulate() are reachable. " +
    "Add the address to `aliases`, add a handler to `http`, or use a mock. Handlers serve the global " +
    "fetch, node:http and node:https, but not clients that open their own TLS sockets, such as undici.",
  noSecurity: "The simulation has no TLS or SASL. Leave them out of the client's options in the simulation.",
  onlyHttp: "A simulated process can serve only HTTP/1.1, and not gRPC or plain TCP. Use an HTTP or Kafka transport.",
  onlyKafka: "Use `brokers` only with a Kafka client, and `schemaRegistry` for the schema registry.",
  onlyPostgres: "Use `postgresUrl` only with a PostgreSQL client, and without TLS.",
  sharedClient: "Create every client inside the process function, so that each start has its own connections.",
};

/**
 * The usual ports of brokers, the registry, PostgreSQL, other databases (MySQL, Redis, MongoDB, SQL Server, Cassandra,
 * memcached) and OTLP collectors.
 */
const PORTS: readonly (readonly [advice: string, ports: readonly number[]])[] = [
  [ADVICE.brokers, [9092, 9093, 9094, 19092, 29092]],
  [ADVICE.schemaRegistry, [8081]],
  [ADVICE.postgres, [5432]],
  [ADVICE.store, [3306, 6379, 27017, 1433, 9042, 11211]],
  [ADVICE.telemetry, [4317, 4318]],
];

/** @param address An address, or the path of an IPC socket. */
export function adviceFor(address: PeerAddress | string, { isTls = false } = {}): string {
  const isProxy = (name: string): boolean =>
    /^(https?|all)_proxy$/i.test(name) &&
    typeof address !== "string" &&
    `${process.env[name]}`.includes(`${address.host}:${address.port}`);
  const variable = Object.keys(process.env).find(isProxy);
  if (variable !== undefined) return `That is the proxy in ${variable}. Unset the variable for the test.`;
  const port = typeof address === "string" ? 0 : address.port;
  const advice = PORTS.find(([, ports]) => ports.includes(port))?.[0] ?? ADVICE.other;
  const isSimulated = [ADVICE.brokers, ADVICE.schemaRegistry, ADVICE.postgres].includes(advice);
  return isTls && isSimulated ? `${ADVICE.noSecurity} ${advice}` : advice;
}
