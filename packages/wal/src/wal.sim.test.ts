import { runs } from "@chronik/testkit/test-size";
import { describe, expect, test } from "vitest";
import { WAL_SCRIPTS } from "../test/wal-scripts.ts";
import { nothingReached, WalWorld } from "../test/wal-world.ts";

/*
 * Runs one history per seed, with appends, truncations, resets, log start moves, creations, deletions, checkpoints and
 * restarts of several logs, and crashes it at every disk boundary. See `WalWorld` and `CrashExplorer`. `npm run
 * verify wal:crash` runs a larger version.
 *
 * CHRONIK_CRASH_STATES sets the number of crash states.
 */
const WHOLE = 1000;
const STATES = Number(process.env.CHRONIK_CRASH_STATES ?? runs(WHOLE));
/** Starting at seed 9, few histories cover all counted cases. */
const SEED = Number(process.env.CHRONIK_SEED ?? 27);
const POLICY = { draws: 0, kills: 0.05, nested: [0.01, 0.01], goOn: 0.05, full: 0.02 };

describe("WAL under power failures", () => {
  test(`recovers from ${STATES} crash states (CHRONIK_SEED=${SEED})`, { timeout: STATES * 40 + 10_000 }, () => {
    const reached = nothingReached();
    let states = 0;
    let seed = SEED;
    for (; states < STATES; seed++) {
      const world = new WalWorld(seed, POLICY, reached);
      try {
        // Random histories rarely produce a replaceable segment.
        if (seed === SEED) for (const step of WAL_SCRIPTS.replace!) world.take(step);
        else world.run(150);
      } catch (error) {
        throw new Error(`seed ${seed} after ${world.disk.operations} operations: ${(error as Error).message}`, {
          cause: error,
        });
      }
      states += world.explorer.tally.states.size;
    }
    console.log(`WAL: ${states} crash states, seeds ${SEED}..${seed - 1}, reached ${JSON.stringify(reached)}`);
    expect(reached.checkpoint).toBeGreaterThan(0);
    // Shorter runs need not cover every case.
    if (STATES >= WHOLE) for (const [what, count] of Object.entries(reached)) expect(count, what).toBeGreaterThan(0);
  });
});
