import { UNGUARDED } from "@chronik/simulator/internal";
import type { SeededRandom } from "@chronik/wal/testing";
import {
  Admin,
  type ClientOptions,
  Consumer,
  ConsumerGroupMember,
  type GroupClient,
  GroupMember,
  Mover,
  type Producer,
  TableWriter,
  type TransactionalProducer,
} from "../client/index.ts";
import type { History } from "../history/index.ts";
import { SHARE_STATE_TOPIC } from "../invariants/index.ts";
import { groupName, OFFSETS_TOPIC, TOPIC } from "./cluster-view.ts";
import type { FaultKind } from "./fault-plan.ts";
import type { ClientPlan, GroupPlan, Plan } from "./plan.ts";
import { type ClientContext, ProducerSlot } from "./producer-slot.ts";
import { queuePlanOf } from "./queue/queue-plan.ts";
import { RecordClock } from "./record-clock.ts";
import { SCHEDULE_TARGET_TOPIC, SCHEDULE_TOPIC, schedulePlanOf } from "./schedule-plan.ts";
import { sharePlanOf } from "./share-plan.ts";
import type { SimWorld } from "./sim-world.ts";
import { TransactionSlot } from "./transaction-slot.ts";
import { uncleanConfigs } from "./unclean-plan.ts";

/** Interval between writes to the compacted table, which gives a few hundred writes in a short or a long run. */
const TABLE_INTERVAL_MS = { short: 20, long: 100 };
/** The compacted topic in which keys are written and deleted. */
export const TABLE_TOPIC = "table";

