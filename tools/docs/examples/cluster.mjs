import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "./ports.ts";
import { runCommand } from "./steps.mjs";
import { Terminal } from "./terminal.mjs";

const INITIAL_VOTERS = [1, 2, 3];
/** An extra node that a page may start. */
const GUEST = 4;
const PORTS_OF_PAGE = [9092, 9192, 9292];
const DATA_DIR_OF_PAGE = "/var/lib/chronik";

/** Three local nodes that stand in for host1 to host3 of a documentation page. */
export class Cluster {
  /** Environment variables for commands. */
  environment;
  #project;
  #ports;
  #terminals = new Map();

  /** Allocates ports without starting any node. */
  static async prepare(project, environment) {
    return new Cluster(project, environment, await freePorts((INITIAL_VOTERS.length + 1) * PORTS_OF_PAGE.length));
  }

  constructor(project, environment, ports) {
    this.#project = project;
    this.#ports = ports;
    const client = join(project, "client.properties");
    writeFileSync(client, this.toOwn("bootstrap.servers=host1:9092,host2:9092"));
    this.environment = {
      ...environment,
      CHRONIK_COMMAND_CONFIG: client,
      KAFKA_CHRONIK_ADMIN_PORT: this.port(GUEST, 9292),
    };
  }

  /**
   * Starts the nodes that are not running.
   *
   * @param dataDirOf Returns a node's data directory.
   */
  async start(dataDirOf = (node) => `data${node}`) {
    const voters = INITIAL_VOTERS.map((node) => `${node}@host${node}:9192`).join(",");
    for (const node of INITIAL_VOTERS.filter((each) => !this.#terminals.has(each))) {
      this.#terminals.set(node, this.launch(node, `--cluster-id orders --voters ${voters} --data ${dataDirOf(node)}`));
    }
    await Promise.all([...this.#terminals.values()].map((node) => node.prints("…node is ready…", (output) => output)));
  }

  /** Runs a node on its own ports. The caller waits for it and stops it. */
  launch(node, flags) {
    const listeners = `listeners=PLAINTEXT://host${node}:9092,CONTROLLER://host${node}:9192`;
    const environment = { ...this.environment, KAFKA_CHRONIK_ADMIN_PORT: this.port(node, 9292) };
    const command = this.toOwn(`chronik start --node-id ${node} ${flags} --override ${listeners}`);
    return new Terminal(command, this.#project, environment);
  }

  async kill(nodes = INITIAL_VOTERS) {
    await Promise.all(nodes.map((node) => this.#terminals.get(node).interrupt("SIGKILL")));
    for (const node of nodes) this.#terminals.delete(node);
  }

  run(command) {
    return runCommand(command, this.#project, this.environment);
  }

  /** Returns a node's log output. */
  log(node) {
    return this.#terminals.get(node).output;
  }

  /** Maps a page's addresses, such as `host2:9092`, to local ports. `localhost` means the first node. */
  toOwn(code) {
    return code
      .replaceAll(/\b(?:host(\d)|localhost):(\d{4})\b/g, (_, node, port) => `localhost:${this.port(node ?? 1, port)}`)
      .replaceAll(DATA_DIR_OF_PAGE, join(this.#project, `data${GUEST}`));
  }

  port(node, portOfPage) {
    const kind = PORTS_OF_PAGE.indexOf(Number(portOfPage));
    return this.#ports[kind * GUEST + Number(node) - 1];
  }

  async stop() {
    await Promise.all([...this.#terminals.values()].map((terminal) => terminal.interrupt()));
  }
}
