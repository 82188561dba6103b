// Embeds Kafka: `host.mjs import|require`. Sends its parent the process state from before and after, and must then exit
// without being forced to.
import { createRequire } from "node:module";
import process from "node:process";
import { changed, sharedProperties, traces } from "./traces.mjs";

const load = {
  import: () => import("../../dist/index.js"),
  require: () => createRequire(import.meta.url)("../../dist/index.cjs"),
};

const properties = sharedProperties();
const before = await traces();
const { startCluster, startNode } = await load[process.argv[2]]();
for (const start of [startNode, startCluster]) {
  const kafka = await start({ topics: ["orders"] });
  await kafka.produce("orders", ["tea"]);
  await kafka.close();
}
const after = await traces();
process.send({ before, after, changed: changed(properties, sharedProperties()) }, () => process.disconnect());
