/* Measures the schema registry's load time and its lookups by id: `npm run bench -- schemas --karapace <directory>`. */

import { Agent, request } from "node:http";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { NodeProcess } from "../../../packages/chaos-cli/src/node-process.ts";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { OUTPUT_FLAGS, positiveInteger } from "../shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatInteger, formatSpread } from "../shared/output.ts";
import { spreadOf } from "../shared/statistics.ts";
import { startChronikNode } from "./chronik-node.ts";
import { inTempDir } from "./in-temp-dir.ts";

const HELP = `npm run bench -- schemas [options]

Register Avro schemas on one node, and measure the time from a restart to the registry's first response. Then compare
lookups by id with Karapace, which reads the same topic.

  --karapace <dir>  Python virtual environment with Karapace installed. Without it, Karapace is skipped
  --schemas <n>     Number of schemas (default 10000)
  --seconds <n>     Duration of each turn of lookups (default 3)
  --rounds <n>      Restarts, and measured turns of each registry after one for warm-up (default 3)
  --keep            Keep data and logs (always kept after an error)
  --json            Print one JSON document instead of text`;

const HOST = "127.0.0.1";
const CONNECTIONS = 16;
const TIMEOUT_MS = 120_000;
const STOP_MS = 10_000;

const { values } = parseArgs({
  options: {
    karapace: { type: "string" },
    schemas: { type: "string", default: "10000" },
    seconds: { type: "string", default: "3" },
    rounds: { type: "string", default: "3" },
    keep: { type: "boolean", default: false },
    ...OUTPUT_FLAGS,
  },
});
const schemaCount = positiveInteger("schemas", values.schemas);
const seconds = positiveInteger("seconds", values.seconds);
const rounds = positiveInteger("rounds", values.rounds);
const agent = new Agent({ keepAlive: true });

async function run(directory: string, signal: AbortSignal): Promise<void> {
  const brokerPort = await findFreePorts(4);
  const [peerPort, chronikPort, karapacePort] = [brokerPort + 1, brokerPort + 2, brokerPort + 3];
  const properties = [
    `log.dirs=${join(directory, "data")}`,
    `listeners=PLAINTEXT://${HOST}:${brokerPort},CONTROLLER://${HOST}:${peerPort}`,
    "controller.listener.names=CONTROLLER",
    `chronik.schema.registry.listener=${HOST}:${chronikPort}`,
  ].join("\n");
  let node = await startChronikNode(directory, properties);
  let karapace: NodeProcess | undefined;
  try {
    const ids = await registerSchemas(chronikPort, signal);
    const untilLoaded = (name: string, port: number) =>
      waitFor({ what: `${name} to load the schemas`, timeoutMs: TIMEOUT_MS, signal }, () =>
        call(port, `/schemas/ids/${ids.at(-1)}`),
      );
    const loadMs: number[] = [];
    for (let round = 0; round < rounds; round++) {
      await node.stop(STOP_MS);
      const startMs = performance.now();
      node = await startChronikNode(directory, properties);
      await untilLoaded("Chronik", chronikPort);
      loadMs.push(performance.now() - startMs);
    }
    const registries = [{ port: chronikPort, rates: [] as number[] }];
    if (values.karapace !== undefined) {
      karapace = startKarapace(values.karapace, { directory, brokerPort, port: karapacePort });
      // Karapace never reports readiness, so `ready` only detects an early exit.
      await Promise.race([karapace.ready(), untilLoaded("Karapace", karapacePort)]);
      registries.push({ port: karapacePort, rates: [] });
    }
    for (let round = 0; round <= rounds; round++) {
      for (const { port, rates } of registries) {
        const rate = await measureLookups(port, ids, signal);
        if (round > 0) rates.push(rate);
      }
    }
    report(loadMs, registries[0]!.rates, registries[1]?.rates);
  } finally {
    agent.destroy();
    await karapace?.kill();
    await node.stop(STOP_MS);
  }
}

