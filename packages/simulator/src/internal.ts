/** The simulated cluster, machines and network, for `@chronik/verification`. This entry point is not published. */

export { hostOf, KAFKA_PORT, LISTENER } from "./cluster/addresses.ts";
export { openDataDir } from "./cluster/data-dir.ts";
export { type ClusterKnobs, defaultOptions, SMALL_STORAGE } from "./cluster/knobs.ts";
export { reportedEvent } from "./cluster/reported-event.ts";
export { RUN_LENGTH_CODEC } from "./cluster/run-length-codec.ts";
export { type ClusterHooks, SimCluster } from "./cluster/sim-cluster.ts";
export { WALL_START_MS } from "./machine/sim-clock.ts";
export { SimMachine } from "./machine/sim-machine.ts";
export type { Death } from "./machine/sim-process.ts";
export { oneWay, ring, split } from "./network/partitions.ts";
export { UNGUARDED } from "./network/process-guard.ts";
export { SimNetwork, type Way } from "./network/sim-network.ts";
export { TestProcess } from "./network/testing/test-process.ts";
export { EventQueue } from "./world/event-queue.ts";
export { RandomStreams } from "./world/random-streams.ts";
export { Trace } from "./world/trace.ts";
