import { kafkaBatchFraming } from "@chronik/broker";
import { MemoryPartitionLog } from "@chronik/broker/testing";
import { encodeBatch } from "@chronik/kafka-protocol";
import { type PartitionLog, Wal } from "@chronik/wal";
import { SeededRandom, SimDisk, SimScheduler } from "@chronik/wal/testing";
import { expect, test } from "vitest";

const KEY = { topicId: "00000000000000000000000000000001", topic: "orders", partition: 0 };
const RUNS = 40;
const STEPS = 25;

/** Applies the same calls to a real WAL partition log and to the model's log. */
class Pair {
  readonly model = new MemoryPartitionLog(KEY);
  readonly done: string[] = [];
  readonly #scheduler = new SimScheduler(new SeededRandom(1));
  readonly #disk = new SimDisk(this.#scheduler);
  readonly #random: SeededRandom;
  #wal = this.#open();
  #real: PartitionLog = this.#wal.createPartition(KEY);
  #record = 0;
  #epoch = 0;
  #calls = 0;

  constructor(random: SeededRandom) {
    this.#random = random;
    this.sync();
  }

  append(): void {
    this.#epoch += this.#random.below(2);
    const record = this.#record++;
    const bytes = encodeBatch({
      records: [{ timestamp: record, key: null, value: null }],
      baseOffset: this.model.logEndOffset,
      partitionLeaderEpoch: this.#epoch,
    });
    this.#each((log, done) => log.appendAsFollower(bytes.slice(), done));
  }

  truncate(): void {
    if (this.model.logEndOffset === 0) return;
    const offset = this.#random.below(this.model.logEndOffset);
    this.#each((log, done) => log.truncateTo(offset, done));
  }

  sync(): void {
    this.#scheduler.drain();
    while (this.model.pending.length > 0) this.model.syncNext();
  }

  /** Loses all unsynced data. */
  cutPower(): void {
    this.#scheduler.clear();
    this.#disk.restart(1, "nothing");
    this.#restart({ keeps: "synced" });
  }

  /** Kills the process after the journal has written its entries but before any of them is synced. */
  kill(): void {
    this.sync();
    this.append();
    this.#scheduler.step();
    this.#scheduler.clear();
    this.#disk.restartProcess();
    this.#restart({ keeps: "written" });
  }

  #restart(what: { readonly keeps: "written" | "synced" }): void {
    this.#wal = this.#open();
    this.#real = this.#wal.partition(KEY)!;
    this.model.restart(what);
    // Callbacks of incomplete operations never run.
    this.done.length = 0;
  }

  compare(): void {
    expect(viewOf(this.model)).toEqual(viewOf(this.#real));
  }

  #each(call: (log: PartitionLog, done: (error: Error | null) => void) => void): void {
    const number = this.#calls++;
    call(this.#real, (error) => this.done.push(`real ${number} ${error}`));
    call(this.model, (error) => this.done.push(`model ${number} ${error}`));
  }

  #open(): Wal {
    const { timers, defer } = this.#scheduler;
    const fail = (error: Error) => {
      throw error;
    };
    return Wal.open({
      disk: this.#disk,
      directory: "/data",
      framing: kafkaBatchFraming,
      timers,
      wallClock: this.#scheduler,
      defer,
      options: { journal: { fileBytes: 64 * 1024, firstFileBytes: 16 * 1024, readyFilesMax: 1 } },
      onFailure: fail,
      onPartitionFault: (_, error) => fail(error),
    });
  }
}

function viewOf(log: PartitionLog) {
  const { logStartOffset, logEndOffset, durableEndOffset, readableEndOffset, lastEpoch } = log;
  const ends = [-1, 0, 1, 2, 5, 50].map((epoch) => log.endOffsetForEpoch(epoch));
  const bytes = Buffer.from(log.read({ offset: logStartOffset, bytesMax: 1e6 })).toString("hex");
  return { logStartOffset, logEndOffset, durableEndOffset, readableEndOffset, lastEpoch, ends, bytes };
}

test("the model's log behaves like the real log through syncs, kills and power losses", () => {
  for (let seed = 1; seed <= RUNS; seed++) {
    const random = new SeededRandom(seed);
    const pair = new Pair(random);
    for (let step = 0; step < STEPS; step++) {
      const draw = random.below(12);
      if (draw < 5) pair.append();
      else if (draw < 7) pair.truncate();
      else if (draw < 10) pair.sync();
      else if (draw === 10) pair.kill();
      else pair.cutPower();
      pair.compare();
    }
    const of = (name: string) =>
      pair.done.filter((line) => line.startsWith(name)).map((line) => line.split(" ").slice(1));
    expect(of("model")).toEqual(of("real"));
  }
});
