import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "../../../../packages/chaos-cli/src/free-ports.ts";
import { CertificateAuthority } from "../../../../packages/chaos-cli/src/security/certificates.ts";
import { startChronikNode } from "../chronik-node.ts";
import type { Endpoint } from "../exchange.ts";
import { cpuMsOf } from "../figures.ts";
import { kafkaVersion } from "../kafka-cluster.ts";
import { KafkaNode } from "../kafka-node.ts";
import { untilServing } from "../until-serving.ts";

const HOST = "127.0.0.1";
const READY_MS_MAX = 120_000;
const STOP_MS_MAX = 15_000;
/** Short retention, so that the disk does not fill up. */
const PRODUCED = { "segment.bytes": 64 * 1024 * 1024, "retention.bytes": 64 * 1024 * 1024 } as const;

/** One node with two listeners. */
export interface BenchServer {
  readonly name: string;
  readonly endpoints: Readonly<Record<"plain" | "tls", Endpoint>>;
  /** CPU time since the start, or NaN if unavailable. */
  cpuMs(): number;
  stop(): Promise<unknown>;
}

export interface Setup {
  readonly directory: string;
  /** One topic per producing connection and one per consuming connection. */
  readonly topics: { readonly produced: readonly string[]; readonly consumed: readonly string[] };
  readonly signal: AbortSignal;
}

export async function startChronik(setup: Setup): Promise<BenchServer> {
  const directory = join(setup.directory, "chronik");
  const { endpoints, properties } = await plan(directory);
  const node = await startChronikNode(directory, properties);
  return whenReady(
    { name: "Chronik", endpoints, cpuMs: () => cpuMsOf([node.pid]), stop: () => node.stop(STOP_MS_MAX) },
    setup,
  );
}

export async function startKafka(libs: string, setup: Setup): Promise<BenchServer> {
  const directory = join(setup.directory, "kafka");
  const { endpoints, properties } = await plan(directory);
  const node = await KafkaNode.start({ libs, directory, name: "kafka", properties, signal: setup.signal });
  const name = `Apache Kafka ${kafkaVersion(libs)}`;
  return whenReady({ name, endpoints, cpuMs: () => cpuMsOf([node.pid]), stop: () => node.stop() }, setup);
}

/** Builds the same configuration for both servers, with defaults wherever possible. */
async function plan(directory: string): Promise<{ endpoints: BenchServer["endpoints"]; properties: string }> {
  mkdirSync(directory, { recursive: true });
  const ca = await CertificateAuthority.create("Benchmark");
  const { certificate, key } = await ca.issue({ name: "server", hosts: [HOST] });
  const keyStore = join(directory, "server.pem");
  writeFileSync(keyStore, `${key}${certificate}\n`, { mode: 0o600 });
  const port = await findFreePorts(3);
  const lines = [
    "process.roles=broker,controller",
    "node.id=1",
    `log.dirs=${join(directory, "data")}`,
    `listeners=PLAINTEXT://${HOST}:${port},SSL://${HOST}:${port + 1},CONTROLLER://${HOST}:${port + 2}`,
    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SSL:SSL,CONTROLLER:PLAINTEXT",
    "controller.listener.names=CONTROLLER",
    `controller.quorum.voters=1@${HOST}:${port + 2}`,
    "ssl.keystore.type=PEM",
    `ssl.keystore.location=${keyStore}`,
    "log.retention.check.interval.ms=1000",
    "log.segment.delete.delay.ms=1000",
  ];
  const endpoints = {
    plain: { host: HOST, port, ca: undefined },
    tls: { host: HOST, port: port + 1, ca: ca.certificate },
  };
  return { endpoints, properties: `${lines.join("\n")}\n` };
}

function whenReady(server: BenchServer, { topics, signal, directory }: Setup): Promise<BenchServer> {
  const { host, port } = server.endpoints.plain;
  const configEntries = Object.entries(PRODUCED).map(([name, value]) => ({ name, value: String(value) }));
  const one = { numPartitions: 1, replicationFactor: 1 };
  const wanted = [
    ...topics.produced.map((topic) => ({ topic, ...one, configEntries })),
    ...topics.consumed.map((topic) => ({ topic, ...one })),
  ];
  return untilServing(server, {
    broker: `${host}:${port}`,
    topics: wanted,
    directory,
    timeoutMs: READY_MS_MAX,
    signal,
  });
}
