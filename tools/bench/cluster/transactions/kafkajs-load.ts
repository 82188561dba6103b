import { Kafka, logLevel, type Producer } from "kafkajs";
import { median } from "../../shared/statistics.ts";
import type { Target } from "../bench-cluster.ts";
import type { Load, Turn } from "./load.ts";

const TOPIC = "load";
/** By default KafkaJS backs off for 300 ms if the previous transaction is still completing. */
const RETRY = { initialRetryTime: 5, maxRetryTime: 50, retries: 100 };

/** Commits transactions on each cluster in turn with KafkaJS. */
export async function kafkajsLoad(targets: readonly Target[], load: Load, signal: AbortSignal): Promise<Turn[]> {
  const turns: Turn[] = [];
  for (const count of load.producers) {
    const open = new Map<Target, Producer[]>();
    for (const target of targets) open.set(target, await connect(target, count));
    const order = [...targets];
    for (let round = 0; round <= load.rounds; round++) {
      for (const target of order) {
        signal.throwIfAborted();
        const seconds = round === 0 ? load.warmUpSeconds : load.seconds;
        const turn = await takeTurn(target, open.get(target)!, { ...load, seconds });
        if (round > 0) turns.push(turn);
      }
      order.reverse();
    }
    await Promise.all([...open.values()].flat().map((producer) => producer.disconnect()));
  }
  return turns;
}

async function connect({ bootstrapServers }: Target, count: number): Promise<Producer[]> {
  // Disable logging of retries. Permanent failures are thrown.
  const kafka = new Kafka({ brokers: [...bootstrapServers], retry: RETRY, logLevel: logLevel.NOTHING });
  const admin = kafka.admin();
  await admin.connect();
  await admin.createTopics({ topics: [{ topic: TOPIC }], waitForLeaders: true });
  await admin.disconnect();
  const producers = Array.from({ length: count }, (_, index) =>
    kafka.producer({ transactionalId: `load-${count}-${index}`, idempotent: true, maxInFlightRequests: 1 }),
  );
  await Promise.all(producers.map((producer) => producer.connect()));
  return producers;
}

async function takeTurn(target: Target, producers: readonly Producer[], load: Load): Promise<Turn> {
  const value = "x".repeat(load.recordBytes);
  const messages = Array.from({ length: load.records }, () => ({ value }));
  const startMs = performance.now();
  const cpuMs = target.cpuMs();
  const times: number[] = [];
  const elapsedMs = () => performance.now() - startMs;
  const commit = async (producer: Producer) => {
    while (elapsedMs() < load.seconds * 1000) {
      const begunMs = elapsedMs();
      const transaction = await producer.transaction();
      await transaction.send({ topic: TOPIC, messages });
      await transaction.commit();
      times.push(elapsedMs() - begunMs);
    }
  };
  await Promise.all(producers.map(commit));
  return {
    target: target.name,
    producers: producers.length,
    transactionsPerSecond: times.length / (elapsedMs() / 1000),
    medianMs: median(times),
    cpuMs: (target.cpuMs() - cpuMs) / times.length,
  };
}
