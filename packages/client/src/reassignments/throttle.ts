/**
 * Sets and removes Kafka's replication throttles for reassignments.
 *
 * A throttle consists of a rate on each node and of `partition:node` entries in two lists on each topic. Kafka does not
 * record who set them, yet a later process must remove ours and keep an operator's. So each setting is accompanied by a
 * marker in a topic's list: an entry for a partition that cannot exist, which brokers ignore.
 *
 * - `1000000000 + p:n` marks the entry `p:n` of the same list.
 * - `2000000000:n` in a leader or follower list marks the leader or follower rate of node `n`.
 *
 * A marker is written no later than its setting and removed no earlier, so a killed process leaves nothing unmarked.
 */

import { describeConfigs, errorCodes, incrementalAlterConfigs } from "@chronik/kafka-protocol";
import { THROTTLE_MARKER } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { changeConfigs, readConfigs } from "../configs/configs.ts";
import { keyOf } from "../topics/partitions.ts";
import { within } from "../within.ts";
import { addedReplicas, listReassignments, type Reassignment } from "./list.ts";

const RATE_MARKER = 2_000_000_000;
const SIDES = ["leader", "follower"] as const;
const TOPIC = 2;
const OPERATIONS = { delete: 1, append: 2, subtract: 3 } as const;
/** Topics per request. A broker handles a request synchronously, so a larger one would block it. */
const TOPICS_AT_ONCE = 200;
/** How long a live node may take to respond. */
const NODE_TIMEOUT_MS = 10_000;

type Side = (typeof SIDES)[number];

/** One of a topic's two lists of throttled replicas, or a part of it. */
interface ReplicaList {
  readonly topic: string;
  readonly side: Side;
  readonly entries: readonly string[];
}

/** One of a node's two rates. */
interface NodeRate {
  readonly side: Side;
  readonly nodeId: number;
}