const SETS_CLOCKS: ReadonlySet<FaultKind> = new Set(["clockJump", "wrongClock"]);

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
  /** One host for each client. */
  readonly hosts: string[] = [];
  readonly #context: ClientContext;
  readonly #history: History;
  readonly #plan: Plan;

  constructor(world: SimWorld, history: History, plan: Plan) {
    const { partitionCount: partitions, replicationFactor, compacted } = plan.knobs;
    this.#history = history;
    this.#plan = plan;
    this.#context = {
      world,
      clientOptions: (id) => this.clientOptions(id),
      topic: { topic: TOPIC, partitions },
      clock: this.recordClock,
      allowsLeaderOnlyAcks: plan.knobs.allowsLeaderOnlyAcks === true,
      clocksMayBeWrong: plan.faults.some(({ kind }) => SETS_CLOCKS.has(kind)),
    };
    for (const [index, client] of plan.clients.entries()) this.#add(index, client);
    const intervalMs = plan.knobs.expiry === undefined ? TABLE_INTERVAL_MS.short : TABLE_INTERVAL_MS.long;
    const { uncleanTopic } = plan.knobs;
    const configs = uncleanTopic === undefined ? {} : uncleanConfigs(plan.knobs);
    const table = {
      topic: TABLE_TOPIC,
      replicationFactor: uncleanTopic?.replicas ?? replicationFactor,
      configs,
      intervalMs,
    };
    if (compacted) this.#tables.push(new TableWriter({ ...this.clientOptions("t0"), ...table }));
  }

  /** All current and past producers. */
  get producers(): readonly (Producer | TransactionalProducer)[] {
    const plain = this.#producerSlots.flatMap(({ producers }) => producers);
    return [...plain, ...this.#transactions.flatMap(({ producers }) => producers)];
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
    this.#context.world.isCalm = true;
    for (const slot of [...this.#producerSlots, ...this.#transactions]) slot.calm();
    for (const client of [...this.admins, ...this.#tables]) client.stop();
    for (const group of this.groups) group.calm();
  }

  /** Returns the options for a client on its own host. */
  clientOptions(id: string): ClientOptions {
    const { network, queue, streams, cluster, invariants } = this.#context.world;
    const host = `client-${id}`;
    this.hosts.push(host);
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

  /** Returns the options for a temporary client, whose id consists of its role and a unique number. */
  optionsForRole(role: string): ClientOptions {
    return this.clientOptions(`${role}-${this.hosts.length}`);
  }

  #add(index: number, plan: ClientPlan): void {
    const { partitionCount: partitions } = this.#plan.knobs;
    switch (plan.kind) {
      case "producer":
        this.#producerSlots.push(new ProducerSlot(`p${index}`, plan, this.#context));
        return;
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
        this.groups.push(new Group(this.groups.length, plan, this.#context));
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
      case "transactions":
        this.#transactions.push(new TransactionSlot(`x${index}`, plan, this.#context));
        return;
      case "share":
      case "schedule":
      case "queue":
        // The run manages it, because it has its own setup and final phase.
        return;
      case "mover": {
        const { nodeCount, replicationFactor: replicaCountMin, offsetsTopicPartitionCount } = this.#plan.knobs;
        const queue = queuePlanOf(this.#plan);
        const topics = [
          { name: TOPIC, partitions },
          { name: OFFSETS_TOPIC, partitions: offsetsTopicPartitionCount },
          ...(sharePlanOf(this.#plan) || queue ? [{ name: SHARE_STATE_TOPIC, partitions: 1 }] : []),
          ...(schedulePlanOf(this.#plan) || queue ? [SCHEDULE_TOPIC, SCHEDULE_TARGET_TOPIC] : []).map((name) => ({
            name,
            partitions: 1,
          })),
        ];
        const own = { intervalMs: plan.intervalMs, topics, nodeCount, replicaCountMin };
        this.movers.push(new Mover({ ...this.clientOptions(`m${index}`), ...own }));
        return;
      }
    }
  }
}

/** The members of one group, which randomly leave, die, stall and rejoin. */
export class Group {
  readonly groupId: string;
  readonly #index: number;
  readonly #plan: GroupPlan;
  readonly #context: ClientContext;
  readonly #members: GroupClient[] = [];
  /** Number of processes that each slot has started. */
  readonly #startCounts: number[] = [];
  #memberCount = 0;
  #isResting = false;

  constructor(index: number, plan: GroupPlan, context: ClientContext) {
    this.groupId = groupName(index);
    this.#index = index;
    this.#plan = plan;
    this.#context = context;
  }

  start(): void {
    for (let slot = 0; slot < this.#plan.members; slot++) this.#startMember(slot);
    this.#context.world.churn(this.groupId, this.#plan.churnMs, (random) => this.#churn(random));
    this.#context.world.rest(this.#plan.rest, {
      begin: () => {
        this.#isResting = true;
        for (const member of this.#members) member.stop();
      },
      end: () => {
        this.#isResting = false;
        this.calm();
      },
    });
  }

  /** Brings all members back. */
  calm(): void {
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
      ...this.#context.clientOptions(`g${this.#index}-${slot}-${this.#memberCount++}`),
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
    const member: GroupClient =
      protocol === "consumer" || (isInMixedGroup && isSwitched)
        ? new ConsumerGroupMember({ ...options, rebalanceTimeoutMs: sessionTimeoutMs })
        : new GroupMember({ ...options, sessionTimeoutMs, isInMixedGroup });
    this.#members[slot] = member;
    // Replace a member that was still leaving when the churn ended.
    member.onIdle = () => {
      if (this.#context.world.isCalm && this.#members[slot] === member) this.#startMember(slot);
    };
    member.start();
  }

  #churn(random: SeededRandom): void {
    if (this.#isResting) return;
    const slot = random.below(this.#members.length);
    const member = this.#members[slot]!;
    const action = random.below(4);
    if (member.idle) this.#startMember(slot);
    else if (action === 0) member.stop();
    else if (action === 1) member.kill();
    else if (action === 2) {
      member.pause();
      this.#context.world.queue.after(random.pick([100, 1000, 5000]), () => member.resume());
    }
  }
}
