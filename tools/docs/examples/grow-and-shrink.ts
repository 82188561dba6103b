// Grows a cluster with TLS, SASL and ACLs from three nodes to five and shrinks it again, while a producer writes. The
// cluster is set up and changed with the code blocks of the operations guide.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { Cluster, INITIAL_VOTERS } from "./cluster.ts";
import { installCommand } from "./command.ts";
import { codeBlocks } from "./markdown.ts";
import { ServerProperties } from "./server-properties.ts";
import { type ExampleContext, userEnvironment } from "./steps.ts";

const NEW_NODES = [4, 5];
const PARTITIONS = 24;
const WRITE_INTERVAL_MS = 20;
const RECORDS_PER_WRITE = 10;

interface Guide {
  run(code: string): Promise<string>;
  block(page: string, part: string): string;
}

interface Load {
  /** Returns the number of acknowledged records. */
  stop(): Promise<number>;
  kill(): void;
}

export async function growAndShrink({ steps, directory, tarball, root }: ExampleContext): Promise<void> {
  const project = join(directory, "grow-and-shrink");
  mkdirSync(project);
  const installed = await installCommand({ directory, tarball });
  const environment = { ...installed, CHRONIK_COMMAND_CONFIG: join(project, "admin.properties") };
  const cluster = await Cluster.allocate(project, environment);
  const properties = new ServerProperties(cluster);
  const run = (code: string) => cluster.run(`set -e\n${cluster.toOwn(code)}`);
  /** Returns the first code block of a page that contains the text. */
  const block = (page: string, part: string) => {
    const found = codeBlocks(join(root, `docs/operations/${page}.md`)).find(({ code }) => code.includes(part));
    if (found === undefined) throw new Error(`${page}.md has no code block with "${part}"`);
    return found.code;
  };
  await steps.try("grow-and-shrink: from three secured nodes to five and back, under load", async () => {
    let load: Load | undefined;
    try {
      await startSecured(properties, { run, block });
      load = startLoad(project, environment);
      await grow(properties, { run, block });
      await run(block("remove-a-node", "member drain"));
      for (const node of NEW_NODES) await run(forNode(block("remove-a-node", "member remove"), node));
      await checkBalance(run, 3);
      await checkRecords(run, await load.stop());
    } catch (error) {
      throw new Error(`${(error as Error).message}\n${cluster.logs()}`);
    } finally {
      load?.kill();
      await cluster.stop();
    }
  });
}

async function startSecured(properties: ServerProperties, { run, block }: Guide): Promise<void> {
  await run(block("security", "for host in").replace("host3;", "host3 host4 host5;"));
  await run(block("security", "> first-users"));
  const settings = block("security", "authorizer.class.name").split("\n");
  properties.set(settings.filter((line) => line !== "" && !line.startsWith("#")));
  await Promise.all(INITIAL_VOTERS.map((node) => properties.startNode(node)));
  await run(block("security", "cat > admin.properties"));
  await run(`chronik topics create orders --partitions ${PARTITIONS} --replication-factor 2`);
  await run(block("replication-factor", "--replication-factor 3 --yes").replace("clicks", "orders"));
  await run(block("security", "chronik users create"));
  await run("chronik acls create --principal alice --producer --topic orders");
}

async function grow(properties: ServerProperties, { run, block }: Guide): Promise<void> {
  await Promise.all(NEW_NODES.map((node) => properties.startNode(node, block("add-a-node", "chronik start"))));
  for (const node of NEW_NODES) await run(forNode(block("add-a-node", "member promote"), node));
  await run(block("rebalance", "--dry-run"));
  await run(block("rebalance", "--throttle"));
  await checkBalance(run, 5);
}

/** The pages use node 4 as their example. */
function forNode(code: string, node: number): string {
  return code.replace(/\b4\b/, String(node));
}

/** Counts from the partition list, independently of what `chronik rebalance` reports. */
async function checkBalance(run: Guide["run"], nodeCount: number): Promise<void> {
  const lines = (await run("chronik partitions list --internal --json")).trim().split("\n");
  const partitions: { replicas: number[]; leader: number }[] = lines.map((line) => JSON.parse(line));
  const nodes = Array.from({ length: nodeCount }, (_, index) => index + 1);
  const replicas = nodes.map((node) => partitions.filter((each) => each.replicas.includes(node)).length);
  const leaders = nodes.map((node) => partitions.filter(({ leader }) => leader === node).length);
  console.log(`           ${nodeCount} nodes: replicas ${replicas.join(" ")}, leaders ${leaders.join(" ")}`);
  const isEven = (counts: number[]) => Math.max(...counts) - Math.min(...counts) <= 1;
  if (!isEven(replicas) || (nodeCount > 3 && !isEven(leaders))) throw new Error("the counts differ by more than one");
}

/** Writes consecutive numbers as a user who has an ACL for writing. */
function startLoad(cwd: string, environment: NodeJS.ProcessEnv): Load {
  const password = readFileSync(join(cwd, "alice.password"), "utf8").trim();
  const env = userEnvironment({ ...environment, CHRONIK_SASL_PASSWORD: password });
  const child = spawn("chronik", ["produce", "orders", "--user", "alice"], {
    cwd,
    env,
    stdio: ["pipe", "ignore", "pipe"],
  });
  const ended = Promise.all([once(child, "close"), text(child.stderr)]);
  let count = 0;
  const timer = setInterval(() => {
    child.stdin.write(Array.from({ length: RECORDS_PER_WRITE }, () => `${count++}\n`).join(""));
  }, WRITE_INTERVAL_MS);
  // The producer has exited; `stop` reports why.
  child.stdin.on("error", () => clearInterval(timer));
  return {
    async stop() {
      clearInterval(timer);
      child.stdin.end();
      const [[code], errors] = await ended;
      if (code !== 0) throw new Error(`the producer exited with code ${code}\n${errors}`);
      return count;
    },
    kill() {
      clearInterval(timer);
      child.kill();
    },
  };
}

async function checkRecords(run: Guide["run"], count: number): Promise<void> {
  const found = (await run("chronik consume orders")).trim().split("\n").map(Number);
  const isExact = found.length === count && found.sort((a, b) => a - b).every((number, index) => number === index);
  if (!isExact) throw new Error(`${count} records were acknowledged, but ${found.length} other ones were read`);
  console.log(`           ${count} acknowledged records, each read once`);
}
