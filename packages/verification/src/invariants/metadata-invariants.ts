import { isDeepStrictEqual } from "node:util";
import { type ObservedImage, type ObservedPartition, type ObservedRegistration, storedTopics } from "./observed.ts";
import { demand } from "./violation.ts";

/**
 * Invariants of the metadata image:
 *
 * - It is identical on all nodes with the same applied index, and never regresses within an incarnation.
 * - An ISR is a non-empty subset of the replicas, has no duplicates and contains the leader.
 * - An ISR with several members contains no fenced node (KIP-841) and no replica whose log has failed. It contains a
 *   node with a full disk only if all members' disks are full.
 * - A replica whose log has failed does not lead.
 * - An unclean election happens only if the topic or the nodes' default enables it, an operator requests it, or the
 *   last replica of a topic with early acknowledgments returns after a crash.
 * - The leader epoch increases with every leader change, and the partition epoch with every change. Since images are
 *   identical, a leader epoch has at most one leader.
 * - Removing a replica ends the leader epoch, so that its acknowledgments from that epoch no longer count.
 */
export class MetadataInvariants {
  readonly #shown = new Map<number, ObservedImage>();
  /** By applied index. */
  readonly #images = new Map<number, { readonly node: number; readonly text: string }>();

  /** For each partition name, the number of an operator's requests, and the epochs of the elections that used one. */
  readonly #requests = new Map<string, { count: number; readonly used: Set<number> }>();
  readonly #isUncleanByDefault: boolean;

  /** @param isUncleanByDefault Whether the configuration of all nodes enables unclean elections. */
  constructor(isUncleanByDefault = false) {
    this.#isUncleanByDefault = isUncleanByDefault;
  }

  uncleanElectionRequested(topic: string, partition: number): void {
    const name = `${topic}-${partition}`;
    this.#requests.getOrInsertComputed(name, () => ({ count: 0, used: new Set() })).count++;
  }

  /** Records that the node's process has started with an empty image. */
  started(node: number): void {
    this.#shown.delete(node);
  }

  afterStep(node: number, image: ObservedImage): void {
    const before = this.#shown.get(node);
    if (before === image) return;
    this.#shown.set(node, image);
    demand(
      before === undefined || image.appliedIndex >= before.appliedIndex,
      "the metadata image regresses",
      () => `node ${node}, from index ${before?.appliedIndex} to ${image.appliedIndex}`,
    );
    this.#compare(node, image);
    const topicsBefore = before && storedTopics(before);
    for (const topic of storedTopics(image).values()) {
      const topicBefore = topicsBefore?.get(topic.topicId);
      if (topicBefore === topic) continue;
      for (const partition of topic.partitions) {
        const name = `${topic.name}-${partition.partition}`;
        checkPartition(name, partition);
        checkFenced(name, partition, image);
        checkFreeSpace(name, partition, image);
        checkStalled(name, partition, image);
        checkFailed(name, partition);
        const earlier = topicBefore?.partitions[partition.partition];
        if (earlier === undefined || earlier === partition) continue;
        checkChange(name, earlier, partition);
        const byDefault = this.#isUncleanByDefault && !topic.name.startsWith("__");
        const isEnabled = (topic.configs.get("unclean.leader.election.enable") ?? `${byDefault}`) === "true";
        if (!isEnabled) this.#checkClean(name, { earlier, partition, configs: topic.configs });
      }
    }
  }

  /** Each request accounts for at most one election. */
  #checkClean(name: string, change: Change): void {
    const epoch = change.partition.unclean?.last?.leaderEpoch;
    if (epoch === change.earlier.unclean?.last?.leaderEpoch || isLastAfterCrash(change)) return;
    const requests = this.#requests.get(name);
    demand(
      requests !== undefined && requests.used.add(epoch ?? -1).size <= requests.count,
      "an unclean election was not requested",
      () => `${name}: node ${change.partition.leader}`,
    );
  }

  #compare(node: number, image: ObservedImage): void {
    const text = textOf(image);
    const known = this.#images.get(image.appliedIndex);
    if (known === undefined) this.#images.set(image.appliedIndex, { node, text });
    demand(
      known === undefined || known.text === text || differOnlyInKeyOrder(known.text, text),
      "metadata images differ",
      () => `at index ${image.appliedIndex}, nodes ${known?.node} and ${node}: ${known?.text} and ${text}`,
    );
  }
}

/** An image that was restored from a snapshot may have its properties in another order. */
function differOnlyInKeyOrder(a: string, b: string): boolean {
  return isDeepStrictEqual(JSON.parse(a), JSON.parse(b));
}

