// Embeds Kafka: `host.ts import|require`. Sends its parent the process state from before and after, and must then exit
// without being forced to.

import process from "node:process";
import { importBuild, requireBuild } from "./build.ts";
import { changed, sharedProperties, traces } from "./traces.ts";

const properties = sharedProperties();
const before = await traces();
const { startCluster, startNode } = process.argv[2] === "require" ? requireBuild() : await importBuild();
for (const start of [startNode, startCluster]) {
  const kafka = await start({ topics: ["orders"] });
  await kafka.produce("orders", ["tea"]);
  await kafka.close();
}
const after = await traces();
process.send!({ before, after, changed: changed(properties, sharedProperties()) }, () => process.disconnect!());
