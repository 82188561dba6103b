import { SeededRandom } from "@chronik/testkit";
import { partitionOfKey } from "../../coordinator/partition-of-key.ts";
import { check } from "../../coordinator/testing/history.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { countOf, partitionsOf, type TopicPartitions, topicPartitionsOf } from "../consumer/owned-partitions.ts";
import type { StoredRecord } from "../stored-record.ts";
import { ConsumerHistory } from "./consumer-history.ts";
import { GROUP_OPTIONS } from "./group-transcript.ts";
import { SimClassicConsumer } from "./sim-classic-consumer.ts";
import { type ConsumerContext, SESSION_TIMEOUT_MS, SimConsumer } from "./sim-consumer.ts";
import { type Destination, NODE_COUNT, PARTITION_COUNT, SimCoordinators } from "./sim-coordinators.ts";
import { SimTransactions } from "./sim-offset-committer.ts";
import { ORDERS, SimTopics } from "./sim-topics.ts";

const GROUP_IDS = ["a", "b", "c"];
const MEMBERS_PER_GROUP = 4;
const HEARTBEAT_INTERVAL_MS = 1000;

type Member = SimConsumer | SimClassicConsumer;

/**
 * Like {@link GroupSimulation}, with consumer protocol groups and with topics being created and deleted. With `isMixed`,
 * the groups start as classic groups, and migrate back and forth by rolling restart.
 */
export class ConsumerSimulation {
  readonly history = new ConsumerHistory();
  readonly #random: SeededRandom;
  readonly #turns = new ManualTurns();
  readonly #topics: SimTopics;
  readonly #coordinators: SimCoordinators;
  readonly #members: Member[] = [];
  readonly #around: ConsumerContext;
  readonly #isMixed: boolean;
  /** Groups whose members are returning to the classic protocol. */
  readonly #rollingBack = new Set<string>();
  /** Every assignment that has been committed to the log. */
  readonly #stored = new Set<string>();

  constructor(seed: number, { isMixed = false } = {}) {
    this.#isMixed = isMixed;
    this.#random = new SeededRandom(seed);
    this.#topics = new SimTopics(this.#random, NODE_COUNT);
    const consumers = {
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      heartbeatIntervalMs: HEARTBEAT_INTERVAL_MS,
      sizeMax: 100,
    };
    this.#coordinators = new SimCoordinators({
      random: this.#random,
      turns: this.#turns,
      groups: { ...GROUP_OPTIONS, consumers },
      topics: (node) => this.#topics.seenBy(node),
      transactions: new SimTransactions(this.#turns, this.#random),
    });
    this.#coordinators.onCommitted = (record) => this.#noteStored(record);
    const around: ConsumerContext = {
      random: this.#random,
      history: this.history,
      nowMs: () => this.#turns.nowMs,
      topicNames: this.#topics.names,
      ordersId: this.#topics.newest.idOf(ORDERS)!,
      ordersPartitionCount: () => this.#topics.newest.partitionCount(ORDERS)!,
      onAssignment: (groupId, { memberId, memberEpoch, assignment }) => {
        this.#coordinators.replay(partitionOfKey(groupId, PARTITION_COUNT));
        const what = described(groupId, memberId, memberEpoch, assignment);
        check(this.#stored.has(what), `a member received an assignment that is not stored: ${what}`);
      },
    };
    this.#around = around;
    for (const groupId of GROUP_IDS) {
      for (let i = 0; i < MEMBERS_PER_GROUP; i++) {
        const instanceId = i === 0 ? `static-${groupId}` : null;
        this.#members.push(new (isMixed ? SimClassicConsumer : SimConsumer)({ groupId, instanceId, around }));
      }
    }
    this.#coordinators.start();
  }

