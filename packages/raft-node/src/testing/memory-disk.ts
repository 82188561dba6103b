import { decodeStoredSnapshot, MemoryLog, type Random } from "@chronik/raft-core";
import type { Files, Group, StateNotes, Storage } from "../ports.ts";

/** The storage of a test node. It outlives the node, and a crash loses writes that were not yet acknowledged. */
export class MemoryDisk {
  readonly #storageId: number;
  #files = new Map<string, Buffer>();
  #log = new MemoryLog({ schedule: (task) => void setImmediate(task) });
  #group: Group;
  #notes: StateNotes = {};
  #session = 0;

  constructor(storageId: number) {
    this.#storageId = storageId;
    this.#group = { id: storageId, joinedAtIndex: 1 };
  }

  open(): Storage {
    const snapshot = this.#log.snapshot();
    const current = snapshot && decodeStoredSnapshot(snapshot).name;
    // A new map, so that what a killed node still writes has no effect.
    this.#files = new Map([...this.#files].filter(([name]) => name === current));
    const log = this.#log;
    const group = (): Group => this.#group;
    const notes = (): StateNotes => this.#notes;
    return {
      location: "its directory",
      storageId: this.#storageId,
      session: ++this.#session,
      get group(): Group {
        return group();
      },
      join: (joined) => {
        this.#group = joined;
      },
      get notes(): StateNotes {
        return notes();
      },
      setNotes: (given) => {
        if (log === this.#log) this.#notes = given;
      },
      log,
      files: filesIn(this.#files),
      exists: () => true,
      lacksSpace: () => false,
      close: async () => log.complete(),
    };
  }

  crash(random: Random): void {
    this.#log = this.#log.crash(random.below(this.#log.waitingCount + 1));
    this.#files = new Map(this.#files);
  }
}

function filesIn(files: Map<string, Buffer>): Files {
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  return {
    async create(name) {
      const parts: Buffer[] = [];
      return {
        write: (bytes) => {
          parts.push(Buffer.from(bytes));
          return turn();
        },
        finish: async () => void files.set(name, Buffer.concat(parts)),
        discard: async () => {},
      };
    },
    async read(name, position, sizeBytes) {
      await turn();
      const file = files.get(name);
      if (file === undefined) throw new Error(`there is no file ${name}`);
      return Buffer.from(file.subarray(position, position + sizeBytes));
    },
    remove: async (name) => void files.delete(name),
    freeBytes: async () => Number.POSITIVE_INFINITY,
  };
}
