import { SeededRandom } from "@chronik/testkit";
import { ManualTurns } from "../../../testing/turns.ts";
import { partitionOfKey } from "../../runtime/partition-of-key.ts";
import { countOf, partitionsOf, type TopicPartitions, topicPartitionsOf } from "../consumer/owned-partitions.ts";
import type { StoredRecord } from "../stored-record.ts";
import { check } from "./check.ts";
import { ConsumerHistory } from "./consumer-history.ts";
import { GROUP_OPTIONS } from "./group-transcript.ts";
import { type ConsumerContext, SESSION_TIMEOUT_MS, SimConsumer } from "./sim-consumer.ts";
import { type Destination, NODE_COUNT, PARTITION_COUNT, SimCoordinators } from "./sim-coordinators.ts";
import { SimTransactions } from "./sim-producer.ts";
import { ORDERS, SimTopics } from "./sim-topics.ts";

const GROUP_IDS = ["a", "b", "c"];
const MEMBERS_PER_GROUP = 4;
const HEARTBEAT_INTERVAL_MS = 1000;

/** Like {@link GroupSimulation}, with consumer protocol groups and with topics being created and deleted. */
export class ConsumerSimulation {
  readonly history = new ConsumerHistory();
  readonly #random: SeededRandom;
  readonly #turns = new ManualTurns();
  readonly #topics: SimTopics;
  readonly #coordinators: SimCoordinators;
  readonly #members: SimConsumer[] = [];
  /** Every assignment that has been committed to the log. */
  readonly #stored = new Set<string>();

  constructor(seed: number) {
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
      onAssignment: (groupId, { memberId, memberEpoch, assignment }) => {
        this.#coordinators.replay(partitionOfKey(groupId, PARTITION_COUNT));
        const what = described(groupId, memberId, memberEpoch, assignment);
        check(this.#stored.has(what), `a member received an assignment that is not stored: ${what}`);
      },
    };
    for (const groupId of GROUP_IDS) {
      for (let i = 0; i < MEMBERS_PER_GROUP; i++) {
        const instanceId = i === 0 ? `static-${groupId}` : null;
        this.#members.push(new SimConsumer({ groupId, instanceId, around }));
      }
    }
    this.#coordinators.start();
  }

  run(stepCount: number): void {
    for (let step = 0; step < stepCount; step++) {
      this.#step(this.#random.below(1000));
      this.#turns.endTurn();
    }
  }

  /** Stops injecting faults, then checks that each partition gets an owner and all members reach the same epoch. */
  heal(): void {
    this.#coordinators.log.failures.length = 0;
    this.#coordinators.deliverAllChanges();
    for (let node = 0; node < NODE_COUNT; node++) this.#topics.learnAll(node, this.#coordinators.node(node));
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
    else if (dice < 967) this.#coordinators.failover(partition, node);
    else if (dice < 972) this.#restartNode(node);
    else if (dice < 985) this.#failAppend();
    else this.#coordinators.deliverOneChange();
  }

  #act(): void {
    const member = this.#random.pick(this.#members);
    member.act(this.#destination(member.groupId, 90), { calm: false });
  }

  #removeMember(member: SimConsumer): void {
    const { groupId, memberId } = member;
    const { coordinator } = this.#destination(groupId, 100);
    member.removedByOperator();
    coordinator.removeMembers(groupId, [{ memberId, groupInstanceId: null, reason: null }], () => undefined);
  }

  #failAppend(): void {
    if (this.#coordinators.failAppend()) this.history.mark("commit in doubt");
  }

  #restartNode(node: number): void {
    this.#coordinators.restartNode(node);
    for (const member of this.#members) member.notice();
  }

  #destination(groupId: string, percentRight: number): Destination {
    return this.#coordinators.destination(groupId, { right: this.#random.percent(percentRight) });
  }

  #noteStored(record: StoredRecord): void {
    if (record.kind !== "assignment" || record.value === null) return;
    const { memberEpoch, assigned } = record.value;
    this.#stored.add(described(record.groupId, record.memberId, memberEpoch, topicPartitionsOf(assigned)));
  }

  #checkGroup(groupId: string): void {
    const members = this.#members.filter((member) => member.groupId === groupId);
    const description = this.#destination(groupId, 100).coordinator.describeConsumers(groupId);
    check(typeof description !== "number", `${groupId} cannot be described: ${description}`);
    const { state, epoch, assignor } = description;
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

function topicsOf({ subscription }: SimConsumer, topics: readonly [name: string, topicId: string][]): string[] {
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
