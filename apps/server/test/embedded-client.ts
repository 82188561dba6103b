import { Cluster, PLAINTEXT, plain, withRetries } from "@chronik/client";
import type { AnyApi, RequestInputOf, ResponseOf } from "@chronik/kafka-protocol";
import { onTestFinished } from "vitest";
import type { RunningKafka } from "../src/embedded/types.ts";

/** Returns a client of embedded nodes without TLS. It is closed when the test ends. */
export function clientOf({ brokers, clientSettings }: RunningKafka): Cluster {
  const { sasl } = clientSettings.kafkajs;
  const servers = brokers.map((each) => ({ host: "127.0.0.1", port: Number(each.split(":")[1]) }));
  const cluster = new Cluster(servers, { ...PLAINTEXT, sasl: sasl ? plain(sasl) : null });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Returns the controller's response, whatever its error code. */
export function askController<Api extends AnyApi>(
  kafka: RunningKafka,
  api: Api,
  body: RequestInputOf<Api>,
): Promise<ResponseOf<Api>> {
  const cluster = clientOf(kafka);
  return withRetries(async () => cluster.request(await cluster.controller(), api, body));
}
