import { setTimeout as sleep } from "node:timers/promises";
import { addTopics, Cluster, PLAINTEXT } from "@chronik/client";
import { RandomStreams } from "@chronik/simulator/internal";
import { EventLoop, installSandbox, VirtualProcess, watchingResources } from "@chronik/simulator/internal/sandbox";
import type { SeededRandom } from "@chronik/wal/testing";
import { ClientFaults, type Fault, NODES } from "./client-faults.ts";

export const TOPIC = "jobs";
export const PARTITIONS = [0, 1, 2].map((partition) => ({ topic: TOPIC, partition }));
const RUN_MS_MAX = 900_000;

export interface ClientRun {
  readonly faults: ClientFaults;
  readonly random: SeededRandom;
  /** Returns a new client, by default with the addresses of all nodes. */
  client(bootstrap?: readonly number[]): Cluster;
  /** Begins a fault, and resolves with the function that ends it. */
  inject(fault: Fault, node: number): Promise<() => Promise<void>>;
}

/** Runs `main` as a simulated process beside a cluster of three nodes that has {@link TOPIC}. */
export function runClient<Result>(seed: number, main: (run: ClientRun) => Promise<Result>): Promise<Result> {
  installSandbox();
  return watchingResources(async () => {
    const abort = (error: unknown) => loop.abort(error);
    const loop: EventLoop = new EventLoop(() => {}, { seed, onLimit: abort });
    const streams = new RandomStreams(seed);
    const faults = new ClientFaults(loop, seed);
    const { cluster } = faults;
    loop.queue.runUntil(() => cluster.readyNodes.length === NODES.length, 60_000);
    const process = new VirtualProcess({
      name: "client",
      loop,
      random: streams.stream("client"),
      connect: (address) => faults.connect(address),
      onOutput: (text) => abort(new Error(`the client printed: ${text}`)),
      onEscape: abort,
      onExit: (exit) => exit.kind === "threw" && abort(exit.error),
    });
    faults.serveHttp(process);
    /** Brokers must not run inside a callback of the process. */
    const outside = <Value>(action: () => Value) =>
      new Promise<Value>((resolve) =>
        loop.queue.after(0, () => {
          const value = action();
          process.post(() => resolve(value));
        }),
      );
    const client = (bootstrap = NODES) => {
      const servers = bootstrap.map((node) => cluster.bootstrap[node - 1]!);
      return new Cluster(servers, PLAINTEXT);
    };
    const inject = async (fault: Fault, node: number) => {
      const end = await outside(() => faults.begin(fault, node));
      return () => outside(end);
    };
    let result!: Result;
    process.post(async () => {
      try {
        const admin = client();
        await addTopics(admin, [{ name: TOPIC, partitions: PARTITIONS.length, configs: [] }]);
        admin.close();
        await sleep(100);
        result = await main({ faults, random: streams.stream("faults"), client, inject });
        loop.stop();
      } catch (error) {
        abort(error);
      }
    });
    loop.queue.after(RUN_MS_MAX, () => abort(new Error("the client is stalled")));
    try {
      await loop.run();
      return result;
    } finally {
      process.exit({ kind: "killed" });
    }
  });
}
