export { oneWay, ring, split } from "./partitions.ts";
export { UNGUARDED } from "./process-guard.ts";
export { SimNetwork, type Way } from "./sim-network.ts";
