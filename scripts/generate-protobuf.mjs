// Compiles the .proto files of the packages into static ESM code without reflection, and its declarations. The output
// is not committed. Installs, builds, checks and tests run this first. It does nothing if the output is current.
// This is JavaScript for the reason given in prepare.mjs.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { root } from "./bootstrap.mjs";

/** Generated code looks up its types in a process-wide named root, so each `rootName` must be unique. */
const TARGETS = [
  { name: "metadata", rootName: "chronik_metadata_v1", home: "packages/broker", output: "src/metadata/generated" },
  { name: "peer", rootName: "chronik_peer_v1", home: "packages/transport-tcp", output: "src/generated" },
];

const OPTIONS = [
  ["--target", "static-module", "--wrap", "esm", "--force-number"],
  // The runtime comes through the package's protobuf.ts, where 64-bit fields are plain numbers.
  ["--dependency", "../protobuf.ts"],
  ["create", "verify", "convert", "delimited", "typeurl", "service"].map((unused) => `--no-${unused}`),
].flat();

if (import.meta.main) await setup();

/** Also the global setup of Vitest. */
export async function setup() {
  for (const target of TARGETS) await generate(target);
}

/** @param {(typeof TARGETS)[number]} target */
async function generate({ name, rootName, home, output }) {
  const sources = readdirSync(join(root, home, "proto"))
    .filter((file) => file.endsWith(".proto"))
    .sort()
    .map((file) => join(root, home, "proto", file));
  const base = join(root, home, output, name);
  const [code, declarations, stamp] = [`${base}.js`, `${base}.d.ts`, `${base}.sha256`];
  const hash = createHash("sha256");
  // package.json has the version of the compiler.
  for (const file of [...sources, import.meta.filename, join(root, "package.json")]) {
    hash.update(readFileSync(file));
  }
  const wanted = hash.digest("hex");
  if ([code, declarations, stamp].every(existsSync) && readFileSync(stamp, "utf8") === wanted) return;

  const { default: pbjs } = await import("protobufjs-cli/pbjs.js");
  const { default: pbts } = await import("protobufjs-cli/pbts.js");
  const options = [...OPTIONS, "--root", rootName, "--out", code];
  mkdirSync(join(root, home, output), { recursive: true });
  // pbts reads the types from comments; the code that ships has none.
  await promisify(pbjs.main)([...options, ...sources]);
  await promisify(pbts.main)(["--out", declarations, code]);
  await promisify(pbjs.main)([...options, "--no-comments", ...sources]);
  // pbts imports the whole library and Long. Only the types are needed, and 64-bit fields are plain numbers.
  const text = readFileSync(declarations, "utf8")
    .replace(/^import Long = require\("long"\);\n/m, "")
    .replace(/^import \* as \$protobuf from "protobufjs";$/m, 'import type * as $protobuf from "protobufjs";');
  writeFileSync(declarations, text);
  writeFileSync(stamp, wanted);
}
