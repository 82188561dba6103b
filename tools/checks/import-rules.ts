/**
 * The import rules of docs/internals/architecture.md. `tools/checks/architecture.ts` runs them, and checks that
 * modules were actually read and that injected violations are detected.
 */
import type { ICruiseOptions, IRegularForbiddenRuleType } from "dependency-cruiser";

export type Rule = IRegularForbiddenRuleType & { readonly name: string };

interface Order {
  /** Directories from top to bottom. */
  readonly layers: string[];
  /** The files that every layer may import. */
  readonly base: string[];
}

const nonProduction = "\\.test\\.ts$|/testing/|/test/|\\.config\\.ts$";

/** Restricts a package to importing itself and the listed workspace packages. */
function boundary(directory: string, mayImport: string[]): Rule {
  const name = directory.split("/")[1];
  const allowed = [directory, ...mayImport.map((other) => `packages/${other}`)].join("|");
  return {
    name: `boundary-${name}`,
    comment: `${directory} may import only: ${mayImport.join(", ") || "no other package of this repository"}`,
    severity: "error",
    from: { path: `^${directory}/`, pathNot: nonProduction },
    to: { path: "^(packages|apps)/", pathNot: `^(${allowed})/` },
  };
}

/** Core packages depend only on their ports: no direct I/O, clock or process access. */
const core = "^packages/(diagnostics|kafka-protocol|raft-core|wal|broker|backup)/src/";
/** Node.js adapters for the core's ports, each exported as a subpath of its package. */
const nodeAdapters = "^packages/[^/]+/src/nodejs/";

const consoleServer = "^packages/console/src/server/";
/** The simulator's entry points for `packages/verification`. They are not published. */
const simulatorInternals = "^packages/simulator/src/internal(-sandbox)?\\.ts$";

const broker = "packages/broker/src";
/** The broker's subsystems from top to bottom. */
const brokerLayers = [
  "nodejs",
  "inspect",
  "node",
  "mirror",
  "schema-log",
  "queues",
  "schedule",
  "groups",
  "share",
  "transactions",
  "coordinator",
  "health",
  "backup",
  "partitions",
  "controller",
  "subsystem",
  "security",
  "requests",
  "peers",
  "metadata",
  "config",
  "metrics",
];
/** The directories of some subsystems from top to bottom. They import nothing else of their subsystem but `base`. */
const subsystemLayers: Record<string, Order> = {
  share: {
    layers: ["dead-letters", "handlers", "delivery", "state"],
    base: ["ports", "lag", "settings", "stall-watch", "findings"],
  },
  transactions: { layers: ["handlers", "coordinator", "delivery"], base: [] },
  partitions: {
    layers: ["handlers", "fetch", "produce", "compaction", "scrubber", "replica"],
    base: ["leader-hint", "partition-lookup", "services", "disk-space-warning"],
  },
  controller: {
    layers: ["subsystems", "handlers", "stall", "stop", "duties", "time", "quorum", "raft", "balance"],
    base: [],
  },
  requests: { layers: ["handlers", "session", "dispatch", "quotas"], base: [] },
};
/** The files besides `index.ts` and `subsystem.ts` that assemble a subsystem, and may therefore import all of it. */
const furtherEntries: Record<string, string[]> = { transactions: ["links"], partitions: ["maintenance"] };
/** The code that serves client requests. The rest of these subsystems is state, which knows nothing of requests. */
const statefulSubsystems = ["schema-log", "groups", "share", "transactions", "coordinator", "partitions", "controller"];
const requestCode = [
  "[^/]+/(handlers/|(index|subsystem)\\.ts$)",
  "controller/subsystems/",
  ...Object.entries(furtherEntries).map(([name, entries]) => `${name}/(${entries.join("|")})\\.ts$`),
  "partitions/(fetch/|produce/|services\\.ts$)",
  "share/dead-letters/",
];
/** The server's directories from top to bottom. */
const serverLayers = [
  "commands",
  "embedded",
  "node",
  "schema-registry",
  "admin",
  "telemetry",
  "adapters",
  "config",
  "data-dir",
];

const files = (names: string[]) => names.map((file) => `${file}\\.ts$`);
const directories = (names: string[]) => names.map((directory) => `${directory}/`);
const anyOf = (root: string, paths: string[]) => `^${root}/(${paths.join("|")})`;

/** Returns a rule that allows the paths `from` to import only the `allowed` paths of `root`. Type imports count. */
function onlyImports(name: string, root: string, from: string[], allowed: string[]): Rule {
  return {
    name,
    comment: "a layer may import only from the layers below it",
    severity: "error",
    from: { path: anyOf(root, from), pathNot: nonProduction },
    to: { path: `^${root}/`, pathNot: anyOf(root, allowed) },
  };
}

/** Returns the rules that allow each layer to import the layers below it and the base files. */
function ordered(name: string, root: string, { layers, base }: Order): Rule[] {
  return layers.map((layer, index) =>
    onlyImports(`${name}-${layer}`, root, directories([layer]), [...directories(layers.slice(index)), ...files(base)]),
  );
}

