// A producer of the `transactions` scenario, in its own process so that it can be killed. Takes its options as the
// first argument and reports to its parent over IPC.
import { hideKafkaJsWarning } from "./kafkajs-warning.ts";
import { Copier, type CopierOptions } from "./transactions/copier.ts";

hideKafkaJsWarning();
let delivered = Promise.resolve();
const copier = new Copier(JSON.parse(process.argv[2]!) as CopierOptions, (message) => {
  delivered = new Promise((resolve) => process.send?.(message, () => resolve()));
});
process.on("message", () => copier.stop());
process.on("disconnect", () => process.exit(1));
await copier.run();
await delivered;
process.exit(0);
