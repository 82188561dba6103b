/** Reads the committed offsets of the source's groups. */
import { errorCodes, listGroups, offsetFetch } from "@chronik/kafka-protocol";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { errorName, MirrorError } from "../error.ts";
import type { SourceClient } from "./source-client.ts";

const GROUPS_PER_REQUEST = 500;
/** These versions take many groups, and name the topics. */
const OFFSET_FETCH_VERSIONS = { versionMin: 8, versionMax: 9 };

export interface SourceGroup {
  readonly groupId: string;
  readonly hasMembers: boolean;
  /** By topic. */
  readonly offsets: ReadonlyMap<string, readonly { partition: number; offset: number; metadata: string }[]>;
  /** The topics in which an open transaction has an offset. Their offsets are incomplete. */
  readonly unstableTopics: readonly string[];
}

export interface SourceGroups {
  readonly groups: readonly SourceGroup[];
  readonly shareGroupIds: readonly string[];
  /** The groups that the mirror may not describe. */
  readonly deniedGroupIds: readonly string[];
}

export const NO_GROUPS: SourceGroups = { groups: [], shareGroupIds: [], deniedGroupIds: [] };

/** Asks every live broker for the groups that it coordinates. Throws unless all of them respond. */
export function* readGroups(client: SourceClient, { requireStable }: { requireStable: boolean }): Task<SourceGroups> {
  const groups = new Map<string, SourceGroup>();
  const shareGroupIds: string[] = [];
  const deniedGroupIds: string[] = [];
  yield* mapTasks(client.brokerIds, 8, function* (broker) {
    const listed = yield* client.request(broker, listGroups, {}, { versionMin: 4 });
    check(listed.errorCode, `the groups of broker ${broker}`);
    const states = new Map<string, string>();
    for (const { groupId, protocolType, groupState } of listed.groups) {
      if (protocolType === "share") shareGroupIds.push(groupId);
      else states.set(groupId, groupState);
    }
    const ids = [...states.keys()];
    for (let at = 0; at < ids.length; at += GROUPS_PER_REQUEST) {
      const wanted = ids.slice(at, at + GROUPS_PER_REQUEST).map((groupId) => ({ groupId, topics: null }));
      const response = yield* client.request(
        broker,
        offsetFetch,
        { groups: wanted, requireStable },
        OFFSET_FETCH_VERSIONS,
      );
      for (const { groupId, errorCode, topics } of response.groups) {
        if (errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED) deniedGroupIds.push(groupId);
        if (errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED || errorCode === errorCodes.GROUP_ID_NOT_FOUND)
          continue;
        check(errorCode, `the offsets of group ${groupId}`);
        const unstable = new Set<string>();
        const offsets = topics.map(({ name, partitions }) => {
          const committed = partitions.flatMap(({ partitionIndex: partition, committedOffset: offset, ...each }) => {
            if (each.errorCode === errorCodes.UNSTABLE_OFFSET_COMMIT) unstable.add(name);
            else check(each.errorCode, `the offsets of group ${groupId}`);
            return offset < 0 ? [] : { partition, offset, metadata: each.metadata ?? "" };
          });
          return [name, committed.sort((one, other) => one.partition - other.partition)] as const;
        });
        const hasMembers = !["Empty", "Dead"].includes(states.get(groupId) ?? "");
        groups.set(groupId, { groupId, hasMembers, offsets: new Map(offsets), unstableTopics: [...unstable] });
      }
    }
  });
  return { groups: [...groups.values()], shareGroupIds: shareGroupIds.sort(), deniedGroupIds: deniedGroupIds.sort() };
}

function check(errorCode: number, what: string): void {
  if (errorCode !== errorCodes.NONE)
    throw new MirrorError(`cannot read ${what} at the source: ${errorName(errorCode)}`);
}
