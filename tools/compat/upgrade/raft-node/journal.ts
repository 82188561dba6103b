/** Appends entries to a group, and checks that it keeps each one exactly once. */
import { randomInt } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { expectSame } from "../expect.ts";
import type { Group, Member } from "./group.ts";

const WRITERS = 4;
const PAUSE_MS = 10;
/** Number of requests, evenly spread over all so far, that a check repeats on each node. */
const RETRIES = 50;

export class Journal {
  readonly #group: Group;
  /** The position that the group has returned for each entry. */
  readonly #acknowledged = new Map<string, number>();
  #nextId = 0;

  constructor(group: Group) {
    this.#group = group;
  }

  /** Appends entries, each through random nodes until one responds. */
  async write(count: number): Promise<void> {
    const { members } = this.#group;
    const append = async (entry: string): Promise<void> => {
      const call = (): Promise<number> => members[randomInt(members.length)]!.process.call("append", entry);
      this.#acknowledged.set(entry, await this.#group.retry(entry, call));
    };
    await Promise.all(Array.from({ length: count }, () => append(`entry ${this.#nextId++}`)));
  }

  async writeDuring(work: () => Promise<void>): Promise<void> {
    let isDone = false;
    const keepWriting = async (): Promise<void> => {
      while (!isDone) await this.write(1).then(() => sleep(PAUSE_MS));
    };
    const working = work().finally(() => {
      isDone = true;
    });
    await Promise.all([working, ...Array.from({ length: WRITERS }, keepWriting)]);
  }

  async check(): Promise<void> {
    await Promise.all(this.#group.members.map((member) => this.#checkNode(member)));
  }

  async #checkNode({ process, options: { id } }: Member): Promise<void> {
    const acknowledged = [...this.#acknowledged];
    const step = Math.ceil(acknowledged.length / RETRIES);
    const repeat = async ([entry, position]: [string, number]): Promise<void> => {
      const result = await this.#group.retry(entry, () => process.call("append", entry));
      expectSame(`the result of repeating ${entry} on node ${id}`, result, position);
    };
    await Promise.all(acknowledged.filter((_, at) => at % step === 0).map(repeat));
    const entries = await this.#group.retry(`a read on node ${id}`, () => process.call("entries"));
    for (const [entry, position] of acknowledged)
      expectSame(`position ${position} on node ${id}`, entries[position], entry);
    expectSame(`the number of duplicates on node ${id}`, entries.length - new Set(entries).size, 0);
  }
}
