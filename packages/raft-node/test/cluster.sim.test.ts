import { SeededRandom } from "@chronik/testkit";
import { seeds } from "@chronik/testkit/test-size";
import { expect, test } from "vitest";
import { type ApplyContext, RaftNodeError, type RestoreContext } from "../src/index.ts";
import type { TestCluster } from "../src/testing/index.ts";
import { Journal, sleep, useSimulatedTime } from "./journal.ts";

const { simulated, start } = useSimulatedTime();

/** Leaves its state inconsistent while it waits, so that a read or a snapshot in between shows. */
class SlowJournal extends Journal {
  override async apply(command: unknown): Promise<unknown> {
    const { entries } = this;
    this.entries = [];
    if (entries.length % 7 === 0) await sleep(3);
    this.entries = entries;
    return super.apply(command);
  }

  override async *snapshot(): AsyncGenerator<unknown> {
    await sleep(20);
    yield* this.entries;
  }
}

interface Stored {
  readonly entries: unknown[];
  readonly position?: string;
}

/** Keeps its state on a disk that loses recent writes whenever a process ends. */
class StoredJournal extends Journal {
  readonly #writes: Stored[];

  constructor(writes: Stored[], random: SeededRandom) {
    super();
    writes.length = Math.max(1, writes.length - random.pick([0, 0, 3, 100]));
    this.#writes = writes;
    this.entries = [...writes.at(-1)!.entries];
  }

  storedPosition = () => this.#writes.at(-1)!.position;
  storedResult = (index: number) => index;

  override apply(command: unknown, context?: ApplyContext): unknown {
    const result = super.apply(command);
    this.#writes.push({ entries: [...this.entries], position: context!.position });
    return result;
  }

  override async restore(records: AsyncIterable<unknown>, context?: RestoreContext): Promise<void> {
    await super.restore(records);
    this.#writes.push({ entries: [...this.entries], position: context!.position });
  }
}

class Run {
  isOver = false;
  readonly positions = new Map<string, number>();
  readonly notApplied: string[] = [];
  /** The highest position that any completed call has seen. */
  seen = 0;
  ids = [1, 2, 3];
  #lastId = 3;
  readonly #working = new WeakSet<object>();
  readonly cluster: TestCluster<Journal>;
  readonly random: SeededRandom;

  constructor(cluster: TestCluster<Journal>, seed: number) {
    this.cluster = cluster;
    this.random = new SeededRandom(seed);
  }

  async client(name: number): Promise<void> {
    for (let count = 0; !this.isOver; count++) {
      const choice = this.random.below(4);
      if (choice === 0) await this.#read();
      else if (choice === 1) await this.#retry(`${name}.${count}`);
      else await this.#burst(`${name}.${count}`);
      await sleep(this.random.below(20));
    }
  }

  async fault(): Promise<void> {
    const { cluster, random } = this;
    const id = random.chance(0.5) ? await cluster.leader() : random.pick(this.ids);
    const choice = random.below(9);
    if (choice === 0) cluster.partition([id]);
    else if (choice === 1) cluster.loseMessages(0.2);
    else if (choice === 2) cluster.kill(id);
    else if (choice === 3) for (const each of this.ids) cluster.kill(each);
    else if (choice === 4) await cluster.node(id).close();
    else if (choice === 8) await cluster.node(id).transferLeadership(random.pick(this.ids));
    else await this.#change(id, choice);
    await sleep(random.below(800));
    cluster.heal();
    for (const each of this.ids) if (cluster.node(each).status().state === "closed") cluster.start(each);
    this.workOnLeaders();
    await cluster.settle();
  }

