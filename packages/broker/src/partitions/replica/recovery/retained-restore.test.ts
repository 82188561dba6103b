import { WalError } from "@chronik/wal";
import { expect, it, vi } from "vitest";
import { ManualTurns } from "../../../testing/turns.ts";
import type { ReplicaState } from "../log/replica-state.ts";
import { RetainedRestore } from "./retained-restore.ts";

it("waits for disk space instead of finishing with a shorter log", () => {
  const timers = new ManualTurns();
  const read = (offset: number) => new Uint8Array(offset === 0 ? 1 : 0);
  const copy = { lastEpoch: 0, firstOffset: 0, manifest: { logStartOffset: 0 }, epochAt: () => 0, read };
  const log = { state: "online", retained: { copies: [copy] }, logStartOffset: 0, logEndOffset: 0, lastEpoch: 0 };
  let isFull = true;
  const appendAsFollower = (_: Uint8Array, done: (error: null) => void) => {
    if (isFull) throw new WalError("diskFull", "no disk space");
    log.logEndOffset++;
    done(null);
  };
  const replica = { log, appendAsFollower, followsRetainedCopy() {} } as unknown as ReplicaState;
  const done = vi.fn();
  new RetainedRestore({ replica, timers, logger: { warn() {} } }, done);
  timers.advance(5000);
  expect(done).not.toHaveBeenCalled();
  isFull = false;
  timers.advance(2000);
  expect([done.mock.calls.length, log.logEndOffset]).toEqual([1, 1]);
});
