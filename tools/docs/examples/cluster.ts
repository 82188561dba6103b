import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "./ports.ts";
import { runCommand } from "./steps.ts";
import { Terminal } from "./terminal.ts";

export const INITIAL_VOTERS = [1, 2, 3];
export const DATA_DIR_OF_PAGE = "/var/lib/chronik";
/** Includes the nodes that can be added. */
const NODES_MAX = 5;
/** An extra node that a page may start. */
const GUEST = 4;
const PORTS_OF_PAGE = [9092, 9093, 9192, 9292];

/** Local nodes that stand in for host1 to host5 of a documentation page. */
export class Cluster {
  /** The working directory of the nodes and the commands. */
  readonly project: string;
  /** Environment variables for commands. */
  readonly environment: NodeJS.ProcessEnv;
  readonly #ports: readonly string[];
  readonly #terminals = new Map<number, Terminal>();

  /** Allocates ports without starting any node, for a page that configures its own clients. */
  static async allocate(project: string, environment: NodeJS.ProcessEnv): Promise<Cluster> {
    return new Cluster(project, environment, await freePorts(NODES_MAX * PORTS_OF_PAGE.length));
  }

  /** Like {@link allocate}, and makes commands connect to the cluster without authentication. */
  static async prepare(project: string, environment: NodeJS.ProcessEnv): Promise<Cluster> {
    const cluster = await Cluster.allocate(project, environment);
    const client = join(project, "client.properties");
    writeFileSync(client, cluster.toOwn("bootstrap.servers=host1:9092,host2:9092"));
    cluster.environment.CHRONIK_COMMAND_CONFIG = client;
    cluster.environment.KAFKA_CHRONIK_ADMIN_PORT = cluster.port(GUEST, 9292);
    return cluster;
  }

  private constructor(project: string, environment: NodeJS.ProcessEnv, ports: readonly string[]) {
    this.project = project;
    this.environment = { ...environment };
    this.#ports = ports;
  }

  /** Starts the initial voters that are not running, with plaintext listeners. */
  async start(dataDirOf = (node: number) => `data${node}`): Promise<void> {
    const voters = INITIAL_VOTERS.map((node) => `${node}@host${node}:9192`).join(",");
    const flagsOf = (node: number) => `--cluster-id orders --voters ${voters} --data ${dataDirOf(node)}`;
    const stopped = INITIAL_VOTERS.filter((node) => !this.#terminals.has(node));
    await Promise.all(stopped.map((node) => this.startWithFlags(node, flagsOf(node))));
  }

  /** Starts a node with plaintext listeners, and waits until it is ready. */
  startWithFlags(node: number, flags: string): Promise<void> {
    const listeners = `listeners=PLAINTEXT://host${node}:9092,CONTROLLER://host${node}:9192`;
    return this.launch(node, `chronik start --node-id ${node} ${flags} --override ${listeners}`);
  }

  /** Runs a page's command that starts a node, and waits until the node is ready. */
  async launch(node: number, command: string): Promise<void> {
    const environment = { ...this.environment, KAFKA_CHRONIK_ADMIN_PORT: this.port(node, 9292) };
    const terminal = new Terminal(`exec ${this.toOwn(command)}`, this.project, environment);
    this.#terminals.set(node, terminal);
    await terminal.prints("…node is ready…");
  }

  /** Shuts down some nodes, or all that were started. */
  stop(nodes = [...this.#terminals.keys()]): Promise<void> {
    return this.#interrupt(nodes, "SIGINT");
  }

  kill(nodes = INITIAL_VOTERS): Promise<void> {
    return this.#interrupt(nodes, "SIGKILL");
  }

  run(command: string): Promise<string> {
    return runCommand(command, this.project, this.environment);
  }

  /** Returns a node's log output. */
  log(node: number): string {
    return this.#terminals.get(node)!.output;
  }

  /** Returns the end of each node's log output. */
  logs(): string {
    return [...this.#terminals].map(([node, { output }]) => `host${node}:\n${output.slice(-3000)}`).join("\n");
  }

  /**
   * Replaces a page's host names, ports and paths with local ones. `localhost` means the first node. Certificate
   * subjects stay as they are.
   */
  toOwn(code: string): string {
    return code
      .replaceAll(
        /\b(?:host(\d)|localhost):(\d{4})\b/g,
        (_, node = 1, port) => `localhost:${this.port(Number(node), Number(port))}`,
      )
      .replaceAll(/DNS:(?:host\d|\$host)/g, "DNS:localhost")
      .replaceAll(/(?<!CN)=host\d$/gm, "=localhost")
      .replaceAll("/etc/chronik", this.project)
      .replaceAll(DATA_DIR_OF_PAGE, join(this.project, `data${GUEST}`));
  }

  /** Returns the local port that stands in for a node's port. */
  port(node: number, portOfPage: number): string {
    const port = this.#ports[PORTS_OF_PAGE.indexOf(portOfPage) * NODES_MAX + node - 1];
    if (port === undefined) throw new Error(`no local port stands in for host${node}:${portOfPage}`);
    return port;
  }

  async #interrupt(nodes: readonly number[], signal: NodeJS.Signals): Promise<void> {
    await Promise.all(nodes.map((node) => this.#terminals.get(node)!.interrupt(signal)));
    for (const node of nodes) this.#terminals.delete(node);
  }
}
