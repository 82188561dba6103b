import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { describe, expect, it } from "vitest";
import type { Logger } from "../../ports.ts";
import { hasForgotten, NodeMemory, type RaftMemory } from "./node-memory.ts";

const DIRECTORY = "/data";
const END: RaftMemory = { term: 4, vote: 2, lastTerm: 4, lastIndex: 90 };

function world() {
  const scheduler = new SimScheduler(new SeededRandom(1));
  const disk = new SimDisk(scheduler);
  disk.makeFolder(DIRECTORY);
  const warnings: string[] = [];
  const silent = () => undefined;
  const logger: Logger = { debug: silent, info: silent, warn: (message) => warnings.push(message), error: silent };
  const open = (directoryId = "disk") => new NodeMemory({ disk, dataDir: DIRECTORY, directoryId, logger });
  return { scheduler, disk, warnings, open };
}

describe("NodeMemory", () => {
  it("keeps the start count and the last record across power failures", () => {
    const { scheduler, disk, open } = world();
    const first = open();
    expect([first.starts, first.raft]).toEqual([1, null]);
    first.note({ ...END, lastIndex: 80 });
    first.note(END);
    scheduler.drain();
    disk.restart(1);
    const second = open();
    expect([second.starts, second.raft]).toEqual([2, expect.objectContaining(END)]);
    disk.restart(2);
    expect(open().raft).toEqual(expect.objectContaining(END));
  });

  it("discards the Raft state of another directory id, but keeps counting starts", () => {
    const { scheduler, open } = world();
    open().note(END);
    scheduler.drain();
    const renewed = open("another");
    expect([renewed.starts, renewed.raft]).toEqual([2, null]);
  });

  it("uses the intact slot", () => {
    const { scheduler, disk, open } = world();
    const memory = open();
    memory.note(END);
    scheduler.drain();
    memory.note({ ...END, term: 5 });
    scheduler.drain();
    const file = disk.open(`${DIRECTORY}/memory`, "open");
    const bytes = new Uint8Array(file.size());
    file.read(bytes, 0);
    const torn = new TextDecoder().decode(bytes).indexOf('"term":5');
    file.write([new TextEncoder().encode("torn")], torn);
    expect(open().raft).toEqual(expect.objectContaining(END));
  });
});

describe("hasForgotten", () => {
  const log = (memory: RaftMemory) => ({
    hardState: () => ({ term: memory.term, vote: memory.vote, commit: 0 }),
    lastIndex: () => memory.lastIndex,
    term: () => memory.lastTerm,
  });

  it.each<[string, Partial<RaftMemory>, boolean]>([
    ["the same state", {}, false],
    ["a newer state", { term: 5, vote: 0, lastTerm: 5, lastIndex: 40 }, false],
    ["fewer entries", { lastIndex: 89 }, true],
    ["entries of an earlier term", { lastTerm: 3, lastIndex: 200 }, true],
    ["an earlier term", { term: 3 }, true],
    ["no vote", { vote: 0 }, true],
  ])("a log with %s: %s", (_, has, forgotten) => {
    expect(hasForgotten(log({ ...END, ...has }), END)).toBe(forgotten);
  });
});
