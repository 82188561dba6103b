export { hostOf } from "./addresses.ts";
export { SimCluster } from "./sim-cluster.ts";
