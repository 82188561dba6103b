import {
  Admin,
  type ClientOptions,
  type ClientProcess,
  Consumer,
  ConsumerGroupMember,
  GroupMember,
  Mover,
  type Producer,
  TableWriter,
  type TransactionalProducer,
} from "../client/index.ts";
import type { History } from "../history/index.ts";
import { SHARE_STATE_TOPIC } from "../invariants/index.ts";
import { UNGUARDED } from "../network/index.ts";
import { OFFSETS_TOPIC } from "./cluster-view.ts";
import type { ClientPlan, GroupPlan, Knobs } from "./plan.ts";
import { ProducerSlot } from "./producer-slot.ts";
import { RecordClock } from "./record-clock.ts";
import { sharePlanOf } from "./share-plan.ts";
import type { SimWorld } from "./sim-world.ts";
import { TransactionSlot } from "./transaction-slot.ts";

/** The topic that producers and consumers use. */
export const TOPIC = "orders";
/** Interval between writes to the compacted table, which gives a few hundred writes per run. */
const TABLE_INTERVAL_MS = 20;
/** The compacted topic in which keys are written and deleted. */
export const TABLE_TOPIC = "table";
/** Returns the id of the n-th group. */
export const groupName = (index: number) => `group${index}`;

/** All clients of a run. */
export class Workload {
  readonly #producerSlots: ProducerSlot[] = [];
  readonly consumers: Consumer[] = [];
  readonly admins: Admin[] = [];
  readonly movers: Mover[] = [];
  readonly #transactions: TransactionSlot[] = [];
  readonly groups: Group[] = [];
  readonly recordClock = new RecordClock();
  readonly #tables: TableWriter[] = [];
  readonly #world: SimWorld;
  readonly #history: History;
  readonly #knobs: Knobs;
  readonly #hosts: string[] = [];

  readonly #clocksMayBeWrong: boolean;
  readonly #hasShareGroup: boolean;

