import { type HeldPort, type HeldPorts, keepPort } from "../adapters/held-port.ts";
import { HOST } from "./configs.ts";
import type { Testbed } from "./controls/testbed.ts";
import type { Member } from "./member.ts";
import type { KafkaNode } from "./types.ts";

export interface RestartableNodeOptions {
  readonly nodeId: number;
  readonly member: Member;
  readonly testbed: Testbed;
  /** The controller listener's port, in a multi-node cluster. */
  readonly raftPort?: HeldPort | undefined;
}

/** A node that can be stopped and restarted on the same ports. */
export class RestartableNode implements KafkaNode {
  readonly nodeId: number;
  port = 0;
  schemaRegistryUrl = "";
  readonly #options: RestartableNodeOptions;
  /** The ports reserved for the stopped node. Null while it is running. */
  #kept: HeldPorts | null;
  /** Serializes starts and stops. */
  #last: Promise<void> = Promise.resolve();

  constructor(options: RestartableNodeOptions) {
    this.nodeId = options.nodeId;
    this.#options = options;
    this.#kept = { raft: options.raftPort };
  }

  start(): Promise<void> {
    return this.#enqueue(async () => {
      const { member, testbed } = this.#options;
      if (testbed.signal.aborted || this.#kept === null) return;
      const ports = await member.start(this.#kept);
      this.schemaRegistryUrl = ports.schemaRegistryUrl ?? "";
      this.port = Object.values(ports.listeners)[0]!;
      this.#kept = null;
    });
  }

  stop(): Promise<void> {
    return this.#enqueue(async () => {
      if (this.#kept !== null) return;
      const { member, raftPort } = this.#options;
      const stopping = member.stop();
      // The error surfaces at the await below.
      stopping.catch(() => {});
      const client = await keepPort({ host: "localhost", port: this.port });
      const raft = raftPort && (await keepPort({ host: HOST, port: raftPort.port }));
      const registryPort = this.schemaRegistryUrl && Number(new URL(this.schemaRegistryUrl).port);
      const registry = registryPort ? await keepPort({ host: HOST, port: registryPort }) : undefined;
      this.#kept = { client, raft, registry };
      await stopping;
    });
  }

  /** Stops the node permanently and releases its ports. */
  close(): Promise<void> {
    // Bypass the queue, because a pending start may be waiting for nodes that have already stopped.
    const stopping = this.#options.member.stop();
    stopping.catch(() => {});
    return this.#enqueue(async () => {
      await stopping;
      await this.#options.member.stop();
      await this.#kept?.client?.release();
      await this.#kept?.raft?.release();
      await this.#kept?.registry?.release();
    });
  }

  pause(): void {
    this.#options.testbed.nodes.pause(this.nodeId);
  }

  resume(): void {
    this.#options.testbed.nodes.resume(this.nodeId);
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const turn = this.#last.then(work);
    this.#last = turn.catch(() => {});
    return turn;
  }
}
