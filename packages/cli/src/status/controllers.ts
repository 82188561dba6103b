import type { Cluster } from "@chronik/client";
import { describeConfigs } from "@chronik/kafka-protocol";
import type { membersOf, Quorum } from "../members/members.ts";

/** Kafka's config resource type for brokers. */
const BROKER = 4;
/** Voters fetch from the leader several times per second. */
const SILENCE_MS_MAX = 10_000;

export type Members = ReturnType<typeof membersOf>;

/**
 * Sets the state of Apache Kafka's dedicated controllers, which never register as brokers: they are up if they recently
 * fetched from the leader. In Chronik every node has both roles, so an unregistered node is joining.
 */
export async function markControllers(cluster: Cluster, members: Members, quorum: Quorum | null): Promise<Members> {
  const broker = members.find(({ address }) => address !== null);
  const others = members.filter(({ state, role }) => state === "joining" && (role === "voter" || role === "leader"));
  if (broker === undefined || quorum === null || others.length === 0) return members;
  const resources = [{ resourceType: BROKER, resourceName: `${broker.nodeId}`, configurationKeys: ["process.roles"] }];
  const { results } = await cluster.request(broker.nodeId, describeConfigs, { resources, includeSynonyms: false });
  if (results[0]?.configs[0]?.value !== "broker") return members;
  const lastFetchMs = new Map(quorum.currentVoters.map((each) => [each.replicaId, each.lastFetchTimestamp]));
  const nowMs = Math.max(...lastFetchMs.values());
  return members.map((member) => {
    if (!others.includes(member)) return member;
    const isRecent = nowMs - (lastFetchMs.get(member.nodeId) ?? 0) < SILENCE_MS_MAX;
    return { ...member, state: isRecent ? "up" : "down" };
  });
}
