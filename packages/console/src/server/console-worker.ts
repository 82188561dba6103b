// The worker thread of `ConsoleThread`.
import { parentPort } from "node:worker_threads";
import { serveJobs } from "./thread/job-server.ts";

if (parentPort !== null) serveJobs(parentPort);
