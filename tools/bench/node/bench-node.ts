import { BrokerNode } from "@chronik/broker";
import { loadConfig } from "../../../apps/server/src/config/load.ts";
import { ChronikNode } from "../../../apps/server/src/node/chronik-node.ts";
import { BenchClient } from "./bench-client.ts";

const ignore = () => {};
const LOGGER = { debug: ignore, info: ignore, warn: console.error, error: console.error };

/** A single-node cluster in this process. */
export class BenchNode {
  readonly #node: ChronikNode;
  readonly #broker: BrokerNode;

  private constructor(node: ChronikNode, broker: BrokerNode) {
    this.#node = node;
    this.#broker = broker;
  }

  static async start(directory: string): Promise<BenchNode> {
    const overrides = [
      "listeners=PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:0",
      "chronik.admin.port=0",
      `log.dirs=${directory}/data`,
    ];
    const { config } = loadConfig({ file: undefined, environment: {}, overrides, flags: [], workingDir: directory });
    let broker: BrokerNode | undefined;
    const node = new ChronikNode({
      config,
      logger: LOGGER,
      createBroker: (init) => {
        broker = new BrokerNode(init);
        return broker;
      },
      onFatal: (error) => {
        throw error;
      },
    });
    await node.start();
    return new BenchNode(node, broker!);
  }

  connect(): BenchClient {
    return new BenchClient(this.#broker);
  }

  stop(): Promise<void> {
    return this.#node.stop();
  }
}
