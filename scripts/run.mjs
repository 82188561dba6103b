// The commands of package.json: install what is missing, build what they need, run them.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { ensureInstalled, root, run, toolEnvironment } from "./bootstrap.mjs";

/** `npm run prove <name>`: each has a command of the same name below. */
const proofs = {
  "raft:fuzz": "Raft groups under random faults, every invariant checked after every step",
  "raft:bugs": "known bugs are planted into Raft: each must be caught",
  "raft:tla": "traces of Raft's code against its TLA+ specification (needs Java)",
  "raft:runtimes": "raft-core on Node 20, 22 and 24, Bun and Deno",
  "sim:bugs": "known bugs are planted into simulated clusters: each must be caught",
  model: "every run of a small cluster, within bounds",
  "wal:crash": "the storage crashes before every single write",
  "wal:bitflip": "every bit of a data folder is flipped",
  "wal:disk": "kill -9, full disks and failing syncs on a real disk",
  fuzz: "a node gets odd and broken requests, each version of each API",
  clients: "Kafka clients and tools of others against a cluster",
  console: "the console's page in a real Chromium, also for those who use it without a mouse or a large screen",
  tests:
    "the tests that npm test runs a part of, whole, and clusters of real nodes that lose disks, grow and are upgraded",
};

const [first, ...others] = process.argv.slice(2);
const [command, ...rest] = first === "prove" && Object.hasOwn(proofs, others[0] ?? "") ? others : [first, ...others];
const tsx = join(root, "node_modules/tsx/dist/cli.mjs");
const turbo = (...tasks) => run("turbo", ["run", ...tasks, "--output-logs=errors-only", "--log-order=grouped"]);

const benchmarks = {
  kafka: {
    what: "how fast Chronik is, and Apache Kafka beside it, with one node and with three",
    package: "@chronik/server",
    file: "packages/chaos-cli/bench/kafka.ts",
  },
  growth: {
    what: "what 10,000 partitions and 10,000 connections cost a node while nobody uses them",
    package: "@chronik/server",
    file: "packages/chaos-cli/bench/growth.ts",
  },
  produce: {
    what: "what it costs a produce request that the records of its batch are read, for each codec",
    file: "apps/server/bench/main.ts",
    source: true,
  },
  fetch: {
    what: "what fetches cost the event loop: small ones, large ones, and those of thousands of partitions",
    file: "apps/server/bench/fetch.ts",
    source: true,
  },
  embed: {
    what: "how soon a node is ready that a program or a test starts, and what it takes while it is idle",
    package: "@chronik/server",
    file: "apps/server/bench/embed.ts",
  },
  raft: {
    what: "commits per second of three Raft servers in one process, without a network or a disk",
    package: "@chronik/raft-core",
    file: "packages/raft-core/bench/main.ts",
  },
  sim: {
    what: "simulated seconds per second of a processor, of three nodes and their clients",
    file: "packages/simulator/src/cluster/cluster.bench.ts",
    // What is simulated is what is edited.
    source: true,
  },
  "sim-large": {
    what: "a simulated cluster of 50 nodes and 20,000 partitions: failovers, metadata, processor time, memory",
    file: "packages/simulator/src/cluster/large-cluster.bench.ts",
    source: true,
    nodeFlags: ["--max-old-space-size=16384"],
  },
  tls: {
    what: "what TLS costs of the throughput of a node, and of Apache Kafka beside it",
    package: "@chronik/server",
    file: "packages/chaos-cli/bench/tls.ts",
  },
  transactions: {
    what: "transactions a second of a cluster, and of Apache Kafka beside it",
    package: "@chronik/server",
    file: "packages/chaos-cli/bench/transactions.ts",
  },
  wal: {
    what: "durable appends beside a bare loop of syncs on the same disk, recovery, and the event loop",
    package: "@chronik/wal",
    file: "packages/wal/bench/main.ts",
  },
};

