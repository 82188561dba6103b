import { errorCodes } from "@chronik/kafka-protocol";
import { SeededRandom } from "@chronik/testkit";
import { partitionOfKey } from "../../coordinator/partition-of-key.ts";
import { check } from "../../coordinator/testing/history.ts";
import { ManualTurns } from "../../testing/turns.ts";
import type { TopicNames } from "../topic-names.ts";
import { GroupHistory, TOPIC_PARTITIONS } from "./group-history.ts";
import { GROUP_OPTIONS } from "./group-transcript.ts";
import { type Destination, NODE_COUNT, PARTITION_COUNT, SimCoordinators } from "./sim-coordinators.ts";
import { SimMember } from "./sim-member.ts";
import { SimOffsetCommitter, SimTransactions } from "./sim-offset-committer.ts";

const GROUP_IDS = ["a", "b", "c"];
const MEMBERS_PER_GROUP = 3;

const NO_TOPICS: TopicNames = {
  partitionCount: () => undefined,
  nameOf: () => undefined,
  idOf: () => undefined,
  all: () => [],
  version: 0,
};

/** Simulates three group coordinators, their replicated log and consumers, with faults chosen by the seed. */
export class GroupSimulation {
  readonly history = new GroupHistory();
  readonly #random: SeededRandom;
  readonly #turns = new ManualTurns();
  readonly #coordinators: SimCoordinators;
  readonly #members: SimMember[] = [];
  readonly #transactions: SimTransactions;
  readonly #producers: readonly SimOffsetCommitter[];

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
    this.#transactions = new SimTransactions(this.#turns, this.#random);
    this.#producers = [...GROUP_IDS, ...GROUP_IDS].map((groupId, producerId) => {
      const { history } = this;
      return new SimOffsetCommitter({
        groupId,
        producerId,
        transactions: this.#transactions,
        history,
        random: this.#random,
      });
    });
    this.#coordinators = new SimCoordinators({
      random: this.#random,
      turns: this.#turns,
      // Groups must not expire here, because their generations would restart.
      groups: { ...GROUP_OPTIONS, initialRebalanceDelayMs: 500, offsetsRetentionCheckIntervalMs: 2 ** 31 - 1 },
      topics: () => NO_TOPICS,
      transactions: this.#transactions,
    });
    for (const groupId of GROUP_IDS) {
      for (let i = 0; i < MEMBERS_PER_GROUP; i++) {
        const groupInstanceId = i === 0 ? `static-${groupId}` : null;
        const { history } = this;
        this.#members.push(new SimMember({ groupId, groupInstanceId, history, random: this.#random }));
      }
    }
    // Start a duplicate process for each static member.
    const doubles = this.#members.filter(({ groupInstanceId }) => groupInstanceId !== null);
    for (const { groupId, groupInstanceId } of doubles) {
      this.#members.push(new SimMember({ groupId, groupInstanceId, history: this.history, random: this.#random }));
    }
    this.#coordinators.start();
  }

  run(stepCount: number): void {
    for (let step = 0; step < stepCount; step++) {
      this.#step(this.#random.below(1000));
      this.#turns.endTurn();
      if (step % 10 === 0) this.#checkMemoryAgainstLog();
    }
  }

  /**
   * Stops injecting faults, then checks that each group stabilizes, every partition has an owner and no request is
   * pending.
   */
  heal(): void {
    for (const double of this.#members.splice(GROUP_IDS.length * MEMBERS_PER_GROUP)) double.restart();
    this.#coordinators.leadership.heal();
    for (let round = 0; round < 400; round++) {
      for (const member of this.#members)
        member.act(this.#destination(member.groupId, { right: true }), { calm: true });
      for (const producer of this.#producers) if (!producer.isIdle) this.#produce(producer, { right: true });
      for (let partition = 0; partition < PARTITION_COUNT; partition++) this.#coordinators.log.commit(partition);
      this.#turns.endTurn();
      this.#turns.advance(500);
      this.#checkMemoryAgainstLog();
    }
    for (const groupId of GROUP_IDS) {
      const owned = this.#members.filter((member) => member.groupId === groupId).map(({ partitions }) => partitions);
      check(
        owned.every((partitions) => partitions !== null),
        `a member of ${groupId} has no assignment: ${JSON.stringify(owned)}`,
      );
      check(owned.flat().sort().join() === TOPIC_PARTITIONS.join(), `${groupId} does not consume everything`);
    }
    check(
      this.#producers.every(({ isIdle }) => isIdle),
      "a transaction does not end",
    );
    check(this.#turns.timerCount < 50, "timers are leaking");
  }

  #step(dice: number): void {
    const partition = this.#random.below(PARTITION_COUNT);
    if (dice < 450) this.#act();
    else if (dice < 570) this.#produce(this.#random.pick(this.#producers), { right: this.#random.percent(80) });
    else if (dice < 600) this.#fetchStableOffsets();
    else if (dice < 850) this.#coordinators.log.commit(partition, 1 + this.#random.below(4));
    else if (dice < 940) this.#turns.advance(this.#random.below(this.#random.percent(5) ? 15_000 : 2000));
    else if (dice < 950) this.#random.pick(this.#members).restart();
    else if (dice < 955) this.#failoverTwice(partition);
    else if (dice < 965) this.#fetchOffsets(this.#random.pick(GROUP_IDS));
    else if (dice < 970) this.#failover(partition, this.#random.below(NODE_COUNT));
    else if (dice < 975) this.#restartNode(this.#random.below(NODE_COUNT));
    else if (dice < 985) this.#failAppend();
    else this.#coordinators.leadership.deliverOneChange();
  }

  #act(): void {
    const member = this.#random.pick(this.#members);
    // A constantly active duplicate of a static member would keep its group from stabilizing.
    const isDouble = this.#members.indexOf(member) >= GROUP_IDS.length * MEMBERS_PER_GROUP;
    if (isDouble && this.#random.percent(90)) return;
    member.act(this.#destination(member.groupId, { right: this.#random.percent(80) }), { calm: false });
  }

  #produce(producer: SimOffsetCommitter, { right }: { right: boolean }): void {
    producer.act(this.#destination(producer.groupId, { right }), partitionOfKey(producer.groupId, PARTITION_COUNT));
  }

  #fetchStableOffsets(): void {
    const producer = this.#random.pick(this.#producers);
    producer.checkOffsets(this.#destination(producer.groupId, { right: true }));
  }

  /** Fetches a group's committed offsets, as an admin client would. */
  #fetchOffsets(groupId: string): void {
    const { coordinator } = this.#destination(groupId, { right: true });
    const topics = [{ topic: "orders", partitions: TOPIC_PARTITIONS }];
    coordinator.fetchOffsets({ groupId, topics, requireStable: false }, (response) => {
      for (const { partition, committed } of response.topics[0]?.partitions ?? []) {
        this.history.offsets.seen(groupId, partition, committed?.offset ?? 0);
      }
    });
  }

  /** The second leader must not expose records that only it and the first leader have. */
  #failoverTwice(partition: number): void {
    this.history.mark("two failovers in a row");
    this.#failover(partition, this.#random.below(NODE_COUNT));
    for (let i = 0; i < 10; i++) {
      this.#act();
      this.#turns.endTurn();
    }
    for (const groupId of GROUP_IDS) this.#fetchOffsets(groupId);
    this.#failover(partition, this.#random.below(NODE_COUNT));
    this.#turns.endTurn();
    for (const groupId of GROUP_IDS) this.#fetchOffsets(groupId);
  }

  /** Makes the next append fail, or be written without enough replicas. */
  #failAppend(): void {
    if (this.#coordinators.leadership.failAppend()) this.history.mark("commit in doubt");
  }

  #failover(partition: number, node: number): void {
    this.#coordinators.leadership.failover(partition, node);
    this.history.mark("loaded");
  }

  #restartNode(node: number): void {
    this.#coordinators.restartNode(node);
    for (const member of this.#members) member.notice();
  }

  #destination(groupId: string, { right }: { right: boolean }): Destination {
    return this.#coordinators.destination(groupId, { right });
  }

  /** Checks that a coordinator exposes exactly the committed state of its log. */
  #checkMemoryAgainstLog(): void {
    for (const groupId of GROUP_IDS) {
      const partition = partitionOfKey(groupId, PARTITION_COUNT);
      const { coordinator } = this.#destination(groupId, { right: true });
      const description = coordinator.describe(groupId);
      const isActive = typeof description !== "number" || description === errorCodes.GROUP_ID_NOT_FOUND;
      if (!isActive || this.#coordinators.log.uncommittedCount(partition) > 0) continue;
      const stored = this.#coordinators.replay(partition).groups.get(groupId);
      coordinator.fetchOffsets({ groupId, topics: null, requireStable: false }, ({ topics }) => {
        const shown = topics.flatMap(({ topic, partitions }) =>
          partitions.map(({ partition, committed }) => `${topic} ${partition} ${committed?.offset}`),
        );
        const inLog = [...(stored?.offsets ?? [])].flatMap(([topic, partitions]) =>
          [...partitions].map(([partition, { offset }]) => `${topic} ${partition} ${offset}`),
        );
        check(shown.sort().join() === inLog.sort().join(), `${groupId}: memory has ${shown}, the log ${inLog}`);
      });
      if (typeof description === "number") continue;
      const { state, generationId, members } = description;
      const storedGeneration = stored?.metadata?.generationId ?? 0;
      check(
        storedGeneration <= generationId,
        `${groupId} is in generation ${generationId}, the log in ${storedGeneration}`,
      );
      if (state !== "Stable") continue;
      check(
        storedGeneration === generationId,
        `${groupId} is stable in ${generationId}, the log in ${storedGeneration}`,
      );
      const inMemory = members.map(({ memberId, assignment }) => [memberId, [...assignment]]);
      const inLog = stored?.metadata?.members.map(({ memberId, assignment }) => [memberId, [...assignment]]);
      check(JSON.stringify(inMemory) === JSON.stringify(inLog), `${groupId}: memory and log disagree on members`);
    }
  }
}
