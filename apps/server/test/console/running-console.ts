import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrokerNode } from "@chronik/broker";
import { type ClientSettings, Cluster, PLAINTEXT } from "@chronik/client";
import type { ConsoleOptions } from "@chronik/console/server/testing";
import { silentLogger } from "../../src/embedded/silent-logger.ts";
import { ChronikNode } from "../../src/node/chronik-node.ts";
import { Browser } from "./browser.ts";
import { configOf, serveConsole } from "./serve-console.ts";

export interface TestConsoleOptions {
  /** In addition to the settings of every test node. */
  readonly configs?: Readonly<Record<string, string>>;
  /** The certificate of the first client listener, if it uses TLS. */
  readonly certificate?: string;
  readonly timeline?: ConsoleOptions["timeline"];
}

/** An in-process node with a console on a separate admin port. */
export class TestConsole {
  readonly url: string;
  /** The port of the first client listener. */
  readonly port: number;
  readonly dataDir: string;
  /** The broker's counters. */
  readonly stats: BrokerNode["stats"];
  readonly registry: ChronikNode["schemaRegistry"];
  readonly #broker: BrokerNode;
  readonly #stops: readonly (() => void | Promise<void>)[];
  readonly #clusters: Cluster[] = [];

  private constructor(
    { url, port, dataDir, registry }: Pick<TestConsole, "url" | "port" | "dataDir" | "registry">,
    broker: BrokerNode,
    stops: readonly (() => void | Promise<void>)[],
  ) {
    this.url = url;
    this.port = port;
    this.dataDir = dataDir;
    this.stats = broker.stats;
    this.#broker = broker;
    this.registry = registry;
    this.#stops = stops;
  }

  static async start({ configs = {}, certificate, timeline }: TestConsoleOptions = {}): Promise<TestConsole> {
    const directory = mkdtempSync(join(tmpdir(), "console-"));
    const settings = {
      "log.dirs": directory,
      listeners: "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
      "offsets.topic.num.partitions": "2",
      "transaction.state.log.num.partitions": "2",
      "group.initial.rebalance.delay.ms": "0",
      ...configs,
    };
    const config = configOf(settings);
    const node = new ChronikNode({
      config,
      logger: silentLogger,
      onFatal(error) {
        throw error;
      },
    });
    const ports = (await node.start())!;
    const { broker, schemaRegistry: registry } = node;
    const served = await serveConsole({
      config,
      ports: ports.listeners,
      broker: () => broker,
      guards: node.listenerGuards,
      registry: () => registry,
      certificate,
      timeline,
    });
    const port = Object.values(ports.listeners)[0]!;
    return new TestConsole({ url: served.url, port, dataDir: directory, registry }, broker!, [
      () => served.close(),
      () => node.stop(),
      () => rmSync(directory, { recursive: true }),
    ]);
  }

  /** Writes all records to their segments, and releases their copies in the journal. */
  checkpoint(): Promise<void> {
    return new Promise((resolve, reject) => this.#broker.checkpoint((error) => (error ? reject(error) : resolve())));
  }

  browser(): Browser {
    return new Browser(this.url);
  }

  /** A client of the node. */
  client(settings: Partial<ClientSettings> = {}): Cluster {
    const cluster = new Cluster([{ host: "127.0.0.1", port: this.port }], { ...PLAINTEXT, ...settings });
    this.#clusters.push(cluster);
    return cluster;
  }

  async close(): Promise<void> {
    for (const cluster of this.#clusters) cluster.close();
    for (const stop of this.#stops) await stop();
  }
}
