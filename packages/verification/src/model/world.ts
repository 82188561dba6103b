/**
 * The model: three nodes that replicate one partition. The replica managers, partitions, replication and metadata state
 * machine are the broker's real code. Logs, links, timers and the metadata log are modeled. The explorer drives the
 * world one choice at a time, and the same choices always lead to the same state.
 */
import { NO_LEADER } from "@chronik/broker/testing";
import { encodeBatch, errorCodes } from "@chronik/kafka-protocol";
import type { Bounds, Budget } from "./bounds.ts";
import { describeCommand, describeMessage, describePartition, partitionOf } from "./describe.ts";
import { fingerprintOf } from "./fingerprint.ts";
import { Ledger, Violation } from "./ledger.ts";
import { type InFlightMessage, Links } from "./links.ts";
import { MetadataHistory } from "./metadata-history.ts";
import { LAG_MS_MAX, ModelDisk, ModelNode } from "./model-node.ts";
import { Pace } from "./pace.ts";
import { nameOf } from "./record-name.ts";

const NODES = [1, 2, 3] as const;
const QUORUM = "the quorum";
const CONTROLLER = "the controller";
/** The number of digits that connections use to distinguish incarnations. */
const INCARNATION_DIGITS = 13;
/** Enough for a retry, its response and an ISR proposal, with other steps in between. */
const MOMENTS_TO_HEAL_MAX = 10;
/** More instantaneous events than this indicate an infinite loop. */
const QUICK_EVENTS_MAX = 10_000;

/** A possible event. It remains valid after the world is restored to the state that offered it. */
export interface Choice {
  readonly name: string;
  readonly happen: () => void;
}

/** A pending event and the component that carries it. */
interface Due {
  readonly on: string;
  readonly name: () => string;
  readonly happen: () => void;
}

export class World {
  readonly #bounds: Bounds;
  readonly #metadata = new MetadataHistory();
  readonly #disks = new Map<number, ModelDisk>();
  readonly #nodes = new Map<number, ModelNode>();
  readonly #links = new Links(NODES);
  readonly #pace: Pace;
  readonly #left: Record<Budget, number>;
  readonly #ledger: Ledger;
  #trace: ((line: string) => void) | undefined;
  #nowMs = 0;
  #incarnationCount = 0;

