import type { Task } from "../tasks/index.ts";
import { type Corruption, confirmedVerdictOf, type ScannedFile, ScanReader } from "./scan.ts";

/** Verifies a small file without a checksum against its known contents. Returns its corruption, or null. */
export function* scanKnownFile(file: ScannedFile, contents: Uint8Array): Task<Corruption | null> {
  const verdict = yield* confirmedVerdictOf(function* () {
    const reader = new ScanReader(file);
    const found = yield* reader.read(0, contents.length);
    const position = found.findIndex((byte, at) => byte !== contents[at]);
    if (position >= 0) reader.corrupt(position, "the file has changed since the node started");
    if (reader.sizeBytes > contents.length)
      reader.corrupt(contents.length, "the file has grown since the node started");
  });
  return typeof verdict === "string" ? null : verdict;
}
