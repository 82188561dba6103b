// Compiles proto/*.proto into src/generated: static ESM code without reflection, and its declarations.
//
// Usage: `node scripts/generate.mjs [output directory]`
//
// The output is committed. A test regenerates and compares it, so the two cannot drift apart.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import pbjs from "protobufjs-cli/pbjs.js";
import pbts from "protobufjs-cli/pbts.js";

const home = dirname(dirname(fileURLToPath(import.meta.url)));

const options = [
  ["--target", "static-module", "--wrap", "esm", "--force-number"],
  // The runtime comes through src/protobuf.ts, where 64-bit fields are plain numbers.
  ["--dependency", "../protobuf.ts"],
  // Use a private root: generated code finds its types through the root, and the default one is process-wide.
  ["--root", "chronik_peer_v1"],
  ["create", "verify", "convert", "delimited", "typeurl", "service"].map((unused) => `--no-${unused}`),
].flat();

const directory = resolve(process.argv[2] ?? join(home, "src", "generated"));
const code = join(directory, "peer.js");
const declarations = join(directory, "peer.d.ts");
const sources = readdirSync(join(home, "proto"))
  .filter((name) => name.endsWith(".proto"))
  .sort()
  .map((name) => join(home, "proto", name));

mkdirSync(directory, { recursive: true });
// pbts reads the types from comments; the code that ships has none.
await promisify(pbjs.main)([...options, "--out", code, ...sources]);
await promisify(pbts.main)(["--out", declarations, code]);
await promisify(pbjs.main)([...options, "--no-comments", "--out", code, ...sources]);

// pbts imports the whole library and Long. Only the types are needed, and 64-bit fields are plain numbers.
const text = readFileSync(declarations, "utf8")
  .replace(/^import Long = require\("long"\);\n/m, "")
  .replace(/^import \* as \$protobuf from "protobufjs";$/m, 'import type * as $protobuf from "protobufjs";');
writeFileSync(declarations, text);
