/*
 * Measures the ratio of TLS to plaintext throughput for Chronik and Apache Kafka:
 *
 * `npm run bench -- tls --kafka-libs <directory>`
 *
 * Both servers run throughout and receive the load in turn, so background noise affects all measurements.
 */

import { cpus, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { OUTPUT_FLAGS } from "../shared/flags.ts";
import { inTempDir } from "./in-temp-dir.ts";
import { load, store, type Work } from "./tls/load.ts";
import { type BenchServer, type Setup, startChronik, startKafka } from "./tls/servers.ts";
import { formatTable, summarize, type Turn } from "./tls/summary.ts";

const HELP = `npm run bench -- tls [options]

Compare TLS and plaintext throughput for 100 kB records, produced with acks=all and read from the page cache.

  --kafka-libs <dir>     Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md).
                         Without them, only Chronik is measured
  --connections <n>      Concurrent connections, each with its own topic (default 4)
  --seconds <n>          Duration of each load; a round has four per server (default 3)
  --rounds <n>           Measured rounds (default 9)
  --warm-up <n>          Seconds per load in the warm-up round; Java encrypts slowly before JIT compilation
                         (default 10)
  --keep                 Keep data and logs (always kept after an error)
  --json                 Print one JSON document instead of the table`;

const { values } = parseArgs({
  options: {
    "kafka-libs": { type: "string" },
    connections: { type: "string", default: "4" },
    seconds: { type: "string", default: "3" },
    rounds: { type: "string", default: "9" },
    "warm-up": { type: "string", default: "10" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const names = (what: string) => Array.from({ length: Number(values.connections) }, (_, index) => `${what}-${index}`);
  const setup: Setup = {
    directory,
    topics: { produced: names("produced"), consumed: names("consumed") },
    signal,
  };
  const servers: BenchServer[] = [];
  try {
    servers.push(await startChronik(setup));
    const libs = values["kafka-libs"];
    if (libs !== undefined) servers.push(await startKafka(libs, setup));
    else console.error("measuring only Chronik: --kafka-libs was not given");
    const turns = await measure(servers, setup);
    const summary = summarize(turns);
    if (values.json) console.log(JSON.stringify({ cpus: cpus().length, load: loadavg(), summary, turns }));
    else console.log(formatTable(summary));
  } finally {
    await Promise.all(servers.map((server) => server.stop()));
  }
}

/** Reverses the order of the servers in each round. */
async function measure(servers: readonly BenchServer[], setup: Setup): Promise<Turn[]> {
  for (const server of servers) await store(server.endpoints.plain, setup.topics.consumed);
  const turns: Turn[] = [];
  for (let round = 0; round <= Number(values.rounds); round++) {
    const order = round % 2 === 1 ? servers : servers.toReversed();
    for (const work of ["produce", "consume"] as const) {
      for (const server of order) {
        setup.signal.throwIfAborted();
        const seconds = Number(round === 0 ? values["warm-up"] : values.seconds);
        const turn = await takeTurn(server, work, setup, { seconds, isPlainFirst: round % 2 === 0 });
        if (round > 0) turns.push(turn);
      }
    }
  }
  return turns;
}

async function takeTurn(
  server: BenchServer,
  work: Work,
  { topics }: Setup,
  { seconds, isPlainFirst }: { seconds: number; isPlainFirst: boolean },
): Promise<Turn> {
  const once = async (listener: "plain" | "tls") => {
    const cpuMs = server.cpuMs();
    const startMs = performance.now();
    const speed = await load(
      server.endpoints[listener],
      work,
      work === "produce" ? topics.produced : topics.consumed,
      seconds,
    );
    const megabytes = (speed * (performance.now() - startMs)) / 1e9;
    return { speed, cpuMs: (server.cpuMs() - cpuMs) / megabytes };
  };
  const first = await once(isPlainFirst ? "plain" : "tls");
  const second = await once(isPlainFirst ? "tls" : "plain");
  const [plain, tls] = isPlainFirst ? [first, second] : [second, first];
  return {
    server: server.name,
    work,
    plain: plain.speed,
    tls: tls.speed,
    plainCpuMs: plain.cpuMs,
    tlsCpuMs: tls.cpuMs,
  };
}

if (values.help) console.log(HELP);
else await inTempDir({ keep: values.keep }, run);
