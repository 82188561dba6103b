/**
 * Records the formats that this version writes. Run it once per release:
 *
 * `node --conditions=source packages/verification/test/releases/record.ts 0.1.0`
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodeSamples, recordFiles } from "./formats.ts";

const [version] = process.argv.slice(2);
if (version === undefined || !/^\d+\.\d+\.\d+$/.test(version))
  throw new Error("missing release version, such as 0.1.0");
const file = join(import.meta.dirname, `${version}.json`);
writeFileSync(file, `${JSON.stringify({ ...encodeSamples(), files: recordFiles() }, null, 2)}\n`);
console.log(`wrote ${file}`);
