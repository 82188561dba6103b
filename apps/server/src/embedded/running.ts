import { disposeAll } from "../node/dispose-all.ts";
import { clientSettingsOf } from "./client-settings.ts";
import { Controls } from "./controls/controls.ts";
import type { Testbed } from "./controls/testbed.ts";
import type { Forks } from "./forks.ts";
import type { ClientSettings, KafkaNode, RunningCluster, RunningKafka, RunningNode } from "./types.ts";

/** The resources that belong to a set of embedded nodes. */
export interface RunningParts<Kafka> {
  /** Owns everything that was started for the nodes. */
  readonly lifetime: AsyncDisposableStack;
  readonly forks: Forks<Kafka>;
  readonly testbed: Testbed;
  readonly controlUrl: string | null;
}

/** The handle that `startNode` and `startCluster` return. */
export class Running<Kafka> extends Controls implements RunningKafka {
  readonly nodes: readonly KafkaNode[];
  readonly brokers: string[];
  readonly #parts: RunningParts<Kafka>;
  #closing: Promise<void> | undefined;

  constructor(nodes: readonly KafkaNode[], parts: RunningParts<Kafka>) {
    super(parts.testbed);
    this.nodes = nodes;
    this.brokers = nodes.map(({ port }) => `127.0.0.1:${port}`);
    this.#parts = parts;
  }

  get bootstrapServers(): string {
    return this.brokers.join(",");
  }

  get clientSettings(): ClientSettings {
    return clientSettingsOf(this.brokers, this.#parts.testbed.security);
  }

  get controlUrl(): string | null {
    return this.#parts.controlUrl;
  }

  get schemaRegistryUrl(): string {
    return this.nodes[0]!.schemaRegistryUrl;
  }

  fork(): Promise<Kafka> {
    return this.#parts.forks.fork();
  }

  close(): Promise<void> {
    this.#parts.testbed.close();
    this.#closing ??= disposeAll(this.#parts.lifetime);
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

export class EmbeddedCluster extends Running<RunningCluster> implements RunningCluster {}

/** The handle of a single node. */
export class EmbeddedNode extends Running<RunningNode> implements RunningNode {
  get nodeId(): number {
    return this.nodes[0]!.nodeId;
  }

  get port(): number {
    return this.nodes[0]!.port;
  }
  stop(): Promise<void> {
    return this.nodes[0]!.stop();
  }

  start(): Promise<void> {
    return this.nodes[0]!.start();
  }

  pause(): void {
    this.nodes[0]!.pause();
  }

  resume(): void {
    this.nodes[0]!.resume();
  }
}
