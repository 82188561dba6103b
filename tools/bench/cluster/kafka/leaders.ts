import { fetchTopicMetadata } from "../../../../packages/chaos-cli/src/metadata.ts";
import { waitFor } from "../../../../packages/chaos-cli/src/wait-for.ts";
import { type Contender, endpointOf } from "./contenders.ts";
import { FLOOR } from "./references.ts";

const METADATA_MS_MAX = 10_000;
const LEADERS_MS_MAX = 120_000;

export interface Topic {
  readonly name: string;
  readonly partitions: number;
  readonly configs?: Readonly<Record<string, string | number>>;
}

/** Returns the id of each partition's leader. */
export async function findLeaders(server: Contender, { name: topic, partitions: length }: Topic): Promise<number[]> {
  // Every node of the floor accepts every partition.
  if (server.name === FLOOR) return Array.from({ length }, (_, index) => 1 + (index % server.bootstrapServers.length));
  return waitFor({ what: `the leaders of ${topic}`, timeoutMs: LEADERS_MS_MAX, pollMs: 500 }, async () => {
    const { partitions } = await fetchTopicMetadata(endpointOf(server), { topic, timeoutMs: METADATA_MS_MAX });
    const led = partitions.filter(({ leader }) => leader > 0).sort((a, b) => a.partition - b.partition);
    return led.length === length ? led.map(({ leader }) => leader) : undefined;
  });
}

/** Returns the partitions that each node leads, by node id. */
export async function groupByLeader(server: Contender, topic: Topic): Promise<Map<number, number[]>> {
  const leaders = await findLeaders(server, topic);
  return Map.groupBy(leaders.keys(), (partition) => leaders[partition]!);
}
