// Implements the scripts of package.json. Each command installs and builds what it needs before it runs.
import { spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { ensureGenerated, ensureInstalled, root, run, toolEnvironment } from "./bootstrap.mjs";
import { withLock } from "./checkout-lock.ts";

/** The checks of `npm run verify <name>`. Each has a command of the same name below. */
const checks = {
  "raft:fuzz": "Fuzz Raft groups with random faults, checking every invariant after each step",
  "raft:bugs": "Inject known bugs into Raft and verify that each is caught",
  "raft:tla": "Validate Raft traces against the TLA+ specification (needs Java)",
  "raft:linearizable": "Check with Porcupine that raft-node is linearizable on real processes under faults (needs Go)",
  "raft:runtimes": "Run raft-core on every supported Node.js version, Bun and Deno",
  "sim:bugs": "Inject known bugs into simulated clusters and verify that each is caught",
  mirror: "Simulate a cluster that mirrors another one, with faults in both",
  model: "Explore every execution of a small cluster, within bounds",
  "wal:crash": "Crash the storage before every write",
  "wal:bitflip": "Flip every bit of a data directory",
  "wal:disk": "Test kill -9, full and stalled disks, and failing syncs on a real disk",
  fuzz: "Send a node unusual and malformed requests for every API version",
  clients: "Test third-party Kafka clients and tools against a cluster",
  "chaos:kafka": "Check the verdicts of chronik-chaos on Apache Kafka, with safe and unsafe settings (needs Java)",
  simulation: "Test the packed simulator under vitest, Jest and node:test, and check that its seeds repeat",
  producers: "Compare how the producers of KafkaJS and @platformatic/kafka handle simulated faults",
  queue: "Run an application that removes jobs and awaits their outcomes under simulated faults",
  avro: "Compare Avro compatibility verdicts with Apache Avro's on generated schemas (needs Java and Maven)",
  registry: "Compare the schema registry with a running Confluent Schema Registry on generated requests",
  runtimes: "Run the queue on Bun and Deno, and the release check with npm 12",
  windows: "Run the server on Node.js for Windows, under Wine (needs Wine)",
  console: "Test the console in Chromium, including keyboard use and small screens",
  examples: "Run the examples, the guides and the files in deploy/",
  reference: "Check the doc comments and the generated reference pages; --update regenerates the pages",
  upgrade: "Open the data of earlier releases, upgrade and roll back their clusters, and run their examples",
  size: "Check the bundle size of raft-core against its limit",
  tests: "Run every test with all its seeds, including real clusters that lose disks, grow and upgrade",
};

const [first = "", ...others] = process.argv.slice(2);
const [command = "", ...rest] =
  first === "verify" && Object.hasOwn(checks, others[0] ?? "") ? others : [first, ...others];
const exclusively = (work: () => void) => withLock(join(root, ".turbo/checkout.lock"), work);
const turbo = (...tasks: string[]) =>
  exclusively(() => run("turbo", ["run", ...tasks, "--output-logs=errors-only", "--log-order=grouped"]));

interface Benchmark {
  readonly what: string;
  /** The package to build first. */
  readonly package?: string;
  readonly file: string;
  /** Whether it runs on the packages' sources, without a build. */
  readonly source?: boolean;
}

const benchmarks: Record<string, Benchmark> = {
  kafka: {
    what: "Compare throughput, latency and the use of cores with Apache Kafka and an earlier release",
    package: "@chronik/server",
    file: "tools/bench/cluster/kafka.ts",
  },
  failover: {
    what: "Compare the time that a leader's failover takes with Apache Kafka",
    // Its build follows those of the queue and the server.
    package: "@chronik/chaos-cli",
    file: "tools/bench/cluster/failover.ts",
  },
  growth: {
    what: "Measure the cost of 10,000 idle partitions",
    package: "@chronik/server",
    file: "tools/bench/cluster/growth.ts",
  },
  backup: {
    what: "Measure the cost of the backup for producers and for an idle cluster, with MinIO",
    package: "@chronik/server",
    file: "tools/bench/cluster/backup.ts",
  },
  tiering: {
    what: "Measure tiered reads, bucket size and restores, with MinIO behind a slow and unreliable network",
    package: "@chronik/server",
    file: "tools/bench/tiering/main.ts",
  },
  fetch: {
    what: "Measure the event loop cost of fetching many idle partitions",
    file: "tools/bench/node/fetch.ts",
    source: true,
  },
  embed: {
    what: "Measure the startup time and idle footprint of an embedded node",
    package: "@chronik/server",
    file: "tools/bench/node/embed.ts",
  },
  shares: {
    what: "Compare the throughput of share groups with Apache Kafka",
    package: "@chronik/server",
    file: "tools/bench/cluster/shares.ts",
  },
  mirror: {
    what: "Compare a mirror of Apache Kafka with MirrorMaker 2, and measure its lag, memory and promotion",
    package: "@chronik/server",
    file: "tools/bench/mirror/main.ts",
  },
  queue: {
    what: "Compare the job queue with BullMQ on Redis, with and without a million delayed jobs",
    // Its build follows that of the server, on which it depends.
    package: "@chronik/queue",
    file: "tools/bench/queue/main.ts",
  },
  registry: {
    what: "Compare the schema registry's lookups and memory with a running Confluent Schema Registry",
    package: "@chronik/server",
    file: "tools/bench/registry/main.ts",
  },
  raft: {
    what: "Compare raft-node's writes, snapshots and membership changes with hashicorp/raft (needs Go)",
    package: "@chronik/raft-node",
    file: "tools/bench/raft/main.ts",
  },
};

const commands: Record<string, () => void> = {
  start() {
    turbo("build", "--filter=@chronik/server");
    foreground(join(root, "apps/server/dist/chronik.js"), rest.length > 0 ? rest : ["cluster"]);
  },
  build() {
    turbo("build", ...rest);
  },
  test() {
    if (rest.includes("--force")) rmSync(join(root, ".turbo/passed-tests"), { recursive: true, force: true });
    run("turbo", [
      "run",
      "lint",
      "architecture",
      "surface",
      "changesets",
      "typecheck",
      "build",
      "test:changed",
      "test:integration",
      // Their tests run from source, so only packing needs the simulator's build.
      "--filter=!@chronik/simulator",
      "--filter=!@chronik/verification",
      // Otherwise a failed task would end the unit tests before they print their own failures.
      "--continue=dependencies-successful",
      // The unit tests use every core, but the integration tests mostly wait.
      "--concurrency=3",
      "--output-logs=new-only",
      "--log-order=grouped",
      ...rest,
    ]);
  },
  /**
   * Publishes the packages. `pack` only packs them, `check` rehearses the release on a local registry, and
   * `switch-to-npm` rewrites the installation commands of the pages.
   */
  release() {
    const [action, ...args] = rest;
    // npm keeps a flag that precedes `--` for itself, so `npm run release --check` would publish.
    const swallowed = ["pack", "check", "switch-to-npm"].find(
      (name) => process.env[`npm_config_${name.replaceAll("-", "_")}`] !== undefined,
    );
    if (swallowed !== undefined) {
      console.error(`--${swallowed} is not an option; run npm run release -- ${swallowed}`);
      process.exit(2);
    }
    if (action === "switch-to-npm") return runReleaseTool("switch-to-npm.ts");
    turbo("build");
    if (action === "pack") return runReleaseTool("pack.ts");
    if (action !== "check") return runReleaseTool("publish.ts", rest);
    exclusively(() => runReleaseTool("check-packages.ts"));
    runReleaseTool("rehearsal/main.ts", args);
  },
  /** Reached if no known check is named. */
  verify() {
    console.log("npm run verify <name> -- [options], where <name> is one of");
    for (const [name, what] of Object.entries(checks)) console.log(`  ${name.padEnd(19)}${what}`);
    if (rest.length === 0 || rest[0] === "--help") return;
    console.error(`unknown check ${rest[0]}`);
    process.exitCode = 1;
  },
  clients() {
    const programs: Record<string, string> = {
      security: "tools/compat/security/main.ts",
      import: "tools/compat/import/main.ts",
      mirror: "tools/compat/mirror/main.ts",
      rollback: "tools/compat/rollback/main.ts",
      admin: "tools/compat/admin.ts",
      schemas: "tools/compat/schemas/main.ts",
    };
    turbo("build", "--filter=@chronik/server");
    if (Object.hasOwn(programs, rest[0] ?? "")) runSource(programs[rest[0]!]!, rest.slice(1));
    else runSource("tools/compat/clients/main.ts", rest);
  },
  simulation() {
    turbo("build", "--filter=@chronik/simulator");
    foreground(join(root, "tools/compat/simulation/main.ts"), rest);
  },
  producers() {
    turbo("build", "--filter=@chronik/simulator");
    foreground(join(root, "tools/compat/producers/main.ts"), rest);
  },
  queue() {
    runSource("tools/compat/queue-seeds.ts", rest);
  },
  avro() {
    runSource("tools/compat/avro/main.ts", rest);
  },
  registry() {
    runSource("tools/compat/registry/main.ts", rest);
  },
  console() {
    foreground(join(root, "tools/checks/console.ts"), rest);
  },
  runtimes() {
    foreground(join(root, "tools/compat/runtimes/main.ts"), rest);
  },
  windows() {
    turbo("build", "--filter=@chronik/server");
    foreground(join(root, "tools/compat/windows/main.ts"), rest);
  },
  tests() {
    foreground(join(root, "tools/checks/all-tests.ts"), rest);
  },
  "raft:fuzz"() {
    foreground("tools/fuzz/raft/main.ts", rest);
  },
  "raft:bugs"() {
    foreground("tools/fuzz/raft/main.ts", ["--bugs", ...rest]);
  },
  reference() {
    const generators = [
      "apps/server/test/reference.test.ts",
      "packages/chaos-cli/test/reference.test.ts",
      "tools/docs/api/pages.test.ts",
    ];
    run("vitest", ["run", ...generators, ...rest]);
  },
  examples() {
    run("node", [join(root, "tools/docs/examples/main.ts"), ...rest]);
  },
  upgrade() {
    turbo("build", ...["server", "queue", "simulator", "raft-node"].map((name) => `--filter=@chronik/${name}`));
    runSource("tools/compat/upgrade/main.ts", rest);
  },
  size() {
    turbo("build", "--filter=@chronik/raft-core");
    run("pnpm", ["--filter", "@chronik/raft-core", "exec", "size-limit"]);
  },
  "raft:runtimes"() {
    run("node", [join(root, "tools/compat/raft-runtimes.ts"), ...rest]);
  },
  bench() {
    bench(...rest);
  },
  "raft:tla"() {
    foreground("tools/fuzz/tla/main.ts", rest);
  },
  "raft:linearizable"() {
    turbo("build", "--filter=@chronik/raft-node");
    foreground("tools/fuzz/linearizable/main.ts", rest);
  },
  sim() {
    simulator(...rest);
  },
  "sim:bugs"() {
    simulator("--bugs", ...rest);
  },
  mirror() {
    runSource("packages/verification/src/mirror/scenario/main.ts", rest);
  },
  model() {
    runSource("packages/verification/src/model/main.ts", rest);
  },
  "wal:crash"() {
    storageChecks("crash", ...rest);
  },
  "wal:bitflip"() {
    storageChecks("bitflip", ...rest);
  },
  "wal:disk"() {
    turbo("build", "--filter=@chronik/server");
    runSource("tools/fuzz/real-disk/main.ts", rest);
  },
  fuzz() {
    // Request timings must reflect the published build.
    turbo("build", "--filter=@chronik/server");
    foreground("tools/fuzz/requests/main.ts", rest);
  },
  "chaos:kafka"() {
    turbo("build", "--filter=@chronik/chaos-cli");
    runSource("tools/compat/chaos/main.ts", rest);
  },
  chaos() {
    turbo("build", "--filter=@chronik/server", "--filter=@chronik/chaos-cli");
    foreground(join(root, "packages/chaos-cli/dist/cli.js"), rest);
  },
};

/** Runs a benchmark, or lists them all if the name is missing or unknown. */
function bench(name?: string, ...args: string[]): void {
  const benchmark = name !== undefined && Object.hasOwn(benchmarks, name) ? benchmarks[name] : undefined;
  if (benchmark !== undefined) {
    // Keep standard output for the benchmark, which may print JSON.
    if (!benchmark.source)
      run("turbo", ["run", "build", `--filter=${benchmark.package}`, "--output-logs=errors-only"], {
        stdio: [0, 2, 2],
      });
    if (benchmark.source) runSource(benchmark.file, args);
    else foreground(benchmark.file, args);
    return;
  }
  console.log("npm run bench -- <name> [options] (see <name> --help), where <name> is one of");
  for (const [known, { what }] of Object.entries(benchmarks)) console.log(`  ${known.padEnd(12)}${what}`);
  if (name !== undefined && name !== "--help") process.exitCode = 1;
}

/** Runs the simulator from source, so that edits take effect without a build. */
function simulator(...args: string[]): void {
  runSource("packages/verification/src/command/main.ts", args);
}

function storageChecks(...args: string[]): void {
  runSource("packages/verification/src/storage/main.ts", args);
}

function runReleaseTool(file: string, args: string[] = []): void {
  run("node", [join(root, "tools/release", file), ...args]);
}

function runSource(file: string, args: string[]): void {
  foreground(join(root, file), args, ["--conditions=source"]);
}

/** Runs a Node.js program in the foreground, forwards signals to it, and exits with its exit code. */
function foreground(file: string, args: string[], nodeFlags: string[] = []): void {
  const child = spawn(process.execPath, [...nodeFlags, file, ...args], {
    cwd: root,
    stdio: "inherit",
    env: toolEnvironment(),
  });
  // On Windows the console notifies the child too, and forwarding a signal would kill it.
  const forward = process.platform === "win32" ? () => {} : (signal: NodeJS.Signals) => child.kill(signal);
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]) process.on(signal, forward);
  child.on("exit", (code, signal) => process.exit(signal ? 1 : (code ?? 1)));
}

if (!(command in commands)) {
  console.error(`unknown command ${command}; use one of: ${Object.keys(commands).join(", ")}`);
  process.exit(1);
}
exclusively(() => {
  ensureInstalled();
  ensureGenerated();
});
commands[command]!();
