// Grows a cluster with TLS, SASL and ACLs from three nodes to five and shrinks it again, while a producer writes. The
// cluster is set up and changed with the code blocks of the operations guide.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { installCommand } from "./command.mjs";
import { ConfiguredCluster } from "./configured-cluster.mjs";
import { codeBlocks } from "./markdown.mjs";
import { runCommand, userEnvironment } from "./steps.mjs";

const NEW_NODES = [4, 5];
const PARTITIONS = 24;
const WRITE_INTERVAL_MS = 20;
const RECORDS_PER_WRITE = 10;

export async function growAndShrink({ steps, directory, tarball, root }) {
  const project = join(directory, "grow-and-shrink");
  mkdirSync(project);
  const installed = await installCommand({ directory, tarball });
  const environment = { ...installed, CHRONIK_COMMAND_CONFIG: join(project, "admin.properties") };
  const cluster = await ConfiguredCluster.prepare(project, environment);
  const run = (code) => runCommand(`set -e\n${cluster.localize(code)}`, project, environment);
  /** Returns the first code block of a page that contains the text. */
  const block = (page, part) => {
    const found = codeBlocks(join(root, `docs/operations/${page}.md`)).find(({ code }) => code.includes(part));
    if (found === undefined) throw new Error(`${page}.md has no code block with "${part}"`);
    return found.code;
  };
  await steps.try("grow-and-shrink: from three secured nodes to five and back, under load", async () => {
    let load;
    try {
      await startSecured(cluster, { run, block });
      load = startLoad(project, environment);
      await grow(cluster, { run, block });
      await run(block("remove-a-node", "member drain"));
      for (const node of NEW_NODES) await run(forNode(block("remove-a-node", "member remove"), node));
      await checkBalance(run, 3);
      await checkRecords(run, await load.stop());
    } catch (error) {
      throw new Error(`${error.message}\n${cluster.logs()}`);
    } finally {
      load?.kill();
      await cluster.stop();
    }
  });
}

async function startSecured(cluster, { run, block }) {
  await run(block("security", "for host in").replace("host3;", "host3 host4 host5;"));
  await run(block("security", "> first-users"));
  const settings = block("security", "authorizer.class.name").split("\n");
  cluster.set(settings.filter((line) => line !== "" && !line.startsWith("#")));
  await cluster.start();
  await run(block("security", "cat > admin.properties"));
  await run(`chronik topics create orders --partitions ${PARTITIONS} --replication-factor 2`);
  await run(block("replication-factor", "--replication-factor 3 --yes").replace("clicks", "orders"));
  await run(block("security", "chronik users create"));
  await run("chronik acls create --principal alice --producer --topic orders");
}

async function grow(cluster, { run, block }) {
  await Promise.all(NEW_NODES.map((node) => cluster.addNode(node, block("add-a-node", "chronik start"))));
  for (const node of NEW_NODES) await run(forNode(block("add-a-node", "member promote"), node));
  await run(block("rebalance", "--dry-run"));
  await run(block("rebalance", "--throttle"));
  await checkBalance(run, 5);
}

/** The pages use node 4 as their example. */
function forNode(code, node) {
  return code.replace(/\b4\b/, node);
}

/** Counts from the partition list, independently of what `chronik rebalance` reports. */
async function checkBalance(run, nodeCount) {
  const lines = (await run("chronik partitions list --internal --json")).trim().split("\n");
  const partitions = lines.map((line) => JSON.parse(line));
  const nodes = Array.from({ length: nodeCount }, (_, index) => index + 1);
  const replicas = nodes.map((node) => partitions.filter((each) => each.replicas.includes(node)).length);
  const leaders = nodes.map((node) => partitions.filter(({ leader }) => leader === node).length);
  console.log(`           ${nodeCount} nodes: replicas ${replicas.join(" ")}, leaders ${leaders.join(" ")}`);
  const isEven = (counts) => Math.max(...counts) - Math.min(...counts) <= 1;
  if (!isEven(replicas) || (nodeCount > 3 && !isEven(leaders))) throw new Error("the counts differ by more than one");
}

/** Writes consecutive numbers as a user whom an ACL allows to. `stop` returns how many were acknowledged. */
function startLoad(cwd, environment) {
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

async function checkRecords(run, count) {
  const found = (await run("chronik consume orders")).trim().split("\n").map(Number);
  const isExact = found.length === count && found.sort((a, b) => a - b).every((number, index) => number === index);
  if (!isExact) throw new Error(`${count} records were acknowledged, but ${found.length} other ones were read`);
  console.log(`           ${count} acknowledged records, each read once`);
}
