import { errorCodes, offsetFetch } from "@chronik/kafka-protocol";
import type { CommittedOperation } from "../history/operation.ts";
import type { RequestOutcome } from "./broker-connection.ts";
import type { ClusterClient } from "./cluster-client.ts";
import type { CoordinatorLink } from "./coordinator-link.ts";
import { errorName } from "./produce-errors.ts";

/** A client's connection to a group that consumes one topic. */
export interface GroupContext {
  readonly cluster: ClusterClient;
  readonly link: CoordinatorLink;
  readonly group: string;
  readonly topic: string;
}

/** Parameters of an OffsetFetch request. */
export interface CommittedOffsetsQuery extends GroupContext {
  readonly partitions: readonly number[];
  /** Generation of the requesting member; null for a non-member that reads while the cluster is healthy. */
  readonly generation: number | null;
  /** Set for members that use the consumer protocol. `generation` is then the member epoch. */
  readonly memberId?: string;
}

/**
 * Fetches a group's committed offsets by partition (−1 if none). Reports null on failure, and records the reads as
 * failed.
 */
export function fetchCommitted(
  query: CommittedOffsetsQuery,
  done: (offsets: ReadonlyMap<number, number> | null) => void,
): void {
  const { cluster, link, group, topic, partitions, generation, memberId } = query;
  const { history } = cluster;
  const reads: CommittedOperation[] = partitions.map((partition) =>
    history.invoke(cluster.id, { f: "committed", group, topic, partition, generation }),
  );
  link.send({
    api: offsetFetch,
    body: (version) => {
      const wanted = { name: topic, topicId: cluster.metadata.topicId(topic), partitionIndexes: [...partitions] };
      const stable = version >= 7 && { requireStable: true };
      const member = memberId !== undefined && generation !== null && { memberId, memberEpoch: generation };
      const groups = [{ groupId: group, topics: [wanted], ...member }];
      return version >= 8
        ? { groups, ...stable }
        : { groupId: group, topics: [{ name: topic, partitionIndexes: [...partitions] }], ...stable };
    },
    done: (response) => {
      const offsets = offsetsIn(response, partitions, (error) => link.noteError(error));
      for (const read of reads) {
        if (typeof offsets === "string") history.fail(read, offsets);
        else history.ok(read, offsets.get(read.partition));
      }
      done(typeof offsets === "string" ? null : new Map([...offsets].map(([at, { offset }]) => [at, offset])));
    },
  });
}

interface Committed {
  readonly offset: number;
  readonly metadata: string;
}

/** Returns the committed offsets, or the reason for the failure. */
function offsetsIn(
  response: RequestOutcome<typeof offsetFetch>,
  partitions: readonly number[],
  noteError: (error: number) => void,
): Map<number, Committed> | string {
  if (response.kind !== "responded") return response.reason;
  const group = response.version >= 8 ? response.body.groups[0] : response.body;
  const errorCode = group?.errorCode ?? errorCodes.UNKNOWN_SERVER_ERROR;
  const found = group?.topics[0]?.partitions ?? [];
  const failure = [errorCode, ...found.map((partition) => partition.errorCode)].find(
    (code) => code !== errorCodes.NONE,
  );
  if (failure !== undefined) {
    noteError(failure);
    return errorName(failure);
  }
  const offsets = new Map(
    found.map(({ partitionIndex, committedOffset: offset, metadata }) => [
      partitionIndex,
      { offset, metadata: metadata ?? "" },
    ]),
  );
  return partitions.every((partition) => offsets.has(partition)) ? offsets : "the response is missing a partition";
}