/** Returns a rule that rejects the files below `root` that match none of the `listed` paths. */
function unlisted(name: string, root: string, listed: string[]): Rule {
  return {
    name: `${name}-unlisted`,
    comment: "add a new directory to the layer order, here and in docs/internals/architecture.md",
    severity: "error",
    from: { path: `^${root}/`, pathNot: `${nonProduction}|${anyOf(root, listed)}` },
    to: {},
  };
}

/** Like `ordered`, for a whole source tree. Its entry points may import any layer. An unlisted file is an error. */
function layered(name: string, root: string, { entries, layers, base }: Order & { entries: string[] }): Rule[] {
  const all = [...directories(layers), ...files(base)];
  return [
    onlyImports(`${name}-entry-points`, root, files(entries), all),
    ...ordered(name, root, { layers, base }),
    onlyImports(`${name}-base`, root, files(base), files(base)),
    unlisted(name, root, [...files(entries), ...all]),
  ];
}

export const layerRules: Rule[] = [
  ...layered("broker", broker, {
    entries: ["index", "internal"],
    layers: brokerLayers,
    base: [
      "ports",
      "monitoring-ports",
      "checks",
      "errors",
      "finding",
      "finding-kinds",
      "map-concurrently",
      "data-dir-option",
    ],
  }),
  {
    name: "broker-subsystem-entry",
    comment: "a subsystem imports another only through its index.ts",
    severity: "error",
    from: { path: `^${broker}/([^/]+)/`, pathNot: nonProduction },
    to: { path: `^${broker}/[^/]+/`, pathNot: `^${broker}/($1/|[^/]+/index\\.ts$)` },
  },
  {
    name: "broker-state-without-requests",
    comment: "a subsystem's state imports neither its handlers nor the request and authorization code",
    severity: "error",
    from: {
      path: anyOf(broker, directories(statefulSubsystems)),
      pathNot: `${nonProduction}|${anyOf(broker, requestCode)}`,
    },
    to: { path: anyOf(broker, ["[^/]+/handlers/", "requests/", "security/"]) },
  },
  ...Object.entries(subsystemLayers).flatMap(([name, order]) => [
    ...ordered(`broker-${name}`, `${broker}/${name}`, order),
    unlisted(`broker-${name}`, `${broker}/${name}`, [
      ...directories(order.layers),
      ...files(["index", "subsystem", ...(furtherEntries[name] ?? []), ...order.base]),
    ]),
  ]),
  ...layered("server", "apps/server/src", {
    entries: ["index", "chronik"],
    layers: serverLayers,
    base: ["version"],
  }),
];

