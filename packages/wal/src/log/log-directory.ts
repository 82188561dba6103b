import { withFile } from "../file-io.ts";
import type { Disk } from "../ports.ts";
import { isSegmentFileName, PARTITION_METADATA, partitionMetadata, segmentFileName } from "./kafka-files.ts";
import { Segment } from "./segment.ts";
import type { SegmentHome } from "./segment-state.ts";
import { SegmentStore } from "./segment-store.ts";

/** Creates a log's directory, which must not exist, with one empty segment. */
export function createLogDirectory(home: SegmentHome, topicId: string, startOffset: number): SegmentStore {
  const { disk } = home.context;
  disk.makeFolder(home.directory);
  const metadata = partitionMetadata(topicId);
  withFile(disk, `${home.directory}/${PARTITION_METADATA}`, "create", (file) => file.write([metadata], 0));
  return new SegmentStore(home, [Segment.create(home, startOffset)]);
}

/**
 * Recreates a log's directory, keeping files that are already correct. After a restart with thousands of new partitions
 * nearly all are, and removing and recreating them would take a minute.
 */
export function recreateLogDirectory(home: SegmentHome, topicId: string, startOffset: number): SegmentStore {
  const { disk } = home.context;
  const metadata = partitionMetadata(topicId);
  const kept = [segmentFileName(startOffset, "log"), PARTITION_METADATA];
  const names = disk.list(home.directory);
  if (
    !kept.every((name) => names.includes(name)) ||
    !holds(disk, `${home.directory}/${PARTITION_METADATA}`, metadata)
  ) {
    disk.remove(home.directory);
    return createLogDirectory(home, topicId, startOffset);
  }
  for (const name of names) if (!kept.includes(name)) disk.remove(`${home.directory}/${name}`);
  return new SegmentStore(home, [Segment.empty(home, startOffset)]);
}

function holds(disk: Disk, path: string, bytes: Uint8Array): boolean {
  return withFile(disk, path, "read", (file) => {
    if (file.size() !== bytes.length) return false;
    const found = new Uint8Array(bytes.length);
    file.read(found, 0);
    return found.every((byte, at) => byte === bytes[at]);
  });
}

/** Removes all segment files except those with the given base offsets, including unfinished replacements. */
export function removeOtherSegments(home: SegmentHome, baseOffsets: ReadonlySet<number>): void {
  const { disk } = home.context;
  for (const name of disk.list(home.directory)) {
    const kept = baseOffsets.has(Number.parseInt(name, 10)) && !name.endsWith(".cleaned");
    if (isSegmentFileName(name) && !kept) disk.remove(`${home.directory}/${name}`);
  }
}
