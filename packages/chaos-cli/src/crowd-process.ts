// The connections of the `crowd` scenario, in their own process so that they do not delay the measuring clients. Takes
// its options as the first argument.
import { Crowd, type CrowdOptions } from "./crowd/crowd.ts";

const crowd = new Crowd();
process.on("message", () => process.send?.(crowd.count()));
process.on("disconnect", () => process.exit());
await crowd.connect(JSON.parse(process.argv[2]!) as CrowdOptions);
process.send?.(crowd.count());
