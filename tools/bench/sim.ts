/**
 * Measures the simulation speed of a three-node cluster: `npm run bench -- sim`. Prints the median and best simulated
 * seconds per CPU second over several intervals. Not run by the tests.
 */
import { encodeRequest, produce } from "@chronik/kafka-protocol";
import { hostOf, KAFKA_PORT } from "../../packages/simulator/src/cluster/addresses.ts";
import { produceBody, TestClient } from "../../packages/simulator/src/cluster/testing/test-client.ts";
import { TestCluster } from "../../packages/simulator/src/cluster/testing/test-cluster.ts";
import { UNGUARDED } from "../../packages/simulator/src/network/index.ts";
import { spreadOf } from "./shared/statistics.ts";

const WARM_UP_S = 100;
const PIECES = 20;
const PIECE_S = 20;

function threeNodes(): { world: TestCluster; leader: number } {
  const world = new TestCluster({ seed: 1 });
  world.startAll();
  const client = new TestClient(world);
  client.createTopic("t");
  return { world, leader: client.leader("t", 0)! };
}

/** Produces to a node with acks=all over one connection until the simulation ends. */
function produceForever(world: TestCluster, { node, intervalMs }: { node: number; intervalMs: number }): void {
  const stream = world.network.sockets("producer", UNGUARDED).connect({ host: hostOf(node), port: KAFKA_PORT });
  stream.attach({ connected: () => {}, data: () => {}, ended: () => {}, failed: () => {}, closed: () => {} });
  let correlationId = 0;
  const send = () => {
    const head = { api: produce, version: 9, correlationId: ++correlationId, clientId: "bench" };
    stream.write(encodeRequest({ ...head, body: produceBody("t", ["a", "b"]) }), () => {});
    world.queue.after(intervalMs, send);
  };
  send();
}

function measure(name: string, { queue }: TestCluster): void {
  queue.runFor(WARM_UP_S * 1000);
  const eventsBefore = queue.executed;
  const rates = Array.from({ length: PIECES }, () => {
    const start = process.cpuUsage();
    queue.runFor(PIECE_S * 1000);
    const { user, system } = process.cpuUsage(start);
    return PIECE_S / ((user + system) / 1e6);
  });
  const events = (queue.executed - eventsBefore) / (PIECES * PIECE_S);
  const { median, max: best } = spreadOf(rates);
  console.log(`${name.padEnd(40)} ${median.toFixed(0)} (best ${best.toFixed(0)}), ${events.toFixed(0)} events/s`);
}

measure("idle", threeNodes().world);
for (const perS of [5, 50]) {
  const { world, leader } = threeNodes();
  produceForever(world, { node: leader, intervalMs: 1000 / perS });
  measure(`${perS} produce requests a second, acks=all`, world);
}
