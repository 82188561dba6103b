import { Scope } from "@chronik/wal/internal";
import { expect, test } from "vitest";
import { RecordingLogger } from "../testing/recording-connection.ts";
import { ManualTurns } from "../testing/turns.ts";
import type { CoordinatorLog } from "./ports.ts";
import { type LoadOutcome, ShardLoader } from "./shard-loader.ts";
import type { ShardState } from "./shard-state.ts";

class AppliedOffsets implements ShardState<number> {
  readonly offsets: number[] = [];

  apply(offset: number): void {
    this.offsets.push(offset);
  }

  applyEnd(): void {}
}

test("a load starts again if records that it has not read yet are deleted", () => {
  const timers = new ManualTurns();
  let startOffset = 0;
  const log: CoordinatorLog = {
    append: () => {},
    appendEnd: () => {},
    verification: () => null,
    whenCommitted: (_, done) => done(0),
    logStartOffset: () => startOffset,
    logEndOffset: () => 5,
    read: (_, offset) => {
      if (offset < startOffset) throw new Error(`offset ${offset} is out of range`);
      if (offset === 1) startOffset = 3;
      const records = [{ key: Uint8Array.of(offset), value: null }];
      return { batches: [{ kind: "records", records, producer: null }], nextOffset: offset + 1 };
    },
  };
  const outcomes: LoadOutcome<AppliedOffsets>[] = [];
  const loader = new ShardLoader<number, AppliedOffsets>({
    at: { partition: 0, leaderEpoch: 1 },
    kind: {
      topic: "state",
      things: "offsets",
      decode: ({ key }) => key[0]!,
      makeState: () => new AppliedOffsets(),
      onLoaded: () => {},
    },
    log,
    logger: new RecordingLogger(),
  });
  new Scope(timers).run(loader.load(), (outcome) => outcomes.push(outcome));
  timers.advance(0);
  expect(outcomes).toEqual([{ kind: "loaded", state: { offsets: [3, 4] } }]);
});
