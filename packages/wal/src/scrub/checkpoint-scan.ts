import { checkpointProblem } from "../checkpoint/checkpoint.ts";
import type { Task } from "../tasks/index.ts";
import { type Corruption, confirmedVerdictOf, type ScannedFile, ScanReader } from "./scan.ts";

/** Verifies the checkpoint file, if there is one. Returns its corruption, or null. */
export function* scanCheckpoint(file: ScannedFile): Task<Corruption | null> {
  if (!file.disk.exists(file.path)) return null;
  const verdict = yield* confirmedVerdictOf(function* () {
    const reader = new ScanReader(file);
    const problem = checkpointProblem(yield* reader.read(0, reader.sizeBytes));
    if (problem !== null) reader.corrupt(0, problem);
  });
  return typeof verdict === "string" ? null : verdict;
}
