// The worker thread of `RegistryThread`.
import { parentPort } from "node:worker_threads";
import { serveRegistry } from "./serve-registry.ts";

if (parentPort !== null) serveRegistry(parentPort);
