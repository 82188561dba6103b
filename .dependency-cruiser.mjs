/**
 * Who may import whom: the arrows of docs/ARCHITECTURE.md, as rules. `scripts/architecture.mjs` runs them, makes sure that
 * modules were really read, and that planted violations are found.
 */
const production = "\\.(test|bench)\\.ts$|/testing/|/fuzz/|/bench/|/test/|/tla/|/real-disk/|\\.config\\.ts$";

/** A package may import itself, these packages of this repository, and nothing else of it. */
function room(folder, mayImport) {
  const name = folder.split("/")[1];
  const allowed = [folder, ...mayImport.map((other) => `packages/${other}`)].join("|");
  return {
    name: `room-${name}`,
    comment: `${folder} may import only: ${mayImport.join(", ") || "no other package of this repository"}`,
    severity: "error",
    from: { path: `^${folder}/`, pathNot: production },
    to: { path: "^(packages|apps)/", pathNot: `^(${allowed})/` },
  };
}

/** The core is a function of its ports: no I/O, clock, or process of its own. */
const core = "^packages/(kafka-protocol|raft-core|wal|broker)/src/";
/** Adapters of the core's ports, each a subpath of its package. */
const forNode = "^packages/[^/]+/src/nodejs/";

/** The folders of the broker from top to bottom: each may import those that stand below it. */
export const brokerFolders = [
  "nodejs",
  "inspect",
  "node",
  "session",
  "handlers",
  "coordinator/groups",
  "coordinator/transactions",
  "coordinator/delivery",
  "coordinator/runtime",
  "compaction",
  "partition",
  "cluster/controller",
  "cluster/time",
  "cluster/quorum",
  "cluster/raft",
  "metadata",
  "config",
  "metrics",
];
const broker = "^packages/broker/src/";
/** What any of them may import. Beside these and `index.ts` every file of the broker is in a folder. */
const brokerBase = ["ports\\.ts$", "monitoring-ports\\.ts$", "errors\\.ts$"];

function below(folder, index) {
  const allowed = [...brokerFolders.slice(index).map((name) => `${name}/`), ...brokerBase].join("|");
  return {
    name: `broker-${folder}`,
    comment: `${folder}/ may import only from folders of the broker that stand below it`,
    severity: "error",
    from: { path: `${broker}${folder}/`, pathNot: production },
    to: { path: broker, pathNot: `${broker}(${allowed})` },
  };
}

export default {
  forbidden: [
    ...brokerFolders.map(below),
    {
      name: "broker-base",
      comment:
        "ports.ts, monitoring-ports.ts and errors.ts stand below all folders of the broker; a new folder needs a place in their order",
      severity: "error",
      from: { path: broker, pathNot: `${production}|${broker}(index\\.ts$|(${brokerFolders.join("|")})/)` },
      to: { path: broker, pathNot: `${broker}(${brokerBase.join("|")})` },
    },
    room("packages/testkit", []),
    room("packages/console", []),
    room("packages/crc32c", []),
    room("packages/kafka-protocol", ["crc32c"]),
    room("packages/raft-core", []),
    room("packages/wal", ["crc32c", "raft-core"]),
    room("packages/transport-tcp", ["raft-core", "wal"]),
    room("packages/broker", ["kafka-protocol", "raft-core", "wal"]),
    room("packages/simulator", ["testkit", "console", "broker", "transport-tcp", "wal", "raft-core", "kafka-protocol"]),
    room("packages/chaos-cli", ["testkit", "console", "kafka-protocol"]),
    room("apps/server", ["console", "broker", "transport-tcp", "wal", "raft-core", "kafka-protocol", "crc32c"]),
    {
      name: "transport-imports-types-only",
      comment: "transport-tcp carries the messages of raft-core and wal; it runs none of their code",
      severity: "error",
      from: { path: "^packages/transport-tcp/src/", pathNot: production },
      to: { path: "^packages/(raft-core|wal)/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "wal-imports-raft-types-only",
      comment: "wal has a log for Raft, and runs none of raft-core's code",
      severity: "error",
      from: { path: "^packages/wal/src/", pathNot: production },
      to: { path: "^packages/raft-core/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "core-without-node",
      comment:
        "core packages reach the outside through ports only; what there is for Node.js lies in their folder nodejs/",
      severity: "error",
      from: { path: core, pathNot: `${production}|${forNode}` },
      to: { dependencyTypes: ["core"] },
    },
    {
      name: "core-without-its-adapters",
      severity: "error",
      from: { path: core, pathNot: `${production}|${forNode}` },
      to: { path: forNode },
    },
    {
      name: "one-door-to-sockets",
      comment: "transport-tcp reaches sockets through its port only, so that simulations can stand in for them",
      severity: "error",
      from: {
        path: "^packages/transport-tcp/src/",
        pathNot: `${production}|/(node-sockets|receive)\\.ts$|/src/secure/`,
      },
      to: { path: "^(node:)?(net|tls)$" },
    },
    { name: "no-cycles", severity: "error", from: {}, to: { circular: true } },
    {
      name: "resolvable",
      comment: "an import that cannot be resolved escapes every other rule",
      severity: "error",
      from: {},
      to: { couldNotResolve: true },
    },
    {
      name: "production-without-tests",
      severity: "error",
      from: { path: "^(packages|apps)/[^/]+/src/", pathNot: production },
      to: { path: "\\.(test|bench)\\.ts$|/(fuzz|bench|real-disk)/" },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    exclude: { path: "/dist/|/generated/" },
    tsPreCompilationDeps: true,
    detectJSDocImports: false,
    tsConfig: { fileName: "tsconfig.base.json" },
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["source", "import", "node", "default"],
      // Nothing changes while it reads.
      cachedInputFileSystem: { cacheDuration: 600_000 },
    },
  },
};
