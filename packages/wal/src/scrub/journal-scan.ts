import type { DurableFile } from "../journal/files.ts";
import { alignedToSector, GROUP_HEADER_BYTES } from "../journal/layout.ts";
import { groupHeaderOf, isGroupIntact } from "../journal/scan.ts";
import type { Disk } from "../ports.ts";
import type { Task } from "../tasks/index.ts";
import { type Corruption, confirmedVerdictOf, type ScannedFile, ScanReader } from "./scan.ts";

/** Verifies the groups that the next startup reads. Returns the first corruption, or null. */
export function* scanJournalFiles(
  { disk, files }: { readonly disk: Disk; readonly files: readonly DurableFile[] },
  stepBytes: number,
): Task<Corruption | null> {
  for (const file of files) {
    const verdict = yield* confirmedVerdictOf(() => scanGroups({ ...file, disk, stepBytes }));
    if (typeof verdict !== "string") return verdict;
  }
  return null;
}

function* scanGroups(file: ScannedFile & DurableFile): Task {
  const reader: ScanReader = new ScanReader(file);
  let position = 0;
  let next: number | null = null;
  while (next === null || next <= file.lastSequence) {
    const header = groupHeaderOf(yield* reader.read(position, GROUP_HEADER_BYTES), file.number);
    if (header === null || (next !== null && header.firstSequence !== next)) {
      reader.corrupt(position, "no group starts here");
    }
    const group = yield* reader.read(position, GROUP_HEADER_BYTES + header.frameBytes);
    if (!isGroupIntact(group, header)) reader.corrupt(position, "the checksum of the group does not match");
    position += alignedToSector(group.length);
    next = header.firstSequence + header.frameCount;
  }
}
