import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, DATA_DIR_OF_PAGE, INITIAL_VOTERS } from "./cluster.ts";

/** These values name all nodes, and are the same on each. */
const CLUSTER_WIDE = ["controller.quorum.voters", "chronik.cluster.node.principals"];

/** Host1's `server.properties` as a page edits it, from which each node of a cluster gets its own file. */
export class ServerProperties {
  readonly #cluster: Cluster;
  /** The `name=value` lines, by name. */
  readonly #lines = new Map<string, string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  set(lines: readonly string[]): void {
    for (const line of lines) this.#lines.set(line.split("=")[0]!, line);
  }

  /** @throws Error if a line is not in the configuration. */
  remove(lines: readonly string[]): void {
    for (const line of lines) {
      const name = line.split("=")[0]!;
      if (this.#lines.get(name) !== line) throw new Error(`cannot remove ${line}: it is not in server.properties`);
      this.#lines.delete(name);
    }
  }

  /** Writes a node's file, and starts the node with a page's command. */
  async startNode(node: number, command = "chronik start server.properties"): Promise<void> {
    await this.#cluster.launch(node, command.replace("server.properties", await this.#configure(node)));
  }

  async rollingRestart(): Promise<void> {
    for (const node of INITIAL_VOTERS) {
      const file = await this.#configure(node);
      await this.#cluster.stop([node]);
      await this.#cluster.launch(node, `chronik start ${file}`);
      await this.#cluster.run("chronik status --wait 120 --command-config admin.properties");
    }
  }

  /** Writes a node's settings to a file in the cluster's directory. */
  write(node: number, file: string): void {
    const { project } = this.#cluster;
    const lines = [...this.#lines].map(([name, line]) => {
      if (name === "node.id") return `node.id=${node}`;
      if (CLUSTER_WIDE.includes(name)) return line;
      return line.replaceAll("host1", `host${node}`).replace(DATA_DIR_OF_PAGE, join(project, `data${node}`));
    });
    // An added node is not one of the initial voters.
    const own = lines.filter((line) => INITIAL_VOTERS.includes(node) || !line.startsWith("controller.quorum.voters="));
    const text = [...own, `chronik.admin.port=${this.#cluster.port(node, 9292)}`].join("\n");
    writeFileSync(join(project, file), this.#cluster.toOwn(text));
  }

  /**
   * Writes a node's own file, and returns its name.
   *
   * @throws Error if `chronik config check` reports a problem, or a warning that the guides do not expect.
   */
  async #configure(node: number): Promise<string> {
    const file = `host${node}.properties`;
    this.write(node, file);
    if (!INITIAL_VOTERS.includes(node)) return file;
    const report = await this.#cluster.run(`chronik config check ${file}`);
    // A weaker ACL default is reported until all nodes have been restarted with it.
    const unexpected = /^warning: (?!.*ulimit|the cluster uses allow.everyone.if.no.acl.found=false instead)/m;
    if (unexpected.test(report)) throw new Error(`${file}: ${report}`);
    return file;
  }
}
