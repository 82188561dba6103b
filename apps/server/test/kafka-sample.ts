import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync } from "node:zlib";

/** Written by Apache Kafka 4.4: `npm run verify clients -- import --sample <file> [--share-groups]`. */
const SAMPLES = { general: "kafka-data-dir.json.br", shareGroups: "kafka-share-groups-dir.json.br" };

/** A writable copy of the data directory of a stopped Kafka broker, inside a scratch directory. */
export class KafkaSample {
  readonly #parent = mkdtempSync(join(tmpdir(), "chronik-kafka-"));
  readonly path = join(this.#parent, "kafka");

  constructor(contents: keyof typeof SAMPLES = "general") {
    const sample = fileURLToPath(new URL(SAMPLES[contents], import.meta.url));
    const files = JSON.parse(brotliDecompressSync(readFileSync(sample)).toString()) as Record<string, string>;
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