export class MoveThrottle {
  readonly #cluster: Cluster;
  /** The marked rates. They are remembered because the topic that holds a marker may be deleted. */
  readonly #owned = new Map<string, NodeRate>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Finds the rates that earlier commands set. Returns one of them in bytes per second, or null if there is none. */
  async load(): Promise<number | null> {
    await this.#readAllLists();
    const live = await withRetries(() => this.#cluster.brokers());
    for (const rate of this.#owned.values()) {
      const value = live.includes(rate.nodeId) ? await withRetries(() => this.#readRate(rate)) : undefined;
      if (value) return Number(value);
    }
    return null;
  }

  /** Returns the live nodes on which an operator's rate applies instead of ours. Call {@link load} first. */
  nodesWithOperatorRate(): Promise<number[]> {
    return withRetries(async () => {
      const live = await this.#cluster.brokers();
      const rates = await this.#availableRates(new Set(live));
      return live.filter((id) => rates.filter(({ nodeId }) => nodeId === id).length < SIDES.length);
    });
  }

  /** Throttles these moves. Call {@link load} first. Can be repeated. */
  apply(moves: readonly Reassignment[], bytesPerSecond: number): Promise<void> {
    const copying = moves.filter((move) => addedReplicas(move).length > 0);
    return withRetries(async () => {
      if (copying.length === 0) return;
      const byTopic = Map.groupBy(copying, ({ topic }) => topic);
      const lists = (await this.#readLists([...byTopic.keys()])).filter(isExtensible);
      const additions = lists.map(({ topic, side, entries }) => ({
        topic,
        side,
        entries: byTopic.get(topic)!.flatMap((move) =>
          // Any of the original replicas may become the leader during the move.
          (side === "leader" ? move.from : addedReplicas(move))
            .filter((nodeId) => !entries.includes(entryOf(move.partition, nodeId)))
            .flatMap((nodeId) => [entryOf(move.partition, nodeId), entryOf(THROTTLE_MARKER + move.partition, nodeId)]),
        ),
      }));
      const rates = await this.#availableRates(new Set(copying.flatMap(({ from, to }) => [...from, ...to])));
      for (const side of SIDES) {
        const entries = rates.filter((rate) => rate.side === side).map(({ nodeId }) => entryOf(RATE_MARKER, nodeId));
        if (entries.length === 0) continue;
        const holder = additions.find((list) => list.side === side) ?? (await this.#addHolder(additions, side));
        holder.entries.push(...entries);
      }
      await this.#changeLists(additions.map((list) => ({ ...list, operation: OPERATIONS.append })));
      for (const rate of rates) this.#owned.set(rateKey(rate), rate);
      await this.#changeRates(rates, String(bytesPerSecond));
    });
  }

  /** Removes the marked entries of the partitions of these topics that are not being reassigned. */
  releaseTopics(topics: readonly string[]): Promise<void> {
    return withRetries(async () => {
      const lists = await this.#readLists(topics);
      await this.#removeUnused(lists, await listReassignments(this.#cluster), () => false);
    });
  }

  /** Removes all marked settings that no reassignment needs. The rates of a down node are left to a later call. */
  release(): Promise<void> {
    return withRetries(async () => {
      const lists = await this.#readAllLists();
      if (this.#owned.size === 0 && !lists.some(({ entries }) => entries.some(isMarker))) return;
      const moves = await listReassignments(this.#cluster);
      const busy = new Set(moves.flatMap(({ from, to }) => [...from, ...to]));
      const live = await this.#cluster.brokers();
      const unused = [...this.#owned.values()].filter(({ nodeId }) => live.includes(nodeId) && !busy.has(nodeId));
      await this.#changeRates(unused, null);
      for (const rate of unused) this.#owned.delete(rateKey(rate));
      await this.#removeUnused(lists, moves, (rate) => !this.#owned.has(rateKey(rate)));
    });
  }

  /**
   * Returns why a throttle of these moves may remain after {@link release}, or null. That method skips the topics whose
   * configuration the client may not describe.
   */
  async uncheckedReason(moves: readonly Reassignment[]): Promise<string | null> {
    const results = await withRetries(() => this.#describeLists([...new Set(moves.map(({ topic }) => topic))]));
    const denied = results.find(({ errorCode }) => errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED);
    if (denied === undefined) return null;
    const { message } = this.#cluster.responseError(describeConfigs, `topic ${denied.resourceName}`, denied.errorCode);
    return `cannot check whether a throttle is set: ${message}`;
  }

  /** Returns the rates of these nodes that are marked or unset. Skips nodes that are down. */
  async #availableRates(nodes: ReadonlySet<number>): Promise<NodeRate[]> {
    const rates: NodeRate[] = [];
    for (const nodeId of (await this.#cluster.brokers()).filter((each) => nodes.has(each))) {
      for (const rate of SIDES.map((side) => ({ side, nodeId }))) {
        if (this.#owned.has(rateKey(rate)) || (await this.#readRate(rate)) === undefined) rates.push(rate);
      }
    }
    return rates;
  }

  /** Adds a list of another topic for the rate markers, because an operator has set those of the moves to `*`. */
  async #addHolder(additions: (ReplicaList & { entries: string[] })[], side: Side) {
    const found = (await this.#readAllLists()).find((list) => list.side === side && isExtensible(list));
    if (found === undefined) {
      const advice = `set ${rateName(side)} with chronik configs set instead of --throttle`;
      throw new ClientError("REFUSED", `every topic has ${listName(side)}=*; ${advice}`);
    }
    additions.push({ ...found, entries: [] });
    return additions.at(-1)!;
  }

  #removeUnused(
    lists: readonly ReplicaList[],
    moves: readonly Reassignment[],
    isRemoved: (rate: NodeRate) => boolean,
  ): Promise<void> {
    const moving = new Set(moves.map(keyOf));
    const changes = lists.map(({ topic, side, entries }) => {
      const unused = entries.filter(isMarker).flatMap((marker) => {
        const [number, nodeId] = parseEntry(marker);
        if (number === RATE_MARKER) return isRemoved({ side, nodeId }) ? [marker] : [];
        const partition = number - THROTTLE_MARKER;
        return moving.has(keyOf({ topic, partition })) ? [] : [marker, entryOf(partition, nodeId)];
      });
      const operation = entries.every((entry) => unused.includes(entry)) ? OPERATIONS.delete : OPERATIONS.subtract;
      return { topic, side, entries: unused, operation };
    });
    return this.#changeLists(changes);
  }

  /** Returns undefined if the node has no rate of its own, and null if it hides the value. */
  async #readRate({ side, nodeId }: NodeRate): Promise<string | null | undefined> {
    const configs = await within(NODE_TIMEOUT_MS, readConfigs(this.#cluster, { type: "broker", id: nodeId }));
    return configs.find(({ name, source }) => name === rateName(side) && source === "broker")?.value;
  }

  async #changeRates(rates: readonly NodeRate[], value: string | null): Promise<void> {
    for (const [id, own] of Map.groupBy(rates, ({ nodeId }) => nodeId)) {
      const changes = own.map(({ side }) => ({ name: rateName(side), value }));
      await within(NODE_TIMEOUT_MS, changeConfigs(this.#cluster, { type: "broker", id }, changes));
    }
  }

  async #readAllLists(): Promise<ReplicaList[]> {
    return withRetries(async () =>
      this.#readLists((await this.#cluster.describe(null)).topics.map(({ name }) => name!)),
    );
  }

  /** Omits deleted topics and those whose configuration the client may not describe. */
  async #readLists(topics: readonly string[]): Promise<ReplicaList[]> {
    const lists: ReplicaList[] = [];
    for (const { resourceName: topic, configs } of await this.#describeLists(topics)) {
      for (const side of SIDES) {
        const config = configs.find(({ name }) => name === listName(side));
        if (config !== undefined) lists.push({ topic, side, entries: config.value?.match(/[^\s,]+/g) ?? [] });
      }
    }
    for (const { side, entries } of lists) {
      for (const [number, nodeId] of entries.map(parseEntry)) {
        if (number === RATE_MARKER) this.#owned.set(rateKey({ side, nodeId }), { side, nodeId });
      }
    }
    return lists;
  }

  async #describeLists(topics: readonly string[]) {
    const results = [];
    for (let at = 0; at < topics.length; at += TOPICS_AT_ONCE) {
      const resources = topics.slice(at, at + TOPICS_AT_ONCE).map((resourceName) => {
        return { resourceType: TOPIC, resourceName, configurationKeys: SIDES.map(listName) };
      });
      const response = await this.#cluster.request("any", describeConfigs, { resources, includeSynonyms: false });
      results.push(...response.results);
    }
    return results;
  }

  /** Appends and subtracts entries, so that concurrent changes to the same list are kept. */
  async #changeLists(changes: readonly (ReplicaList & { readonly operation: number })[]): Promise<void> {
    const effective = changes.filter(({ entries }) => entries.length > 0);
    const resources = [...Map.groupBy(effective, ({ topic }) => topic)].map(([resourceName, own]) => ({
      resourceType: TOPIC,
      resourceName,
      configs: own.map(({ side, entries, operation }) => {
        return { name: listName(side), configOperation: operation, value: entries.join() };
      }),
    }));
    if (resources.length === 0) return;
    const { responses } = await this.#cluster.request("any", incrementalAlterConfigs, {
      resources,
      validateOnly: false,
    });
    for (const response of responses) {
      if (response.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) continue;
      this.#cluster.checkResponse(incrementalAlterConfigs, `topic ${response.resourceName}`, response);
    }
  }
}

function listName(side: Side): string {
  return `${side}.replication.throttled.replicas`;
}

function rateName(side: Side): string {
  return `${side}.replication.throttled.rate`;
}

function rateKey({ side, nodeId }: NodeRate): string {
  return `${side}:${nodeId}`;
}

function entryOf(partition: number, nodeId: number): string {
  return `${partition}:${nodeId}`;
}

function parseEntry(entry: string): [partition: number, nodeId: number] {
  return entry.split(":").map(Number) as [number, number];
}

function isMarker(entry: string): boolean {
  return parseEntry(entry)[0] >= THROTTLE_MARKER;
}

/** `*` throttles all replicas and cannot be combined with other entries. */
function isExtensible({ entries }: ReplicaList): boolean {
  return !entries.includes("*");
}
