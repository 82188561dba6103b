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
import { UNGUARDED } from "../network/index.ts";
import { OFFSETS_TOPIC } from "./cluster-view.ts";
import type { ClientPlan, GroupPlan, Knobs } from "./plan.ts";
import { ProducerSeat } from "./producer-seat.ts";
import { RecordClock } from "./record-clock.ts";
import type { SimWorld } from "./sim-world.ts";
import { TransactionSeat } from "./transaction-seat.ts";

/** The topic that producers and consumers use. */
export const TOPIC = "orders";
/** Of a table in a compacted topic: some hundred writes in a run. */
const TABLE_INTERVAL_MS = 20;
/** The compacted topic in which keys are written and deleted. */
export const TABLE_TOPIC = "table";
/** The group of the first group of members; the others count on. */
export const groupName = (index: number) => `group${index}`;

/** All clients of a run. */
export class Workload {
  readonly #seats: ProducerSeat[] = [];
  readonly consumers: Consumer[] = [];
  readonly admins: Admin[] = [];
  readonly movers: Mover[] = [];
  readonly #transactions: TransactionSeat[] = [];
  readonly groups: Group[] = [];
  readonly recordClock = new RecordClock();
  readonly #tables: TableWriter[] = [];
  readonly #world: SimWorld;
  readonly #history: History;
  readonly #knobs: Knobs;
  readonly #hosts: string[] = [];

  readonly #clocksMayBeWrong: boolean;

  constructor(options: {
    world: SimWorld;
    history: History;
    knobs: Knobs;
    clients: readonly ClientPlan[];
    /** Of the nodes. Default false. */
    clocksMayBeWrong?: boolean;
  }) {
    this.#clocksMayBeWrong = options.clocksMayBeWrong ?? false;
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

  /** All that produce, or have done. */
  get producers(): readonly (Producer | TransactionalProducer)[] {
    const plain = this.#seats.flatMap(({ producers }) => producers);
    return [...plain, ...this.#transactions.flatMap(({ producers }) => producers)];
  }

  /** One host for each client. */
  get hosts(): readonly string[] {
    return this.#hosts;
  }

  /** Those that may have committed offsets. */
  get groupIds(): string[] {
    const ofTransactions = this.#transactions.flatMap(({ groupId }) => groupId ?? []);
    return [...this.groups.map(({ groupId }) => groupId), ...ofTransactions];
  }

  start(): void {
    const clients = [...this.#seats, ...this.consumers, ...this.admins, ...this.movers, ...this.#tables];
    for (const client of clients) client.start();
    for (const later of [...this.groups, ...this.#transactions]) later.start();
  }

  /** From now on replicas stay where they are to be. */
  settle(): void {
    for (const mover of this.movers) mover.stop();
  }

  /** From now on nothing new is produced or created, and members stay what they are. */
  calm(): void {
    for (const seat of [...this.#seats, ...this.#transactions]) seat.calm();
    for (const client of [...this.admins, ...this.#tables]) client.stop();
    for (const group of this.groups) group.calm();
  }

  /** What a client on a host of its own is made with. */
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
        this.#seats.push(new ProducerSeat(`p${index}`, common));
        return;
      }
      case "consumer": {
        const { maxWaitMs, fetchBytesMax: maxBytes, from, readCommitted = false } = plan;
        const pollIntervalMs = maxWaitMs === 0 ? 50 : 0;
        const where = from === null ? {} : { from };
        const own = { maxWaitMs, maxBytes, partitionMaxBytes: maxBytes, pollIntervalMs, readCommitted, ...where };
        this.consumers.push(new Consumer({ ...this.clientOptions(`c${index}`), topic: TOPIC, partitions, ...own }));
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
        this.#transactions.push(new TransactionSeat(`x${index}`, own));
        return;
      }
      case "mover": {
        const { nodeCount, replicationFactor: replicaCountMin, offsetsTopicPartitionCount } = this.#knobs;
        const topics = [
          { name: TOPIC, partitions },
          { name: OFFSETS_TOPIC, partitions: offsetsTopicPartitionCount },
        ];
        const own = { intervalMs: plan.intervalMs, topics, nodeCount, replicaCountMin };
        this.movers.push(new Mover({ ...this.clientOptions(`m${index}`), ...own }));
        return;
      }
    }
  }
}

/** Of either protocol. */
type Member = ClientProcess & Pick<GroupMember, "stable" | "assigned">;

/** The members of one group: they leave, die, stand still and come back. */
export class Group {
  readonly groupId: string;
  readonly #index: number;
  readonly #plan: GroupPlan;
  readonly #world: SimWorld;
  readonly #workload: Workload;
  readonly #members: Member[] = [];
  #made = 0;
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
    for (let seat = 0; seat < this.#plan.members; seat++) this.#seat(seat);
    if (this.#plan.churnMs > 0) this.#churnLater();
  }

  /** From now on all members are there, and stay. */
  calm(): void {
    this.#calm = true;
    for (const [seat, member] of this.#members.entries()) {
      member.resume();
      if (member.idle && this.#members[seat] === member) this.#seat(seat);
    }
  }

  /** Whether all members have what they are to have: every partition is somebody's. */
  isStable(partitionCount: number): boolean {
    if (!this.#members.every((member) => member.stable)) return false;
    const owned = this.#members.reduce((sum, member) => sum + member.assigned.length, 0);
    return owned === partitionCount;
  }

  /** Puts a new process in the place of a member. */
  #seat(seat: number): void {
    const { protocol, sessionTimeoutMs, commitIntervalMs, staticMembers, readCommitted = false } = this.#plan;
    const { groupId } = this;
    const options = {
      ...this.#workload.clientOptions(`g${this.#index}-${seat}-${this.#made++}`),
      group: groupId,
      topic: TOPIC,
      commitIntervalMs,
      readCommitted,
      groupInstanceId: staticMembers ? `${groupId}-${seat}` : null,
    };
    const member: Member =
      protocol === "consumer"
        ? new ConsumerGroupMember({ ...options, rebalanceTimeoutMs: sessionTimeoutMs })
        : new GroupMember({ ...options, sessionTimeoutMs });
    this.#members[seat] = member;
    // One that was on its way out when calm came.
    member.onIdle = () => {
      if (this.#calm && this.#members[seat] === member) this.#seat(seat);
    };
    member.start();
  }

  #churnLater(): void {
    const { queue, streams } = this.#world;
    const random = streams.stream(`churn ${this.groupId}`);
    queue.after(this.#plan.churnMs * (0.5 + random.below(1000) / 1000), () => {
      if (this.#calm) return;
      const seat = random.below(this.#members.length);
      const member = this.#members[seat]!;
      const action = random.below(4);
      if (member.idle) this.#seat(seat);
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
