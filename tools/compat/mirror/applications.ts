/** The applications that move from one cluster to the other. */
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Consumer } from "kafkajs";
import { linesOf } from "../clients/checks.ts";
import { WORKER, workerProperties } from "../clients/connect.ts";
import type { Java } from "../clients/java.ts";
import { APPLICATION } from "./access.ts";
import { Program } from "./program.ts";
import { MECHANISM, type Site } from "./site.ts";

export const EVENTS = "events";
export const PARTITIONS = 3;
/** These groups write what they receive to a file. */
export const CONSUMERS = ["java-classic", "java-consumer", "librdkafka", "kafkajs", "connect-sink"];
/** The groups of the Streams applications, and their output topics. */
export const COUNTERS = ["counter-1", "counter-2"];

const JAVA_PROGRAM = join(import.meta.dirname, "Applications.java");
const PYTHON_PROGRAM = join(import.meta.dirname, "applications.py");

export interface Host {
  /** Has the connectors on its class path. */
  readonly java: Java;
  readonly python: string;
  /** The `host:port` of the REST API of Kafka Connect. */
  readonly workerAddress: string;
  /** Receives the consumers' files, which continue after the move. */
  readonly outputDirectory: string;
  /** Receives the failure of any program. */
  readonly onFailure: (error: Error) => void;
}

/** One run of all applications against a cluster. Kafka Streams starts with an empty state directory. */
export class Applications implements AsyncDisposable {
  /** By partition, the offset that KafkaJS reads next. */
  readonly kafkaJsPositions = new Map<number, number>();
  readonly #host: Host;
  readonly #site: Site;
  readonly #kafkaJs: Consumer;
  readonly #readers: Program[] = [];
  #producer: Program | undefined;

  constructor(host: Host, site: Site) {
    this.#host = host;
    this.#site = site;
    this.#kafkaJs = site.kafkaJs(APPLICATION).consumer({ groupId: "kafkajs", maxWaitTimeInMs: 500 });
  }

  /** @param streamsProtocol The `group.protocol` of the second Streams application. */
  async startReaders(streamsProtocol: "classic" | "streams"): Promise<void> {
    const { java, outputDirectory } = this.#host;
    const state = join(this.#site.directory, "state");
    const config = this.#site.configFile(APPLICATION);
    this.#readers.push(
      this.#spawn("java", java(JAVA_PROGRAM, config, outputDirectory, state, streamsProtocol)),
      this.#spawn("connect", java(WORKER, this.#writeWorkerConfig())),
      this.#spawn("librdkafka", this.#python("consume", outputFile(this.#host, "librdkafka"))),
    );
    await this.#startKafkaJs();
  }

  /** Creates the sink connector. @throws Error if the worker is not ready. */
  async addSink(): Promise<true> {
    const file = outputFile(this.#host, "connect-sink");
    const body = JSON.stringify({ "connector.class": "FileConnectors$Sink", topics: EVENTS, file });
    const request = { method: "PUT", headers: { "content-type": "application/json" }, body };
    const response = await fetch(`http://${this.#host.workerAddress}/connectors/sink/config`, request);
    if (!response.ok) throw new Error(`${response.status} ${await response.text()}`);
    return true;
  }

  startProducer(firstNumber: number): void {
    this.#producer = this.#spawn("producer", this.#python("produce", String(firstNumber)));
  }

  /** Returns the number after the last one that it has committed. */
  async stopProducer(): Promise<number> {
    return Number(await this.#producer!.stop());
  }

  async stopReaders(): Promise<void> {
    await Promise.all([this.#kafkaJs.disconnect(), ...this.#readers.map((reader) => reader.stop())]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#readers, this.#producer].map((program) => program?.[Symbol.asyncDispose]()));
    await this.#kafkaJs.disconnect();
  }

  #spawn(name: string, command: readonly string[]): Program {
    return new Program(command, join(this.#site.directory, `${name}.log`), this.#host.onFailure);
  }

  #python(...args: string[]): string[] {
    const settings = {
      "bootstrap.servers": this.#site.servers.join(","),
      "security.protocol": "SASL_SSL",
      "ssl.ca.location": this.#site.caFile,
      "sasl.mechanism": MECHANISM,
      "sasl.username": APPLICATION.name,
      "sasl.password": APPLICATION.password,
    };
    return [this.#host.python, "-B", PYTHON_PROGRAM, JSON.stringify(settings), ...args];
  }

  #writeWorkerConfig(): string {
    const connection = this.#site.settings(APPLICATION);
    return this.#site.writeFile("worker.properties", [
      workerProperties(this.#site.servers.join(","), this.#host.workerAddress),
      ...["", "consumer.", "admin."].flatMap((prefix) => connection.map((setting) => prefix + setting)),
      ...["config", "offset", "status"].map((topic) => `${topic}.storage.replication.factor=-1`),
      "offset.storage.partitions=2",
      "offset.flush.interval.ms=1000",
      "consumer.isolation.level=read_committed",
      // No worker is killed, so these return to their defaults.
      "session.timeout.ms=10000",
      "consumer.session.timeout.ms=45000",
    ]);
  }

  async #startKafkaJs(): Promise<void> {
    const consumer = this.#kafkaJs;
    const file = outputFile(this.#host, "kafkajs");
    consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || this.#host.onFailure(payload.error));
    consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload }) => {
      this.kafkaJsPositions.set(payload.partition, Number(payload.lastOffset) + 1);
    });
    await consumer.connect();
    await consumer.subscribe({ topic: EVENTS, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => appendFileSync(file, `${message.value}\n`) });
  }
}

function outputFile({ outputDirectory }: Host, consumer: string): string {
  return join(outputDirectory, `${consumer}.txt`);
}

/** Returns the values that one of {@link CONSUMERS} has received from both clusters. */
export function receivedBy(host: Host, consumer: string): string[] {
  const file = outputFile(host, consumer);
  return existsSync(file) ? linesOf(readFileSync(file, "utf8")) : [];
}