const commands = {
  start() {
    turbo("build", "--filter=@chronik/server");
    foreground(join(root, "apps/server/dist/chronik.js"), rest.length > 0 ? rest : ["cluster"]);
  },
  build() {
    turbo("build");
  },
  test() {
    run("turbo", [
      "run",
      "lint",
      "architecture",
      "changesets",
      "typecheck",
      "build",
      "test",
      // Each of the tasks uses every core by itself.
      "--concurrency=2",
      "--output-logs=new-only",
      "--log-order=grouped",
      ...rest,
    ]);
    run("turbo", [
      "run",
      "test:integration",
      // They mostly wait.
      "--concurrency=2",
      "--output-logs=new-only",
      "--log-order=grouped",
      ...rest,
    ]);
  },
  release() {
    turbo("build");
    run("node", [join(root, "scripts/release.mjs"), ...rest]);
  },
  "release:check"() {
    turbo("build", "packages", "api");
    run("node", [join(root, "scripts/release-check/main.mjs"), ...rest]);
  },
  /** Reached where no proof is named. */
  prove() {
    console.log("npm run prove <name> -- [options], where <name> is one of");
    for (const [name, what] of Object.entries(proofs)) console.log(`  ${name.padEnd(15)}${what}`);
    if (rest.length === 0 || rest[0] === "--help") return;
    console.error(`there is no proof ${rest[0]}`);
    process.exitCode = 1;
  },
  clients() {
    const programs = {
      security: "packages/chaos-cli/security-matrix/main.ts",
      import: "packages/chaos-cli/kafka-import/main.ts",
    };
    if (!Object.hasOwn(programs, rest[0] ?? "")) return foreground(join(root, "scripts/foreign-clients.mjs"), rest);
    turbo("build", "--filter=@chronik/server");
    runSource(programs[rest[0]], rest.slice(1));
  },
  console() {
    foreground(join(root, "scripts/prove-console.mjs"), rest);
  },
  tests() {
    foreground(join(root, "scripts/prove-tests.mjs"), rest);
  },
  "raft:fuzz"() {
    foreground(tsx, ["packages/raft-core/fuzz/main.ts", ...rest]);
  },
  "raft:bugs"() {
    foreground(tsx, ["packages/raft-core/fuzz/main.ts", "--planted", ...rest]);
  },
  "docs:api"() {
    run("node", [join(root, "scripts/api-docs.mjs"), ...rest]);
  },
  examples() {
    run("node", [join(root, "scripts/examples.mjs"), ...rest]);
  },
  size() {
    turbo("build", "--filter=@chronik/raft-core");
    run("pnpm", ["--filter", "@chronik/raft-core", "exec", "size-limit"]);
  },
  "raft:runtimes"() {
    run("node", [join(root, "scripts/raft-runtimes.mjs"), ...rest]);
  },
  bench() {
    bench(...rest);
  },
  "raft:tla"() {
    run("tsx", ["packages/raft-core/tla/main.ts", ...rest]);
  },
  sim() {
    simulator(...rest);
  },
  "sim:bugs"() {
    simulator("--bugs", ...rest);
  },
  model() {
    runSource("packages/simulator/src/model/main.ts", rest);
  },
  "wal:crash"() {
    storageProofs("crash", ...rest);
  },
  "wal:bitflip"() {
    storageProofs("bitflip", ...rest);
  },
  "wal:disk"() {
    turbo("build", "--filter=@chronik/server");
    runSource("apps/server/real-disk/main.ts", rest);
  },
  fuzz() {
    // The time that requests take is that of the node as it is published.
    turbo("build", "--filter=@chronik/server");
    foreground(tsx, ["apps/server/fuzz/main.ts", ...rest]);
  },
  chaos() {
    turbo("build", "--filter=@chronik/server", "--filter=@chronik/chaos-cli");
    foreground(join(root, "packages/chaos-cli/dist/cli.js"), rest);
  },
};

/** Prints the list where nothing, or nothing that is known, is named. What is measured is what was built. */
function bench(name, ...args) {
  const benchmark = Object.hasOwn(benchmarks, name ?? "") ? benchmarks[name] : undefined;
  if (benchmark?.source) {
    runSource(benchmark.file, args, benchmark.nodeFlags);
    return;
  }
  if (benchmark !== undefined) {
    // Standard output is the benchmark's: it may be JSON.
    run("turbo", ["run", "build", `--filter=${benchmark.package}`, "--output-logs=errors-only"], { stdio: [0, 2, 2] });
    run("tsx", [benchmark.file, ...args]);
    return;
  }
  console.log("npm run bench -- <name> [options], where <name> --help tells the options, and <name> is one of");
  for (const [known, { what }] of Object.entries(benchmarks)) console.log(`  ${known.padEnd(12)}${what}`);
  if (name !== undefined && name !== "--help") process.exitCode = 1;
}

/** From source: what is simulated is what is edited. */
function simulator(...args) {
  runSource("packages/simulator/src/command/main.ts", args);
}

function storageProofs(...args) {
  runSource("packages/simulator/src/proofs/main.ts", args);
}

function runSource(file, args, nodeFlags = []) {
  const loader = pathToFileURL(join(root, "node_modules/tsx/dist/loader.mjs")).href;
  foreground(join(root, file), args, ["--conditions=source", "--import", loader, ...nodeFlags]);
}

/** Runs a Node program in the foreground; it gets the terminal's signals itself, and its exit code becomes ours. */
function foreground(file, args, nodeFlags = []) {
  const child = spawn(process.execPath, [...nodeFlags, file, ...args], {
    cwd: root,
    stdio: "inherit",
    env: toolEnvironment(),
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => child.kill(signal));
  child.on("exit", (code, signal) => process.exit(signal ? 1 : (code ?? 1)));
}

if (!(command in commands)) {
  console.error(`unknown command ${command ?? ""}; use one of: ${Object.keys(commands).join(", ")}`);
  process.exit(1);
}
ensureInstalled();
commands[command]();
