/** What to do instead of a connection that the simulation cannot provide. */
import type { PeerAddress } from "@chronik/transport-tcp";

export const ADVICE = {
  brokers: "Pass the `brokers` that the process function receives to the Kafka client.",
  schemaRegistry: "Pass the `schemaRegistry` URL that the process function receives to the registry client.",
  store: "Databases are not simulated. Use the `store` that the process function receives.",
  other:
    "Only the `brokers` and the `schemaRegistry` that the process function receives are reachable. Pass them to your " +
    "clients, use `store` in place of a database, and replace other services with functions or mocks.",
  noSecurity: "The simulation has no TLS or SASL. Leave them out of the client's options in the simulation.",
  onlyKafka: "Use `brokers` only with a Kafka client, and `schemaRegistry` for the schema registry.",
  sharedClient: "Create every client inside the process function, so that each start has its own connections.",
};

/** The usual ports of brokers, the registry, and PostgreSQL, MySQL, Redis, MongoDB, SQL Server, Cassandra, memcached. */
const PORTS: readonly (readonly [advice: string, ports: readonly number[]])[] = [
  [ADVICE.brokers, [9092, 9093, 9094, 19092, 29092]],
  [ADVICE.schemaRegistry, [8081]],
  [ADVICE.store, [5432, 3306, 6379, 27017, 1433, 9042, 11211]],
];

/** @param address An address, or the path of an IPC socket. */
export function adviceFor(address: PeerAddress | string, { isTls = false } = {}): string {
  const port = typeof address === "string" ? 0 : address.port;
  const advice = PORTS.find(([, ports]) => ports.includes(port))?.[0] ?? ADVICE.other;
  const isSimulated = advice === ADVICE.brokers || advice === ADVICE.schemaRegistry;
  return isTls && isSimulated ? `${ADVICE.noSecurity} ${advice}` : advice;
}
