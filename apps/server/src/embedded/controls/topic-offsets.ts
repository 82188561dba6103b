import { EARLIEST, ISOLATION, type IsolationLevel, LATEST } from "@chronik/client";
import { listOffsets } from "@chronik/kafka-protocol";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError } from "./retry.ts";
import type { PartitionLocation } from "./topic-partitions.ts";

/** The readable offset range of a partition: `start` inclusive, `end` exclusive. */
export interface ReadablePart extends PartitionLocation {
  readonly start: number;
  readonly end: number;
}

/** Returns the readable range of each partition, in the same order. */
export async function readableParts(
  nodes: LocalNodes,
  locations: readonly PartitionLocation[],
  isolation: IsolationLevel = "read_uncommitted",
): Promise<ReadablePart[]> {
  const starts = await lookUp(nodes, locations, { timestamp: EARLIEST, isolation });
  const ends = await lookUp(nodes, locations, { timestamp: LATEST, isolation });
  return locations.map((location) => ({ ...location, start: starts.get(location)!, end: ends.get(location)! }));
}

async function lookUp(
  nodes: LocalNodes,
  locations: readonly PartitionLocation[],
  { timestamp, isolation }: { readonly timestamp: number; readonly isolation: IsolationLevel },
): Promise<ReadonlyMap<PartitionLocation, number>> {
  const offsets = new Map<PartitionLocation, number>();
  for (const [leader, led] of Map.groupBy(locations, (location) => location.leader)) {
    const partitions = led.map(({ partition }) => ({ partitionIndex: partition, timestamp }));
    const response = await nodes.request(leader, listOffsets, {
      replicaId: -1,
      isolationLevel: ISOLATION[isolation],
      topics: [{ name: led[0]!.topic, partitions }],
    });
    for (const [at, location] of led.entries()) {
      const found = response.topics[0]!.partitions[at]!;
      expectNoError(`cannot list the offsets of ${location.topic}-${location.partition}`, found);
      offsets.set(location, found.offset);
    }
  }
  return offsets;
}
