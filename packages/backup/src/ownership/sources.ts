/** Finds the other backups from which a cluster borrows records. */
import { type MetadataImage, storedTopics } from "@chronik/broker/internal";
import { dataKey, roundOfDataKey, sourceOfObject } from "../bucket/bucket.ts";
import { clusterDirectory, headOf } from "../bucket/catalog.ts";
import { clip, type Span } from "../bucket/chain.ts";
import { decodeSealed } from "../sealed/sealed-index.ts";
import { notesOf, type SourceNote } from "./notes.ts";

/** Returns the locations of the other backups that hold these spans, each with its `SourceNote.packRound`. */
export function sourcesOfSpans(spans: readonly Span[]): Map<string, number> {
  const sources = new Map<string, number>();
  // A page is never older than the spans that it lists, and the page of a segment lists no packs.
  for (const { object } of spans) {
    const source = sourceOfObject(object);
    const packRound = roundOfDataKey(dataKey(object)) ?? 0;
    if (source !== null) sources.set(source, Math.max(sources.get(source) ?? 0, packRound));
  }
  return sources;
}

/** Like {@link sourcesOfSpans}, for the tiered records of all partitions, including those of deleted topics. */
export function borrowedSources(image: MetadataImage, clusterId: string): Map<string, number> {
  const directory = clusterDirectory(clusterId, image);
  const partitions = [...storedTopics(image)].flatMap((topic) => topic.partitions);
  return sourcesOfSpans(
    partitions.flatMap(({ sealed, tieredStartOffset }) => {
      if (sealed === undefined || tieredStartOffset === undefined) return [];
      const { spans, endOffset } = decodeSealed(sealed, directory);
      return clip(spans, tieredStartOffset, endOffset);
    }),
  );
}

/** Returns the latest point of the cluster of which this one is a fork, until it has a point of its own. */
export function originalOf(
  image: MetadataImage,
  clusterId: string,
): { readonly directory: string; readonly round: number } | null {
  const directory = image.backupHead?.slice(0, image.backupHead.indexOf("/") + 1) ?? "";
  const head = directory === clusterDirectory(clusterId, image) ? null : headOf(image, directory);
  return head === null ? null : { directory, round: head.round };
}

/** Returns the first notes for the sources that the cluster has not recorded yet, as after a fork or an upgrade. */
export function unrecordedSources(image: MetadataImage, clusterId: string): Map<string, SourceNote> {
  const notes = notesOf(image, "source");
  const original = originalOf(image, clusterId);
  const isOriginal = (location: string) => `${location.split("?")[0]}/`.endsWith(`/${original?.directory}`);
  const unrecorded = new Map<string, SourceNote>();
  for (const [location, packRound] of borrowedSources(image, clusterId)) {
    const known = notes.get(location);
    if (known?.clusterId === clusterId) continue;
    unrecorded.set(location, { clusterId, round: isOriginal(location) ? original?.round : known?.round, packRound });
  }
  return unrecorded;
}
