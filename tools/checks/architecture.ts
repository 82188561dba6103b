// Checks the dependency rules between packages, and that core packages use clocks, randomness and timers only through
// ports. Each rule is first tested against deliberate violations, so that a check that finds nothing cannot pass.
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, relative } from "node:path";
import { cruise, type ICruiseResult, type IModule } from "dependency-cruiser";
import { root } from "../../scripts/bootstrap.mjs";
import { layerRules, type Rule, rules } from "./import-rules.ts";

const MODULES_MIN = 50;
const coreDirectories = ["kafka-protocol", "raft-core", "wal", "broker"].map((name) =>
  join(root, "packages", name, "src"),
);
/** `new Date(atMs)` only converts a time that the caller already has. */
const impure =
  /\bDate\b(?!(?<=new Date)\(\w+Ms\))|\bMath\.random\b|\b(?:setTimeout|setInterval|setImmediate|queueMicrotask|structuredClone)\s*\(|\bprocess\.|\bperformance\.|\bcrypto\.|\bglobalThis\./;
/** A simulator coverage mark, which builds strip. No other use of a global is allowed. */
const mark = /^\s*SIMULATION: globalThis\.chronikSometimes\?\.\(""\);$/;

interface Violation {
  readonly rule: { readonly name: string };
  readonly from: string;
  readonly to: string;
}

process.chdir(root);
const failures: string[] = [];

const selfTest = await violationsIn("tools/checks/architecture-violations");
for (const rule of [
  ...layerRules.map(({ name }) => name),
  "console-page-stands-alone",
  "console-server-without-page",
  "console-server-only-in-server",
  "simulator-publishes-no-test-code",
  "verification-through-simulator-entry",
  "packages-without-verification",
  "core-without-node",
  "boundary-raft-core",
  "transport-imports-types-only",
  "sockets-only-through-port",
  "packages-without-tools",
  "no-cycles",
  "resolvable",
]) {
  if (!selfTest.names.has(rule))
    failures.push(`self-test failed: the deliberate violation of "${rule}" was not detected`);
}
for (const line of [
  "const now = Date.now();",
  "const now = new Date();",
  "SIMULATION: globalThis.chronikSometimes = null;",
]) {
  if (!isImpure(line)) failures.push(`self-test failed: the purity check missed: ${line}`);
}

const real = await violationsIn("packages", "apps");
if (real.moduleCount < MODULES_MIN)
  failures.push(`only ${real.moduleCount} modules were read; expected at least ${MODULES_MIN}`);
failures.push(...real.messages);
for (const directory of coreDirectories) failures.push(...impureLines(directory));

if (failures.length > 0) {
  console.error(failures.join("\n"));
  console.error(`architecture: ${failures.length} violations`);
  process.exit(1);
}
console.log(
  `architecture: ${real.moduleCount} modules, no violations; ${selfTest.names.size} deliberate violations detected`,
);

async function violationsIn(
  ...directories: string[]
): Promise<{ moduleCount: number; names: Set<string>; messages: string[] }> {
  const isSelfTest = directories[0] === "tools/checks/architecture-violations";
  const ruleSet = { forbidden: isSelfTest ? rules.forbidden.map(retarget) : rules.forbidden };
  // The deliberate violations import entry points, whose own imports need not be read.
  const maxDepth = isSelfTest ? 2 : 0;
  const result = await cruise(
    directories,
    { ...rules.options, ruleSet, validate: true, maxDepth },
    rules.options.enhancedResolveOptions,
  );
  const { summary, modules } = result.output as ICruiseResult;
  const violations = [...summary.violations, ...findCycles(modules)];
  return {
    moduleCount: summary.totalCruised,
    names: new Set(violations.map((violation) => violation.rule.name)),
    messages: violations.map((violation) => `${violation.rule.name}: ${violation.from} → ${violation.to}`),
  };
}

/** Finds import cycles in one pass. The `circular` rule of dependency-cruiser searches the graph for every import. */
function findCycles(modules: IModule[]): Violation[] {
  const unvisited = new Map(modules.map(({ source, dependencies }) => [source, dependencies]));
  const cycles: Violation[] = [];
  const visit = (file: string, path: string[]): void => {
    const start = path.indexOf(file);
    if (start >= 0) cycles.push({ rule: { name: "no-cycles" }, from: path.slice(start).join(" → "), to: file });
    const dependencies = unvisited.get(file) ?? [];
    unvisited.delete(file);
    for (const { resolved } of dependencies) visit(resolved, [...path, file]);
  };
  for (const file of unvisited.keys()) visit(file, []);
  return cycles;
}

/** Applies a rule to the files with deliberate violations. */
function retarget(rule: Rule): Rule {
  return rule.from.path ? { ...rule, from: { path: "^tools/checks/architecture-violations/" } } : rule;
}

function impureLines(directory: string): string[] {
  const found: string[] = [];
  for (const file of sourcesBelow(directory)) {
    const lines = readFileSync(file, "utf8").split("\n");
    lines.forEach((line, index) => {
      const code = line
        .replace(/^\s*(\*|\/\/|\/\*).*$/, "")
        .replace(/"(?:[^"\\]|\\.)*"/g, '""')
        .replace(/\/\/.*$/, "");
      if (impure.test(code) && !mark.test(code))
        found.push(`impure: ${relative(root, file)}:${index + 1}: ${line.trim()}`);
    });
  }
  return found;
}

function isImpure(line: string): boolean {
  const code = line
    .replace(/^\s*(\*|\/\/|\/\*).*$/, "")
    .replace(/"(?:[^"\\]|\\.)*"/g, '""')
    .replace(/\/\/.*$/, "");
  return impure.test(code) && !mark.test(code);
}

function sourcesBelow(directory: string): string[] {
  return readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    if (statSync(path).isDirectory())
      return ["testing", "generated", "nodejs"].includes(name) ? [] : sourcesBelow(path);
    return /\.ts$/.test(name) && !/\.test\.ts$/.test(name) ? [path] : [];
  });
}