function checkPartition(name: string, { isr, replicas, leader }: ObservedPartition): void {
  const sound = isr.length > 0 && new Set(isr).size === isr.length && isr.every((member) => replicas.includes(member));
  demand(sound, "an ISR is not a valid subset of the replicas", () => `${name}: ISR ${isr}, replicas ${replicas}`);
  demand(
    leader === -1 || isr.includes(leader),
    "a leader is not in the ISR",
    () => `${name}: leader ${leader}, ISR ${isr}`,
  );
}

function checkFenced(name: string, { isr }: ObservedPartition, { nodes }: ObservedImage): void {
  const fenced = isr.length === 1 ? undefined : isr.find((member) => nodes.get(member)?.fenced !== false);
  demand(fenced === undefined, "a fenced node shares an ISR", () => `${name}: node ${fenced} of ISR ${isr}`);
}

function checkFreeSpace(name: string, { isr }: ObservedPartition, { nodes }: ObservedImage): void {
  const isFull = (member: number) => nodes.get(member)?.diskFull === true;
  // If no member can write, some replica must still serve reads.
  const full = isr.some((member) => canWrite(nodes.get(member))) ? isr.find(isFull) : undefined;
  demand(full === undefined, "a node with a full disk shares an ISR", () => `${name}: node ${full} of ISR ${isr}`);
}

function checkStalled(name: string, { isr }: ObservedPartition, { nodes }: ObservedImage): void {
  const stalled = isr.find((member) => nodes.get(member)?.diskStalled);
  const isAlone = stalled === undefined || !isr.some((member) => canWrite(nodes.get(member)));
  demand(isAlone, "a node with a stalled disk shares an ISR", () => `${name}: node ${stalled} of ISR ${isr}`);
}

function canWrite(node: ObservedRegistration | undefined): boolean {
  return node?.diskFull !== true && node?.diskStalled !== true;
}

function checkFailed(name: string, { isr, leader, failed = [] }: ObservedPartition): void {
  demand(!failed.includes(leader), "a failed replica leads", () => `${name}: node ${leader}`);
  const member = isr.length === 1 ? undefined : isr.find((node) => failed.includes(node));
  demand(member === undefined, "a failed replica shares an ISR", () => `${name}: node ${member} of ISR ${isr}`);
}

interface Change {
  readonly earlier: ObservedPartition;
  readonly partition: ObservedPartition;
  readonly configs: ReadonlyMap<string, string>;
}

function isLastAfterCrash({ earlier, partition, configs }: Change): boolean {
  if (!configs.has("flush.messages") && !configs.has("acknowledged.early")) return false;
  // Intermediate states were skipped. A node that observed them checks them.
  if (partition.partitionEpoch > earlier.partitionEpoch + 1) return true;
  return earlier.elr === undefined && String(earlier.isr) === String([partition.leader]);
}

function checkChange(name: string, before: ObservedPartition, after: ObservedPartition): void {
  demand(
    after.leaderEpoch >= before.leaderEpoch && after.partitionEpoch >= before.partitionEpoch,
    "an epoch decreases",
    () => `${name}: from ${JSON.stringify(before)} to ${JSON.stringify(after)}`,
  );
  demand(
    after.leader === before.leader || after.leaderEpoch > before.leaderEpoch,
    "the leader changes within its epoch",
    () => `${name}, epoch ${after.leaderEpoch}: from node ${before.leader} to ${after.leader}`,
  );
  const removed = before.replicas.find((node) => !after.replicas.includes(node));
  demand(
    removed === undefined || after.leaderEpoch > before.leaderEpoch || after.leader === -1,
    "a replica leaves within a leader epoch",
    () => `${name}, epoch ${after.leaderEpoch}: node ${removed}`,
  );
  const same = after.leaderEpoch === before.leaderEpoch && String(after.isr) === String(before.isr);
  demand(
    same || after.partitionEpoch > before.partitionEpoch,
    "the ISR changes within its partition epoch",
    () => `${name}, partition epoch ${after.partitionEpoch}: from ${before.isr} to ${after.isr}`,
  );
}

/** Serializes everything that nodes must agree on, in a canonical order. */
function textOf(image: ObservedImage): string {
  const topics = sorted(storedTopics(image)).map(([, topic]) => [topic, sorted(topic.configs)]);
  return JSON.stringify([sorted(image.nodes), topics, image.nextProducerId]);
}

function sorted<Key extends string | number, Value>(map: ReadonlyMap<Key, Value>): [Key, Value][] {
  return [...map].sort(([one], [other]) => (one < other ? -1 : 1));
}