  /** @param trace Receives a description of every event. */
  constructor(bounds: Bounds, trace?: (line: string) => void) {
    const { records, kills, restarts, powerCuts, blackouts, wipes, suspicions, lags, minInsyncReplicas } = bounds;
    this.#bounds = bounds;
    this.#left = { records, kills, restarts, powerCuts, blackouts, wipes, suspicions, lags };
    this.#ledger = new Ledger(minInsyncReplicas);
    this.#pace = new Pace(bounds.slow, {
      links: [...this.#links.names],
      disks: NODES.map(diskOf),
      metadata: NODES.map(metadataOf),
      quorum: [QUORUM],
      controller: [CONTROLLER],
    });
    // Events before the first choice are reported only if they fail.
    const beginning: string[] = [];
    this.#trace = (line) => beginning.push(line);
    try {
      this.#begin();
    } catch (error) {
      for (const line of beginning) trace?.(line);
      throw error;
    }
    this.#trace = trace;
  }

  /** @throws {Violation} if an invariant fails. Exceptions from the code under test propagate. */
  take({ name, happen }: Choice): void {
    this.#trace?.(name);
    this.#do(happen);
    this.#settle();
  }

  /**
   * Ends all faults and delays, and checks that every replica catches up and joins the ISR.
   *
   * @throws {Violation} if the cluster does not converge.
   */
  heal(): void {
    this.#pace.end();
    this.#trace?.("all faults end");
    this.#do(() => {
      for (const id of NODES) if (!this.#nodes.has(id)) this.#register(id);
    });
    this.#settle();
    let lacking = this.#lacking();
    for (let count = 0; lacking !== null && count < MOMENTS_TO_HEAL_MAX; count++) {
      this.#do(() => this.#wait());
      this.#settle();
      lacking = this.#lacking();
    }
    if (lacking !== null) throw new Violation(`when all faults have ended, ${lacking}`);
  }

  /** Equal for two worlds only if they have the same possible futures. */
  fingerprint(): string {
    const nodes = NODES.map((id) => {
      const node = this.#nodes.get(id);
      const disk = this.#disks.get(id)!;
      const entries = node === undefined ? [] : this.#metadata.after(node.applied);
      const unseen = entries.map(({ image, settles }) => ({
        image,
        settles: settles?.proposal.by === node ? { command: settles?.proposal.command, result: settles?.result } : null,
      }));
      return { disk: disk.directoryId, log: disk.log, image: node?.image, replicas: node?.replicas, unseen };
    });
    const proposals = this.#metadata.proposals.map(({ by, command }) => ({
      alive: this.#nodes.get(by.id) === by,
      command,
    }));
    const environment = { head: this.#metadata.image, proposals, links: this.#links, pace: this.#pace };
    return fingerprintOf({ nodes, environment, left: this.#left, ledger: this.#ledger.fingerprint }, this.#nowMs);
  }

  /** Returns all events that are possible now. */
  choices(): Choice[] {
    const choices: Choice[] = [];
    for (const due of this.#due())
      if (this.#pace.isSlow(due.on)) choices.push({ name: due.name(), happen: due.happen });
    choices.push(...this.#pace.choices());
    for (const id of NODES) {
      const node = this.#nodes.get(id);
      if (node === undefined) this.#addStarts(choices, id);
      else this.#addFaults(choices, node);
    }
    this.#offer(choices, "blackouts", "all nodes lose power", () => {
      for (const id of [...this.#nodes.keys()]) this.#stop(id, { keeps: "synced" });
    });
    this.#offer(choices, "lags", "replica.lag.time.max.ms passes", () => {
      this.#nowMs += LAG_MS_MAX + 1;
      this.#wait();
    });
    choices.push({ name: "a moment passes", happen: () => this.#wait() });
    return choices;
  }

  #addStarts(choices: Choice[], id: number): void {
    choices.push({ name: `node ${id} starts`, happen: () => this.#register(id) });
    this.#offer(choices, "wipes", `node ${id} starts with an empty disk`, () => {
      this.#newDisk(id);
      this.#register(id);
    });
  }

  #addFaults(choices: Choice[], node: ModelNode): void {
    const { id } = node;
    this.#offer(choices, "kills", `node ${id} is killed`, () => this.#stop(id, { keeps: "written" }));
    this.#offer(choices, "restarts", `node ${id} is killed and starts at once`, () => {
      this.#stop(id, { keeps: "written" });
      this.#register(id);
    });
    this.#offer(choices, "powerCuts", `node ${id} loses power`, () => this.#stop(id, { keeps: "synced" }));
    if (this.#metadata.image.nodes.get(id)?.fenced === false) {
      this.#offer(choices, "suspicions", `node ${id} is wrongly considered dead`, () => this.#metadata.fence(id));
    }
    if (node.partition?.leadingEpoch === undefined) return;
    const record = this.#bounds.records - this.#left.records;
    this.#offer(choices, "records", `a producer sends ${nameOf({ maxTimestamp: record })} to node ${id}`, () =>
      this.#produce(node, record),
    );
  }

  #offer(choices: Choice[], budget: Budget, name: string, happen: () => void): void {
    if (this.#left[budget] === 0) return;
    const spend = () => {
      this.#left[budget]--;
      happen();
    };
    choices.push({ name, happen: spend });
  }

  /** Yields all pending events. */
  *#due(): Iterable<Due> {
    for (const [at, proposal] of this.#metadata.proposals.entries()) {
      const name = () => `the quorum commits proposal ${at + 1}, ${describeCommand(proposal.command)}`;
      yield { on: QUORUM, name, happen: () => this.#metadata.commit(proposal) };
    }
    yield* this.#control();
    for (const node of this.#living()) {
      const [next] = this.#metadata.after(node.applied);
      if (next === undefined) continue;
      const name = () => `node ${node.id} applies ${describePartition(next.image)}`;
      yield { on: metadataOf(node.id), name, happen: () => node.apply(next) };
    }
    for (const first of this.#links.next()) {
      const { link, from, to, message } = first;
      const name = () => `node ${to} receives from node ${from}: ${describeMessage(message)}`;
      yield { on: link, name, happen: () => this.#deliver(first) };
    }
    for (const [id, { log }] of this.#disks) {
      const [next] = log?.pending ?? [];
      if (next === undefined) continue;
      const name = () => `the disk of node ${id} has synced the ${next}`;
      yield { on: diskOf(id), name, happen: () => this.#nodes.get(id)!.turn(() => log!.syncNext()) };
    }
  }

  /** The controller fences dead nodes and unfences live ones. */
  *#control(): Iterable<Due> {
    for (const { nodeId, fenced } of this.#metadata.image.nodes.values()) {
      const node = this.#nodes.get(nodeId);
      if (node === undefined && !fenced) {
        const name = () => `the controller fences node ${nodeId}`;
        yield { on: CONTROLLER, name, happen: () => this.#metadata.fence(nodeId) };
      } else if (fenced && node?.image.nodes.get(nodeId)?.fenced === true) {
        const name = () => `node ${nodeId} is unfenced`;
        yield { on: CONTROLLER, name, happen: () => this.#metadata.unfence(nodeId) };
      }
    }
  }

  /** Returns the live nodes in id order, regardless of start order. */
  #living(): ModelNode[] {
    return NODES.flatMap((id) => this.#nodes.get(id) ?? []);
  }

  /** Fires all pending timers. */
  #wait(): void {
    for (const node of this.#living()) node.wait();
  }

  /** Describes how the cluster differs from a converged one, or returns null. */
  #lacking(): string | null {
    const { leader, isr, awaitsDirectoryId } = partitionOf(this.#metadata.image);
    // The partition is waiting for a disk that no longer exists.
    if (awaitsDirectoryId !== undefined) return null;
    if (leader === NO_LEADER) return "there is no leader";
    if (isr.length < NODES.length) return `only ${isr} are in sync`;
    const led = namesOf(this.#disks.get(leader)!);
    for (const [id, { partition, disk }] of this.#nodes) {
      if (namesOf(disk) !== led) return `node ${id} has "${namesOf(disk)}", and its leader "${led}"`;
      if (partition?.highWatermark !== led.length) return `node ${id} shows ${partition?.highWatermark} of "${led}"`;
    }
    return null;
  }

  /** Returns the next event that is not delayed, or null. */
  #next(): Due | null {
    for (const due of this.#due()) if (!this.#pace.isSlow(due.on)) return due;
    return null;
  }

  /** Runs all events that are not delayed. */
  #settle(): void {
    for (let count = 0; count < QUICK_EVENTS_MAX; count++) {
      const next = this.#next();
      if (next === null) return;
      this.#trace?.(`  ${next.name()}`);
      this.#do(next.happen);
    }
    throw new Error("the model does not become quiescent");
  }

  /** Registers three nodes and creates a partition with a replica on each. */
  #begin(): void {
    const incarnations = NODES.map((id) => this.#enroll(id, this.#newDisk(id)));
    this.#metadata.createTopic(NODES, this.#bounds.minInsyncReplicas);
    for (const [at, incarnation] of incarnations.entries()) this.#start(NODES[at]!, incarnation);
    this.#settle();
    this.#pace.begin();
  }

  #do(happen: () => void): void {
    happen();
    this.#ledger.check(this.#nodes, this.#disks, this.#metadata.image);
  }

  #produce(node: ModelNode, record: number): void {
    const bytes = encodeBatch({ records: [{ timestamp: record, key: null, value: null }] });
    const batch = { bytes, recordCount: 1, maxTimestamp: record, producerId: -1, producerEpoch: -1, baseSequence: -1 };
    const wait = { acks: "all", deadlineMs: Number.POSITIVE_INFINITY } as const;
    node.turn(() => {
      node.partition!.append(batch, wait, (error) => {
        if (error !== errorCodes.NONE) return;
        this.#trace?.(`  ${nameOf({ maxTimestamp: record })} is acknowledged`);
        this.#ledger.acknowledge(record);
      });
    });
  }

  #deliver(first: InFlightMessage): void {
    const { from, to, message } = first;
    this.#links.take(first);
    const node = this.#nodes.get(to)!;
    node.turn(() => node.replicas.onMessage(from, message));
  }

  #stop(id: number, what: { readonly keeps: "written" | "synced" }): void {
    this.#nodes.delete(id);
    this.#disks.get(id)!.log?.restart(what);
    this.#links.disconnect(id);
    for (const node of this.#living()) this.#connect(node, { id, connection: 0, state: "down" });
  }

  /** Starts a new process, which has already applied its own registration. */
  #register(id: number): void {
    this.#start(id, this.#enroll(id, this.#disks.get(id)!));
  }

  #enroll(id: number, { directoryId }: ModelDisk): string {
    const incarnation = (++this.#incarnationCount).toString(16).padStart(INCARNATION_DIGITS, "0");
    const { minInsyncReplicas } = this.#bounds;
    this.#metadata.register(id, { incarnation, directoryId, minInsyncReplicas });
    return incarnation;
  }

  #start(id: number, incarnation: string): void {
    const node = new ModelNode({
      id,
      incarnation,
      disk: this.#disks.get(id)!,
      image: this.#metadata.image,
      applied: this.#metadata.length,
      minInsyncReplicas: this.#bounds.minInsyncReplicas,
      environment: {
        nowMs: () => this.#nowMs,
        send: (from, to, message) => {
          if (!this.#nodes.has(to)) return false;
          this.#links.send(from.id, to, message);
          return true;
        },
        propose: (by, command, done) => this.#metadata.propose({ by, command, done }),
      },
    });
    const others = this.#living();
    this.#nodes.set(id, node);
    node.turn(() => node.replicas.start(node.image));
    for (const other of others) {
      this.#connect(other, { id, connection: node.connection, state: "up" });
      this.#connect(node, { id: other.id, connection: other.connection, state: "up" });
    }
  }

  #connect(node: ModelNode, peer: { id: number; connection: number; state: "up" | "down" }): void {
    for (const direction of ["incoming", "outgoing"] as const) {
      const { id, connection: incarnation, state } = peer;
      const event = { node: id, channel: "replication", direction, state, incarnation } as const;
      node.turn(() => node.replicas.onConnection(event));
    }
  }

  #newDisk(id: number): ModelDisk {
    const disk = new ModelDisk(`disk-${id}-${this.#left.wipes}`);
    this.#disks.set(id, disk);
    return disk;
  }
}

/** The records on a disk, synced or not. */
function namesOf({ log }: ModelDisk): string {
  return (log?.batches ?? []).map(nameOf).join("");
}

function diskOf(id: number): string {
  return `the disk of node ${id}`;
}

function metadataOf(id: number): string {
  return `the metadata of node ${id}`;
}
