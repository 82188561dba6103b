// The worker thread of `RegistryThread`, and its own workers, which parse schemas.
import { parentPort, Worker, workerData } from "node:worker_threads";
import { PARSER_HEAP_MB, ParserThreads, serveParser } from "./parser-threads.ts";
import { serveRegistry } from "./serve-registry.ts";

const PARSER = "parser";

function startParser(): Worker {
  const resourceLimits = { maxOldGenerationSizeMb: PARSER_HEAP_MB };
  return new Worker(new URL(import.meta.url), { workerData: PARSER, resourceLimits });
}

if (parentPort !== null && workerData === PARSER) serveParser(parentPort);
else if (parentPort !== null) {
  // Separate threads, so that a lookup with `format` never waits for a compatibility check.
  const reads = new ParserThreads(startParser);
  const others = new ParserThreads(startParser);
  serveRegistry(parentPort, (task, { isRead, resource }) => (isRead ? reads : others).run(task, resource));
}
