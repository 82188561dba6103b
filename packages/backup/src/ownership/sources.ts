/** Finds the other backups from which a cluster borrows records. */
import { type MetadataImage, storedTopics } from "@chronik/broker/internal";
import { sourceOfObject } from "../bucket/bucket.ts";
import { clusterDirectory, headOf } from "../bucket/catalog.ts";
import { clip, type Span } from "../bucket/chain.ts";
import { decodeSealed } from "../sealed/sealed-index.ts";
import { notesOf, type SourceNote } from "./notes.ts";

export function sourcesOfSpans(spans: readonly Span[]): Set<string> {
  return new Set(spans.flatMap(({ object }) => sourceOfObject(object) ?? []));
}

/** Returns the locations of the backups from which the partitions read, including those of deleted topics. */
export function borrowedSources(image: MetadataImage, clusterId: string): Set<string> {
  const directory = clusterDirectory(clusterId, image);
  const sources = new Set<string>();
  for (const { partitions } of storedTopics(image)) {
    for (const { sealed, tieredStartOffset } of partitions) {
      if (sealed === undefined || tieredStartOffset === undefined) continue;
      const { spans, endOffset } = decodeSealed(sealed, directory);
      for (const source of sourcesOfSpans(clip(spans, tieredStartOffset, endOffset))) sources.add(source);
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
  const locations = [...borrowedSources(image, clusterId)].filter((each) => notes.get(each)?.clusterId !== clusterId);
  return new Map(
    locations.map((each) => [each, { clusterId, round: isOriginal(each) ? original?.round : notes.get(each)?.round }]),
  );
}