/** Registers distinct schemas of about 500 bytes, each under its own subject. Returns their ids in ascending order. */
async function registerSchemas(port: number, signal: AbortSignal): Promise<number[]> {
  const fields = Array.from({ length: 8 }, (_, n) => ({ name: `field${n}`, type: ["null", "string"], default: null }));
  const ids: number[] = [];
  await waitFor({ what: "the registry", timeoutMs: TIMEOUT_MS, signal }, () => call(port, "/subjects"));
  for (let n = 0; n < schemaCount; n++) {
    signal.throwIfAborted();
    const schema = JSON.stringify({ type: "record", name: `Event${n}`, namespace: "bench", fields });
    const response = await call(port, `/subjects/topic-${n}-value/versions`, JSON.stringify({ schema }));
    ids.push((JSON.parse(response) as { id: number }).id);
  }
  return ids;
}

function startKarapace(environment: string, at: { directory: string; brokerPort: number; port: number }): NodeProcess {
  const settings = {
    KARAPACE_REGISTRY: true,
    BOOTSTRAP_URI: `${HOST}:${at.brokerPort}`,
    HOST,
    PORT: at.port,
    LOG_LEVEL: "WARNING",
  };
  const variables = Object.entries(settings).map(([name, value]) => `KARAPACE_${name}=${value}`);
  return new NodeProcess({
    nodeId: 2,
    command: ["env", ...variables, resolve(environment, "bin", "python"), "-m", "karapace"],
    logFile: join(at.directory, "karapace.log"),
  });
}

/** Returns the lookups per second of one turn, with one request in flight per connection. */
async function measureLookups(port: number, ids: readonly number[], signal: AbortSignal): Promise<number> {
  const startMs = performance.now();
  let count = 0;
  const lookUp = async () => {
    while (performance.now() - startMs < seconds * 1000) {
      signal.throwIfAborted();
      await call(port, `/schemas/ids/${ids[count++ % ids.length]}`);
    }
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, lookUp));
  return count / ((performance.now() - startMs) / 1000);
}

/** Sends a GET request, or a POST request if there is a body. Rejects unless the status is 200. */
function call(port: number, path: string, body?: string): Promise<string> {
  const post = body === undefined ? {} : { method: "POST", headers: { "content-type": "application/json" } };
  return new Promise((resolve, reject) => {
    const sent = request({ host: HOST, port, path, agent, timeout: TIMEOUT_MS, ...post }, (response) => {
      let text = "";
      response.setEncoding("utf8").on("error", reject);
      response.on("data", (chunk: string) => {
        text += chunk;
      });
      response.on("end", () => {
        if (response.statusCode === 200) resolve(text);
        else reject(new Error(`${path} on port ${port} returned ${response.statusCode}: ${text}`));
      });
    });
    sent.on("timeout", () => sent.destroy(new Error(`${path} on port ${port} timed out`)));
    sent.on("error", reject).end(body);
  });
}

function report(loadTimesMs: number[], chronikRates: number[], karapaceRates: number[] | undefined): void {
  const [loadMs, chronik] = [spreadOf(loadTimesMs), spreadOf(chronikRates)];
  const karapace = karapaceRates === undefined ? null : spreadOf(karapaceRates);
  const ratio = karapace === null ? null : chronik.median / karapace.median;
  if (values.json) {
    const results = { schemaCount, loadMs, lookupsPerS: { chronik, karapace }, ratio };
    return console.log(JSON.stringify({ environment: ENVIRONMENT, results }));
  }
  console.log(`${ENVIRONMENT_TEXT}. ${formatInteger(schemaCount)} schemas; median (minimum–maximum).`);
  console.log(`Load time, ms:           ${formatSpread(loadMs)}; target: under 2,000`);
  console.log(`Lookups/s, Chronik:      ${formatSpread(chronik)}`);
  console.log(`Lookups/s, Karapace:     ${karapace === null ? "skipped without --karapace" : formatSpread(karapace)}`);
  if (ratio !== null) console.log(`Chronik ÷ Karapace:      ${ratio.toFixed(2)}; target: at least 2`);
}

if (values.help) console.log(HELP);
else await inTempDir({ keep: values.keep }, run);
