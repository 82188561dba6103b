import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync } from "node:zlib";

/** Written by Apache Kafka 4.4: `npm run verify clients -- import --sample <this file>`. */
const SAMPLE = fileURLToPath(new URL("kafka-data-dir.json.br", import.meta.url));

/** A writable copy of the data directory of a stopped Kafka broker, inside a scratch directory. */
export class KafkaSample {
  readonly #parent = mkdtempSync(join(tmpdir(), "chronik-kafka-"));
  readonly path = join(this.#parent, "kafka");

  constructor() {
    const files = JSON.parse(brotliDecompressSync(readFileSync(SAMPLE)).toString()) as Record<string, string>;
    for (const [name, hex] of Object.entries(files)) {
      const path = join(this.path, name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, Buffer.from(hex, "hex"));
    }
  }

  /** Returns a path next to the data directory. */
  beside(name: string): string {
    return join(this.#parent, name);
  }

  remove(): void {
    rmSync(this.#parent, { recursive: true });
  }
}
