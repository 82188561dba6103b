import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "./ports.ts";
import { runCommand } from "./steps.mjs";
import { Terminal } from "./terminal.mjs";

const NODES = [1, 2, 3];
/** Includes the nodes that can be added. */
const NODES_MAX = 5;
const PORTS_OF_PAGE = ["9092", "9093", "9192", "9292"];
/** These values name all nodes, and are the same on each. */
const CLUSTER_WIDE = ["controller.quorum.voters", "chronik.cluster.node.principals"];

/** Three local nodes that stand for host1 to host3 of a page, and are configured only by that page's properties. */
export class ConfiguredCluster {
  #project;
  #environment;
  #ports;
  /** The contents of host1's `server.properties`, as on the page. */
  #settings = new Map();
  #terminals = new Map();

  static async prepare(project, environment) {
    return new ConfiguredCluster(project, environment, await freePorts(NODES_MAX * PORTS_OF_PAGE.length));
  }

  constructor(project, environment, ports) {
    this.#project = project;
    this.#environment = environment;
    this.#ports = ports;
  }

  /** Replaces the page's host names, ports and paths with local ones. Certificate subjects stay as they are. */
  localize(code) {
    return code
      .replaceAll(/\bhost(\d):(\d{4})\b/g, (_, node, port) => `localhost:${this.#port(node, port)}`)
      .replaceAll(/DNS:(?:host\d|\$host)/g, "DNS:localhost")
      .replaceAll(/=host\d$/gm, (match, at, text) => (text.slice(0, at).endsWith("CN") ? match : "=localhost"))
      .replaceAll("/etc/chronik", this.#project);
  }

  /** @param {string[]} lines `name=value` */
  set(lines) {
    for (const line of lines) this.#settings.set(line.split("=")[0], line);
  }

  /** @throws Error if a line is not in the configuration. */
  remove(lines) {
    for (const line of lines) {
      const name = line.split("=")[0];
      if (this.#settings.get(name) !== line) throw new Error(`cannot remove ${line}: it is not in server.properties`);
      this.#settings.delete(name);
    }
  }

  async start() {
    for (const node of NODES) await this.#configure(node);
    await Promise.all(NODES.map((node) => this.#startNode(node)));
  }

  /** @param command A page's command that starts the node with its `server.properties`. */
  async addNode(node, command) {
    await this.#configure(node);
    await this.#startNode(node, this.localize(command).replace("server.properties", `host${node}.properties`));
  }

  async rollingRestart() {
    for (const node of NODES) {
      await this.#configure(node);
      await this.#terminals.get(node).interrupt();
      await this.#startNode(node);
      await runCommand("chronik status --wait 120 --command-config admin.properties", this.#project, this.#environment);
    }
  }

  async stop() {
    await Promise.all([...this.#terminals.values()].map((terminal) => terminal.interrupt()));
  }

  logs() {
    return [...this.#terminals].map(([node, { output }]) => `host${node}:\n${output.slice(-3000)}`).join("\n");
  }

  /** @throws Error if `chronik config check` reports a problem, or a warning that the guides do not expect. */
  async #configure(node) {
    const lines = [...this.#settings].map(([name, line]) => {
      if (name === "node.id") return `node.id=${node}`;
      if (CLUSTER_WIDE.includes(name)) return line;
      return line.replaceAll("host1", `host${node}`).replace("/var/lib/chronik", join(this.#project, `data${node}`));
    });
    // An added node is not one of the initial voters.
    const own = lines.filter((line) => NODES.includes(node) || !line.startsWith("controller.quorum.voters="));
    const text = [...own, `chronik.admin.port=${this.#port(node, "9292")}`].join("\n");
    writeFileSync(join(this.#project, `host${node}.properties`), this.localize(text));
    if (!NODES.includes(node)) return;
    const report = await runCommand(`chronik config check host${node}.properties`, this.#project, this.#environment);
    // A weaker ACL default is reported until all nodes have been restarted with it.
    const unexpected = /^warning: (?!.*ulimit|the cluster uses allow.everyone.if.no.acl.found=false instead)/m;
    if (unexpected.test(report)) throw new Error(`host${node}: ${report}`);
  }

  async #startNode(node, command = `chronik start host${node}.properties`) {
    const terminal = new Terminal(`exec ${command}`, this.#project, this.#environment);
    this.#terminals.set(node, terminal);
    await terminal.prints("…node is ready…", (output) => output);
  }

  #port(node, portOfPage) {
    return this.#ports[PORTS_OF_PAGE.indexOf(portOfPage) * NODES_MAX + Number(node) - 1];
  }
}
