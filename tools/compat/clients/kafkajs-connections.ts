import type { Consumer, ConsumerRunConfig } from "kafkajs";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";

const WAIT_MS_MAX = 40_000;

interface Client {
  connect(): Promise<void>;
  disconnect(): Promise<void>;
}

/** Connects a KafkaJS client, and makes its disposal disconnect it. */
export async function connected<Own extends Client>(client: Own): Promise<Own & AsyncDisposable> {
  await client.connect();
  return Object.assign(client, { [Symbol.asyncDispose]: () => client.disconnect() });
}

/** Reads a topic from its beginning, until the handlers that `start` returns call `done`. */
export async function consumeUntilDone(
  unconnected: Consumer,
  topic: string,
  what: string,
  start: (done: () => void) => ConsumerRunConfig,
): Promise<void> {
  await using consumer = await connected(unconnected);
  await consumer.subscribe({ topic, fromBeginning: true });
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  consumer.run(start(resolve)).catch(reject);
  await within({ what, timeoutMs: WAIT_MS_MAX }, promise);
}