  constructor(options: {
    world: SimWorld;
    history: History;
    knobs: Knobs;
    clients: readonly ClientPlan[];
    /** Whether the nodes' clocks may be wrong. Default false. */
    clocksMayBeWrong?: boolean;
  }) {
    this.#clocksMayBeWrong = options.clocksMayBeWrong ?? false;
    this.#hasShareGroup = sharePlanOf(options) !== undefined;
    this.#world = options.world;
    this.#history = options.history;
    this.#knobs = options.knobs;
    for (const [index, plan] of options.clients.entries()) this.#add(index, plan);
    if (!options.knobs.compacted) return;
    const { replicationFactor } = options.knobs;
    this.#tables.push(
      new TableWriter({
        ...this.clientOptions("t0"),
        topic: TABLE_TOPIC,
        replicationFactor,
        intervalMs: TABLE_INTERVAL_MS,
      }),
    );
  }

  /** All current and past producers. */
  get producers(): readonly (Producer | TransactionalProducer)[] {
    const plain = this.#producerSlots.flatMap(({ producers }) => producers);
    return [...plain, ...this.#transactions.flatMap(({ producers }) => producers)];
  }

  /** One host for each client. */
  get hosts(): readonly string[] {
    return this.#hosts;
  }

  /** The groups that may have committed offsets. */
  get groupIds(): string[] {
    const ofTransactions = this.#transactions.flatMap(({ groupId }) => groupId ?? []);
    return [...this.groups.map(({ groupId }) => groupId), ...ofTransactions];
  }

  start(): void {
    const clients = [...this.#producerSlots, ...this.consumers, ...this.admins, ...this.movers, ...this.#tables];
    for (const client of clients) client.start();
    for (const later of [...this.groups, ...this.#transactions]) later.start();
  }

  /** Stops partition reassignments. */
  settle(): void {
    for (const mover of this.movers) mover.stop();
  }

  /** Stops producing, topic creation and membership churn. */
  calm(): void {
    for (const slot of [...this.#producerSlots, ...this.#transactions]) slot.calm();
    for (const client of [...this.admins, ...this.#tables]) client.stop();
    for (const group of this.groups) group.calm();
  }

  /** Returns the options for a client on its own host. */
  clientOptions(id: string): ClientOptions {
    const { network, queue, streams, cluster, invariants } = this.#world;
    const host = `client-${id}`;
    this.#hosts.push(host);
    return {
      id,
      queue,
      random: streams.stream(`client ${id}`),
      sockets: network.sockets(host, UNGUARDED),
      history: this.#history,
      bootstrap: cluster.bootstrap,
      onProducerId: (producerId, transactionalId) => invariants.producerIds.issued(producerId, id, transactionalId),
    };
  }

  #add(index: number, plan: ClientPlan): void {
    const { partitionCount: partitions } = this.#knobs;
    switch (plan.kind) {
      case "producer": {
        const clientOptions = (id: string) => this.clientOptions(id);
        const topic = { topic: TOPIC, partitions };
        const common = { plan, world: this.#world, clientOptions, topic, clock: this.recordClock };
        this.#producerSlots.push(new ProducerSlot(`p${index}`, common));
        return;
      }
      case "consumer": {
        const { maxWaitMs, fetchBytesMax: maxBytes, from, readCommitted = false, validatesByFetch = false } = plan;
        const pollIntervalMs = maxWaitMs === 0 ? 50 : 0;
        const where = from === null ? {} : { from };
        const own = { maxWaitMs, maxBytes, partitionMaxBytes: maxBytes, pollIntervalMs, readCommitted, ...where };
        const options = { ...this.clientOptions(`c${index}`), topic: TOPIC, partitions, validatesByFetch };
        this.consumers.push(new Consumer({ ...options, ...own }));
        return;
      }
      case "group":
        this.groups.push(new Group(this.groups.length, { plan, world: this.#world, workload: this }));
        return;
      case "admin":
        this.admins.push(
          new Admin({
            ...this.clientOptions(`a${index}`),
            intervalMs: plan.intervalMs,
            ...(plan.deletesRecords && { cleans: { topic: TOPIC, partitions } }),
          }),
        );
        return;
      case "transactions": {
        const { queue, streams } = this.#world;
        const clientOptions = (id: string) => this.clientOptions(id);
        const topic = { topic: TOPIC, partitions };
        const random = streams.stream(`trouble x${index}`);
        const clocksMayBeWrong = this.#clocksMayBeWrong;
        const own = { plan, queue, random, clientOptions, topic, clocksMayBeWrong };
        this.#transactions.push(new TransactionSlot(`x${index}`, own));
        return;
      }
      case "share":
        // The run manages it, because it has its own setup and final phase.
        return;
      case "mover": {
        const { nodeCount, replicationFactor: replicaCountMin, offsetsTopicPartitionCount } = this.#knobs;
        const topics = [
          { name: TOPIC, partitions },
          { name: OFFSETS_TOPIC, partitions: offsetsTopicPartitionCount },
          ...(this.#hasShareGroup ? [{ name: SHARE_STATE_TOPIC, partitions: 1 }] : []),
        ];
        const own = { intervalMs: plan.intervalMs, topics, nodeCount, replicaCountMin };
        this.movers.push(new Mover({ ...this.clientOptions(`m${index}`), ...own }));
        return;
      }
    }
  }
}

/** A group member that uses either protocol. */
type Member = ClientProcess & Pick<GroupMember, "stable" | "assigned">;

/** The members of one group, which randomly leave, die, stall and rejoin. */
export class Group {
  readonly groupId: string;
  readonly #index: number;
  readonly #plan: GroupPlan;
  readonly #world: SimWorld;
  readonly #workload: Workload;
  readonly #members: Member[] = [];
  /** Number of processes that each slot has started. */
  readonly #startCounts: number[] = [];
  #memberCount = 0;
  #calm = false;

  constructor(index: number, options: { plan: GroupPlan; world: SimWorld; workload: Workload }) {
    this.groupId = groupName(index);
    this.#index = index;
    this.#plan = options.plan;
    this.#world = options.world;
    this.#workload = options.workload;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  start(): void {
    for (let slot = 0; slot < this.#plan.members; slot++) this.#startMember(slot);
    if (this.#plan.churnMs > 0) this.#churnLater();
  }

  /** Ends the churn and brings all members back. */
  calm(): void {
    this.#calm = true;
    for (const [slot, member] of this.#members.entries()) {
      member.resume();
      if (member.idle && this.#members[slot] === member) this.#startMember(slot);
    }
  }

  /** Returns whether all members are stable and every partition is assigned. */
  isStable(partitionCount: number): boolean {
    if (!this.#members.every((member) => member.stable)) return false;
    const owned = this.#members.reduce((sum, member) => sum + member.assigned.length, 0);
    return owned === partitionCount;
  }

  /** Starts a new process for a member slot. */
  #startMember(slot: number): void {
    const { protocol, sessionTimeoutMs, commitIntervalMs, staticMembers, readCommitted = false } = this.#plan;
    const { groupId } = this;
    const options = {
      ...this.#workload.clientOptions(`g${this.#index}-${slot}-${this.#memberCount++}`),
      group: groupId,
      topic: TOPIC,
      commitIntervalMs,
      readCommitted,
      groupInstanceId: staticMembers ? `${groupId}-${slot}` : null,
    };
    const startCount = this.#startCounts[slot] ?? 0;
    this.#startCounts[slot] = startCount + 1;
    // A mixed group starts with one consumer protocol member, in its second slot.
    const isSwitched = (startCount + (slot === 1 ? 1 : 0)) % 2 === 1;
    const isInMixedGroup = protocol === "mixed";
    const member: Member =
      protocol === "consumer" || (isInMixedGroup && isSwitched)
        ? new ConsumerGroupMember({ ...options, rebalanceTimeoutMs: sessionTimeoutMs })
        : new GroupMember({ ...options, sessionTimeoutMs, isInMixedGroup });
    this.#members[slot] = member;
    // Replace a member that was still leaving when the churn ended.
    member.onIdle = () => {
      if (this.#calm && this.#members[slot] === member) this.#startMember(slot);
    };
    member.start();
  }

  #churnLater(): void {
    const { queue, streams } = this.#world;
    const random = streams.stream(`churn ${this.groupId}`);
    queue.after(this.#plan.churnMs * (0.5 + random.below(1000) / 1000), () => {
      if (this.#calm) return;
      const slot = random.below(this.#members.length);
      const member = this.#members[slot]!;
      const action = random.below(4);
      if (member.idle) this.#startMember(slot);
      else if (action === 0) member.stop();
      else if (action === 1) member.kill();
      else if (action === 2) this.#pause(member, random.pick([100, 1000, 5000]));
      this.#churnLater();
    });
  }

  #pause(member: Member, durationMs: number): void {
    member.pause();
    this.#world.queue.after(durationMs, () => member.resume());
  }
}
