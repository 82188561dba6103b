import { readdir } from "node:fs";
import type { Metric } from "@chronik/broker";
import { counter, gauge } from "@chronik/broker/internal";
import { openFilesLimit } from "../adapters/file-limit.ts";

/** Counts the process's open file descriptors. `count` is undefined if the system does not report them. */
export class OpenFiles {
  count: number | undefined;

  /** Reads asynchronously, because listing thousands of descriptors is slow. */
  sample(done: () => void): void {
    // Only Linux has this directory.
    readdir("/proc/self/fd", (_, names) => {
      // One descriptor belongs to the directory listing itself.
      this.count = names && names.length - 1;
      done();
    });
  }
}

/** The standard process metrics of Prometheus client libraries, plus the Node.js memory metrics. */
export function processMetrics(files: OpenFiles): readonly Metric[] {
  // Cached, because the lookup is slow on some systems.
  let filesMax: number | null | undefined;
  const startS = Date.now() / 1000 - process.uptime();
  const memory = (name: string, help: string, read: (usage: NodeJS.MemoryUsage) => number) =>
    gauge(name, help, () => read(process.memoryUsage()));
  return [
    counter("process_cpu_seconds_total", "Total user and system CPU time in seconds", () => {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1e6;
    }),
    gauge("process_start_time_seconds", "Start time of the process in seconds since the Unix epoch", () => startS),
    gauge("process_open_fds", "Number of open file descriptors", () => files.count),
    gauge("process_max_fds", "Maximum number of open file descriptors", () => {
      if (filesMax === undefined) filesMax = openFilesLimit();
      return filesMax ?? undefined;
    }),
    memory("process_resident_memory_bytes", "Resident memory size in bytes", ({ rss }) => rss),
    memory("nodejs_heap_size_total_bytes", "Total size of the JavaScript heap in bytes", ({ heapTotal }) => heapTotal),
    memory("nodejs_heap_size_used_bytes", "Used size of the JavaScript heap in bytes", ({ heapUsed }) => heapUsed),
    memory(
      "nodejs_external_memory_bytes",
      "Memory used by buffers and native libraries outside the heap, in bytes",
      ({ external }) => external,
    ),
    {
      name: "nodejs_version_info",
      type: "gauge",
      help: "Always 1; the version label gives the Node.js version",
      labels: ["version"],
      samples: () => [{ labels: { version: process.version }, value: 1 }],
    },
  ];
}
