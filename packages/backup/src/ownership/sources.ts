/** Finds the other backups from which a cluster borrows records. */
import { type MetadataImage, storedTopics } from "@chronik/broker/internal";
import { dataKey, roundOfDataKey, sourceOfObject } from "../bucket/bucket.ts";
import { clusterDirectory, headOf } from "../bucket/catalog.ts";
import { clip, type Span } from "../bucket/chain.ts";
import { decodeSealed } from "../sealed/sealed-index.ts";
import { notesOf, type SourceNote } from "./notes.ts";

export function sourcesOfSpans(spans: readonly Span[]): Set<string> {
  return new Set(spans.flatMap(({ object }) => sourceOfObject(object) ?? []));
}

/**
 * Returns the locations of the backups from which the partitions read, including those of deleted topics, each with its
 * `SourceNote.packRound`.
 */
export function borrowedSources(image: MetadataImage, clusterId: string): Map<string, number> {
  const directory = clusterDirectory(clusterId, image);
  const sources = new Map<string, number>();
  for (const { partitions } of storedTopics(image)) {
    for (const { sealed, tieredStartOffset } of partitions) {
      if (sealed === undefined || tieredStartOffset === undefined) continue;
      const { spans, endOffset } = decodeSealed(sealed, directory);
      // A page is never older than the spans that it lists, and the page of a segment lists no packs.
      for (const { object } of clip(spans, tieredStartOffset, endOffset)) {
        const source = sourceOfObject(object);
        const packRound = roundOfDataKey(dataKey(object)) ?? 0;
        if (source !== null) sources.set(source, Math.max(sources.get(source) ?? 0, packRound));
      }
    }
  }
  return sources;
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
