import { MessageChannel } from "node:worker_threads";
import type { ThreadPort } from "../thread/console-thread.ts";
import { serveJobs } from "../thread/job-server.ts";

/** Runs the console's jobs on this thread instead of a worker, which exists only after a build. */
export function threadHere(): ThreadPort {
  const { port1, port2 } = new MessageChannel();
  serveJobs(port2);
  const terminate = async () => {
    port1.close();
    return 0;
  };
  return Object.assign(port1, { terminate }) as unknown as ThreadPort;
}
