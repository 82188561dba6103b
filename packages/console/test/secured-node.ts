import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Acl, type AclOperation, Cluster, PLAINTEXT, scram } from "@chronik/client";

const CHRONIK = fileURLToPath(new URL("../../../apps/server/dist/chronik.js", import.meta.url));
const HOST = "127.0.0.1";

export const CONSOLE_TOKEN = "the-console-token-of-this-test";

export const passwordOf = (user: string): string => `${user}-secret`;

/** Returns ACLs that allow the operations on all resources of a type. */
export function allow(user: string, resourceType: Acl["resourceType"], operations: readonly AclOperation[]): Acl[] {
  const resourceName = resourceType === "CLUSTER" ? "kafka-cluster" : "*";
  const entry = { principal: `User:${user}`, permission: "ALLOW", patternType: "LITERAL", host: "*" } as const;
  return operations.map((operation) => ({ ...entry, resourceType, resourceName, operation }));
}

/** A process of the built server with SCRAM, ACLs and tokens. Its only user, `root`, is a super user. */
export class SecuredNode {
  readonly #directory = mkdtempSync(join(tmpdir(), "console-browser-"));
  readonly #ports: Readonly<Record<"client" | "raft" | "admin" | "registry", number>>;
  readonly #clusterId: string;
  readonly #clients: Cluster[] = [];
  #process: ChildProcess | undefined;

  private constructor([client, raft, admin, registry]: readonly number[], clusterId: string) {
    this.#clusterId = clusterId;
    this.#ports = { client: client!, raft: raft!, admin: admin!, registry: registry! };
  }

  static async create(clusterId = "test"): Promise<SecuredNode> {
    const servers = [0, 1, 2, 3].map(() => createServer().listen(0, HOST));
    await Promise.all(servers.map((server) => once(server, "listening")));
    const node = new SecuredNode(
      servers.map((server) => (server.address() as AddressInfo).port),
      clusterId,
    );
    await Promise.all(servers.map((server) => once(server.close(), "close")));
    return node;
  }

  get url(): string {
    return `http://${HOST}:${this.#ports.admin}/`;
  }

  get clientAddress(): string {
    return `${HOST}:${this.#ports.client}`;
  }

  get raftAddress(): string {
    return `${HOST}:${this.#ports.raft}`;
  }

  /** A free address for `--schema-registry`. */
  get registryAddress(): string {
    return `${HOST}:${this.#ports.registry}`;
  }

  /** Resolves when the node is ready. */
  async start(...flags: readonly string[]): Promise<void> {
    const settings = [
      `listeners=SASL_PLAINTEXT://${this.clientAddress},CONTROLLER://${this.raftAddress}`,
      "sasl.enabled.mechanisms=SCRAM-SHA-256",
      `chronik.bootstrap.users=SCRAM-SHA-256=[name=root,password=${passwordOf("root")}]`,
      "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users=User:root",
      "chronik.cluster.secret=the-cluster-secret-of-this-test",
      "chronik.admin.token=the-admin-token-of-this-test",
      `chronik.console.token=${CONSOLE_TOKEN}`,
      `chronik.admin.port=${this.#ports.admin}`,
      "group.initial.rebalance.delay.ms=0",
      "offsets.topic.num.partitions=1",
      "share.coordinator.state.topic.num.partitions=1",
    ].flatMap((setting) => ["--override", setting]);
    const args = [
      "start",
      "--data",
      this.#directory,
      "--cluster-id",
      this.#clusterId,
      "--print",
      "json",
      ...settings,
      ...flags,
    ];
    const child = spawn(process.execPath, [CHRONIK, ...args], { stdio: ["ignore", "pipe", "pipe"] });
    this.#process = child;
    let log = "";
    child.stderr.on("data", (bytes) => {
      log += bytes;
    });
    await new Promise((resolve, reject) => {
      child.stdout.once("data", resolve);
      child.once("close", () => reject(new Error(`the node exited:\n${log}`)));
    });
  }

  client(username: string, password = passwordOf(username)): Cluster {
    const sasl = scram({ mechanism: "SCRAM-SHA-256", username, password });
    const client = new Cluster([{ host: HOST, port: this.#ports.client }], { ...PLAINTEXT, sasl });
    this.#clients.push(client);
    return client;
  }

  /** Stops the process and keeps its data. */
  async stop(signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    const child = this.#process;
    if (child?.exitCode === null && child.kill(signal)) await once(child, "close");
  }

  async close(): Promise<void> {
    for (const client of this.#clients) client.close();
    await this.stop();
    rmSync(this.#directory, { recursive: true });
  }
}