  /** Lets each process submit commands that name its term. They continue for a while after the leadership has ended. */
  workOnLeaders(): void {
    for (const node of this.cluster.nodes.filter((each) => !this.#working.has(each))) {
      this.#working.add(node);
      node.whileLeader(async ({ signal, term, submit }) => {
        for (let count = 0, late = 0; late < 3 && !this.isOver; count++, late += Number(signal.aborted)) {
          const [command, before] = [`term ${term} ${count}`, this.seen];
          submit(command).then(
            (position) => this.#record(command, position as number, before),
            (error) => expected(error).outcome === "notApplied" && this.notApplied.push(command),
          );
          await sleep(40);
        }
      });
    }
  }

  async #change(id: number, choice: number): Promise<void> {
    const { cluster, random } = this;
    const node = cluster.node(random.pick(this.ids.filter((each) => each !== id)));
    cluster.loseMessages(random.pick([0, 0.1]));
    if (choice === 5) {
      cluster.kill(id, { loseDisk: true });
      if (random.chance(0.5)) await this.#join(id);
      else {
        cluster.start(id);
        await node.replace(id);
      }
    } else if (this.ids.length > 3) {
      this.ids = this.ids.filter((each) => each !== id);
      await node.remove(id);
    } else {
      if (random.chance(0.5)) await this.#join(++this.#lastId);
      else {
        cluster.start(++this.#lastId);
        await node.add(this.#lastId, cluster.address(this.#lastId));
      }
      this.ids.push(this.#lastId);
    }
  }

  async #join(id: number): Promise<void> {
    const node = this.cluster.start(id, { seeds: this.ids, metadata: { id } });
    while (!["follower", "leader"].includes(node.status().state)) await sleep(10);
  }

  async #read(): Promise<void> {
    const id = this.random.pick(this.ids);
    const machine = this.cluster.machine(id);
    const before = this.seen;
    const length = await this.cluster
      .node(id)
      .read(() => machine.entries.length, { timeoutMs: 300 })
      .catch(expected);
    if (typeof length !== "number") return;
    expect(length).toBeGreaterThanOrEqual(before);
    this.seen = Math.max(this.seen, length);
  }

  async #retry(command: string): Promise<void> {
    const before = this.seen;
    while (!this.positions.has(command) && !this.isOver) {
      const options = { requestId: command, timeoutMs: this.random.pick([1, 200]) };
      const result = await this.cluster.node(this.random.pick(this.ids)).submit(command, options).catch(expected);
      if (typeof result === "number") this.#record(command, result, before);
      else await sleep(5);
    }
  }

  async #burst(name: string): Promise<void> {
    const node = this.cluster.node(this.random.pick(this.ids));
    const before = this.seen;
    const calls: Promise<unknown>[] = [];
    for (let at = 0; at < 4; at++) {
      // A call without a timeout has to settle too, or the run never ends.
      const timeoutMs = this.random.pick([10, 100, Number.POSITIVE_INFINITY]);
      calls.push(node.submit(`${name}/${at}`, { timeoutMs }).catch(expected));
      if (this.random.chance(0.5)) await sleep(1);
    }
    for (const [at, result] of (await Promise.all(calls)).entries()) {
      if (typeof result === "number") this.#record(`${name}/${at}`, result, before);
      else if ((result as RaftNodeError).outcome === "notApplied") this.notApplied.push(`${name}/${at}`);
    }
  }

  #record(command: string, position: number, before: number): void {
    expect(position).toBeGreaterThan(before);
    this.positions.set(command, position);
    this.seen = Math.max(this.seen, position);
  }
}

function expected(error: unknown): RaftNodeError {
  if (error instanceof RaftNodeError && ["timeout", "closed", "overloaded", "notLeader"].includes(error.code))
    return error;
  throw error;
}

for (const seed of seeds(24)) {
  test(
    `commands are applied once, in order and linearizably under faults, seed ${seed}`,
    simulated(async () => {
      const disks = new Map<number, Stored[]>();
      const random = new SeededRandom(seed);
      const machine = (id: number) => {
        if (seed % 3 === 2) return new StoredJournal(disks.getOrInsert(id, [{ entries: [] }]), random);
        return seed % 3 === 0 ? new Journal() : new SlowJournal();
      };
      const { cluster } = await start({ seed, machine, snapshotIntervalCommands: 60 });
      const run = new Run(cluster, seed);
      run.workOnLeaders();
      const clients = Promise.all([1, 2, 3].map((name) => run.client(name)));
      const faults = async () => {
        // The random faults alone may never change the leader.
        await sleep(100);
        await cluster.node(1).transferLeadership();
        for (let count = 0; count < 10; count++) await run.fault();
      };
      await Promise.race([clients, faults()]).finally(() => {
        run.isOver = true;
      });
      await clients;
      await sleep(1000);
      await cluster.settle();

      const entries = cluster.machine(run.ids[0]!).entries as string[];
      expect(cluster.nodes.map(({ id }) => id)).toEqual(run.ids);
      for (const id of run.ids) expect(cluster.machine(id).entries).toEqual(entries);
      expect(new Set(entries).size).toBe(entries.length);
      expect(run.positions.size).toBeGreaterThan(50);
      expect([...run.positions].filter(([command, position]) => entries[position - 1] !== command)).toEqual([]);
      expect(run.notApplied.filter((command) => entries.includes(command))).toEqual([]);
      const terms = entries.filter((command) => command.startsWith("term")).map((command) => +command.split(" ")[1]!);
      expect(new Set(terms).size).toBeGreaterThan(1);
      expect(terms).toEqual(terms.toSorted((one, other) => one - other));
      const last = new Map<string, string>();
      for (const command of entries) {
        const burst = command.split("/")[0]!;
        expect(command > (last.get(burst) ?? "")).toBe(true);
        last.set(burst, command);
      }
    }),
  );
}