  run(stepCount: number): void {
    for (let step = 0; step < stepCount; step++) {
      if (this.#isMixed && this.#random.percent(3)) this.#roll(this.#random.pick(GROUP_IDS));
      this.#step(this.#random.below(1000));
      this.#turns.endTurn();
    }
  }

  /** Stops injecting faults, then checks that each partition gets an owner and all members reach the same epoch. */
  heal(): void {
    this.#coordinators.leadership.heal();
    for (let node = 0; node < NODE_COUNT; node++) this.#topics.learnAll(node, this.#coordinators.node(node));
    // The first group ends as a classic group. The others have a consumer protocol member, and possibly classic ones.
    for (const [index, member] of this.#isMixed ? this.#members.entries() : []) {
      if (member.groupId === GROUP_IDS[0]) this.#replace(member, SimClassicConsumer);
      else if (index % MEMBERS_PER_GROUP === 1) this.#replace(member, SimConsumer);
    }
    for (let round = 0; round < 200; round++) {
      for (const member of this.#members) member.act(this.#destination(member.groupId, 100), { calm: true });
      for (let partition = 0; partition < PARTITION_COUNT; partition++) this.#coordinators.log.commit(partition);
      this.#turns.endTurn();
      this.#turns.advance(HEARTBEAT_INTERVAL_MS / 2);
    }
    for (const groupId of GROUP_IDS) this.#checkGroup(groupId);
    check(this.#turns.timerCount < 50, "timers are leaking");
  }

  #step(dice: number): void {
    const partition = this.#random.below(PARTITION_COUNT);
    const node = this.#random.below(NODE_COUNT);
    if (dice < 600) this.#act();
    else if (dice < 850) this.#coordinators.log.commit(partition, 1 + this.#random.below(4));
    else if (dice < 935) this.#turns.advance(this.#random.below(this.#random.percent(5) ? 15_000 : 1500));
    else if (dice < 940) this.#random.pick(this.#members).restart();
    else if (dice < 942) this.#removeMember(this.#random.pick(this.#members));
    else if (dice < 945) this.#topics.change();
    else if (dice < 960) this.#topics.learn(node, this.#coordinators.node(node));
    else if (dice < 967) this.#coordinators.leadership.failover(partition, node);
    else if (dice < 972) this.#restartNode(node);
    else if (dice < 985) this.#failAppend();
    else this.#coordinators.leadership.deliverOneChange();
  }

  #act(): void {
    const member = this.#random.pick(this.#members);
    member.act(this.#destination(member.groupId, 90), { calm: false });
  }

  /** Restarts the group's next member with the other protocol, or reverses the direction if none is left. */
  #roll(groupId: string): void {
    const Wanted = this.#rollingBack.has(groupId) ? SimClassicConsumer : SimConsumer;
    const left = this.#members.filter((member) => member.groupId === groupId && !(member instanceof Wanted));
    if (left.length > 0) this.#replace(this.#random.pick(left), Wanted);
    else if (!this.#rollingBack.delete(groupId)) this.#rollingBack.add(groupId);
  }

  #replace(member: Member, Successor: typeof SimConsumer | typeof SimClassicConsumer): void {
    const { groupId, instanceId } = member;
    member.leave(this.#destination(groupId, 90));
    this.#members[this.#members.indexOf(member)] = new Successor({ groupId, instanceId, around: this.#around });
  }

  #removeMember(member: Member): void {
    const { groupId, memberId } = member;
    const { coordinator } = this.#destination(groupId, 100);
    member.removedByOperator();
    coordinator.removeMembers(groupId, [{ memberId, groupInstanceId: null, reason: null }], () => undefined);
  }

  #failAppend(): void {
    if (this.#coordinators.leadership.failAppend()) this.history.mark("commit in doubt");
  }

  #restartNode(node: number): void {
    this.#coordinators.restartNode(node);
    for (const member of this.#members) member.notice();
  }

  #destination(groupId: string, percentRight: number): Destination {
    return this.#coordinators.destination(groupId, { right: this.#random.percent(percentRight) });
  }

  #noteStored(record: StoredRecord): void {
    if (record.kind === "member" && record.value?.classic) this.history.mark("classic member stored");
    const hasClassicMembers = record.kind === "group" && (record.value?.members.length ?? 0) > 0;
    if (hasClassicMembers && record.value?.leaderId === null) this.history.mark("downgrade stored");
    if (record.kind !== "assignment" || record.value === null) return;
    const { memberEpoch, assigned } = record.value;
    this.#stored.add(described(record.groupId, record.memberId, memberEpoch, topicPartitionsOf(assigned)));
  }

  #checkGroup(groupId: string): void {
    const members = this.#members.filter((member) => member.groupId === groupId);
    const { coordinator } = this.#destination(groupId, 100);
    const isClassic = members.every((member) => member instanceof SimClassicConsumer);
    const description = isClassic ? coordinator.describe(groupId) : coordinator.describeConsumers(groupId);
    check(typeof description !== "number", `${groupId} cannot be described: ${description}`);
    const { state } = description;
    const { epoch, assignor } =
      "epoch" in description ? description : { epoch: description.generationId, assignor: "" };
    const epochs = members.map((member) => member.epoch);
    check(state === "Stable", `${groupId} is ${state} in epoch ${epoch}, its members are in ${epochs}`);
    check(new Set([epoch, ...epochs]).size === 1, `${groupId} is in epoch ${epoch}, its members are in ${epochs}`);
    const { newest } = this.#topics;
    const wanted = new Map(members.map((member) => [member, topicsOf(member, [...newest.all()])]));
    const owned = members.flatMap((member) => [...member.owned]).sort();
    const all = [...new Set([...wanted.values()].flat())].flatMap((topicId) =>
      Array.from(
        { length: newest.partitionCount(newest.nameOf(topicId)!)! },
        (_, partition) => `${topicId} ${partition}`,
      ),
    );
    check(owned.join() === all.sort().join(), `members of ${groupId} own ${owned}, and there are ${all}`);
    if (assignor !== "uniform") return;
    const sizes = new Map<string, number[]>();
    for (const [member, topics] of wanted) {
      const ofSame = sizes.get(topics.join()) ?? [];
      sizes.set(topics.join(), [...ofSame, member.owned.size]);
    }
    for (const equal of sizes.values())
      check(
        Math.max(...equal) - Math.min(...equal) <= 1,
        `members of ${groupId} with equal subscriptions own ${equal}`,
      );
  }
}

function topicsOf({ subscription }: Member, topics: readonly [name: string, topicId: string][]): string[] {
  const { topicNames, topicRegex } = subscription;
  const isWanted = (name: string) =>
    topicNames.includes(name) || (topicRegex !== "" && new RegExp(`^(${topicRegex})$`).test(name));
  return topics.filter(([name]) => isWanted(name)).map(([, topicId]) => topicId);
}

function described(groupId: string, memberId: string, epoch: number, assignment: readonly TopicPartitions[]): string {
  const owned = partitionsOf(assignment);
  const topics = topicPartitionsOf(owned).map(({ topicId, partitions }) => `${topicId}: ${partitions}`);
  return `${groupId} ${memberId} in epoch ${epoch} owns ${countOf(owned)}: ${topics.join("; ")}`;
}