export const rules: { forbidden: Rule[]; options: ICruiseOptions } = {
  forbidden: [
    ...layerRules,
    boundary("packages/testkit", []),
    boundary("packages/console", [
      "client",
      "common",
      "credentials",
      "security",
      "broker",
      "kafka-protocol",
      "schema-registry",
      "diagnostics",
    ]),
    {
      name: "console-page-stands-alone",
      comment: "the console's page, timeline and API types import no back end, and no package but diagnostics",
      severity: "error",
      from: { path: "^packages/console/src/", pathNot: consoleServer },
      to: { path: `${consoleServer}|^packages/(?!console/|diagnostics/)` },
    },
    {
      name: "console-server-without-page",
      comment: "the console's back end shares only api.ts and the timeline's model with the page",
      severity: "error",
      from: { path: consoleServer },
      to: {
        path: "^packages/console/",
        pathNot: `${consoleServer}|/src/(api|timeline/(timeline|reported-events))\\.ts$`,
      },
    },
    {
      name: "console-server-only-in-server",
      comment: "packages that use the timeline must not bundle the console's back end",
      severity: "error",
      from: { path: "^packages/(?!console/)" },
      to: { path: consoleServer },
    },
    boundary("packages/crc32c", []),
    boundary("packages/schema-registry", []),
    boundary("packages/kafka-protocol", ["crc32c"]),
    boundary("packages/diagnostics", []),
    boundary("packages/raft-core", []),
    boundary("packages/wal", ["crc32c", "raft-core", "diagnostics"]),
    boundary("packages/transport-tcp", ["raft-core", "wal", "diagnostics"]),
    boundary("packages/raft-node", ["crc32c", "raft-core", "transport-tcp", "wal"]),
    boundary("packages/broker", ["common", "kafka-protocol", "raft-core", "wal", "diagnostics"]),
    {
      name: "broker-bundles-only-codecs-and-text",
      comment:
        "common needs Node.js, so only two Node.js files of the broker import it, for its codecs and text reader",
      severity: "error",
      from: { path: `^${broker}/`, pathNot: `${nonProduction}|/nodejs/(node-ports|directory-identity)\\.ts$` },
      to: { path: "^packages/common/" },
    },
    boundary("packages/simulator", [
      "client",
      "common",
      "console",
      "schema-registry",
      "broker",
      "transport-tcp",
      "wal",
      "kafka-protocol",
      "diagnostics",
    ]),
    {
      name: "simulator-publishes-no-test-code",
      comment: "the published code of the simulator imports neither test code nor the internal entry points",
      severity: "error",
      from: { path: "^packages/simulator/src/", pathNot: `${nonProduction}|${simulatorInternals}` },
      to: { path: `^packages/simulator/.*/testing/|${simulatorInternals}|^packages/testkit/|/@?vitest/` },
    },
    boundary("packages/verification", [
      "simulator",
      "testkit",
      "backup",
      "client",
      "common",
      "console",
      "broker",
      "transport-tcp",
      "wal",
      "raft-core",
      "kafka-protocol",
      "crc32c",
    ]),
    {
      name: "verification-through-simulator-entry",
      comment: "verification imports the simulator only through its internal entry points, also in tests",
      severity: "error",
      from: { path: "^packages/verification/" },
      to: { path: "^packages/simulator/", pathNot: simulatorInternals },
    },
    {
      name: "packages-without-verification",
      comment: "verification is never shipped, so no other package imports it, not even in tests",
      severity: "error",
      from: { path: "^(packages/(?!verification/)|apps/)" },
      to: { path: "^packages/verification/" },
    },
    boundary("packages/chaos-cli", [
      "testkit",
      "console",
      "client",
      "common",
      "kafka-protocol",
      "queue",
      "wal",
      "diagnostics",
    ]),
    boundary("packages/common", ["kafka-protocol"]),
    boundary("packages/credentials", ["common", "kafka-protocol"]),
    boundary("packages/security", [
      "credentials",
      "common",
      "broker",
      "transport-tcp",
      "kafka-protocol",
      "diagnostics",
    ]),
    boundary("packages/client", ["credentials", "common", "kafka-protocol", "diagnostics"]),
    boundary("packages/queue", ["client", "common", "kafka-protocol"]),
    boundary("packages/cli", [
      "backup",
      "client",
      "common",
      "broker",
      "kafka-protocol",
      "schema-registry",
      "diagnostics",
    ]),
    boundary("packages/kafka-import", ["common", "broker", "wal", "kafka-protocol", "diagnostics"]),
    boundary("packages/backup", ["broker", "wal", "kafka-protocol", "crc32c", "diagnostics"]),
    boundary("apps/server", [
      "backup",
      "kafka-import",
      "schema-registry",
      "cli",
      "client",
      "common",
      "credentials",
      "security",
      "console",
      "broker",
      "transport-tcp",
      "wal",
      "raft-core",
      "kafka-protocol",
      "crc32c",
      "diagnostics",
    ]),
    {
      name: "transport-imports-types-only",
      comment: "transport-tcp carries the messages of raft-core and wal; it runs none of their code",
      severity: "error",
      from: { path: "^packages/transport-tcp/src/", pathNot: nonProduction },
      to: { path: "^packages/(raft-core|wal)/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "wal-imports-raft-types-only",
      comment: "wal provides a log for Raft and runs none of raft-core's code",
      severity: "error",
      from: { path: "^packages/wal/src/", pathNot: nonProduction },
      to: { path: "^packages/raft-core/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "core-without-node",
      comment: "core packages do I/O only through ports; their Node.js adapters are in nodejs/",
      severity: "error",
      from: { path: core, pathNot: `${nonProduction}|${nodeAdapters}` },
      to: { dependencyTypes: ["core"] },
    },
    {
      name: "core-without-its-adapters",
      comment: "only internal.ts, which no module of its own package imports, may re-export an adapter",
      severity: "error",
      from: { path: core, pathNot: `${nonProduction}|${nodeAdapters}|/src/internal\\.ts$` },
      to: { path: nodeAdapters },
    },
    {
      name: "sockets-only-through-port",
      comment: "transport-tcp uses sockets only through its port, so that simulations can replace them",
      severity: "error",
      from: {
        path: "^packages/transport-tcp/src/",
        pathNot: `${nonProduction}|/(node-sockets|receive)\\.ts$|/src/secure/`,
      },
      to: { path: "^(node:)?(net|tls)$" },
    },
    {
      name: "packages-without-tools",
      comment: "tools may import packages, but not the reverse, not even in tests",
      severity: "error",
      from: { path: "^(packages|apps)/" },
      to: { path: "^tools/" },
    },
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
      from: { path: "^(packages|apps)/[^/]+/src/", pathNot: nonProduction },
      to: { path: "\\.test\\.ts$" },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    exclude: { path: "/dist/|/generated/" },
    skipAnalysisNotInRules: true,
    tsPreCompilationDeps: true,
    detectJSDocImports: false,
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["source", "import", "node", "default"],
      // No files change during a run.
      cachedInputFileSystem: { cacheDuration: 600_000 },
    },
  },
};
