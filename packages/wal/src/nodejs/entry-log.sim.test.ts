import { seeds } from "@chronik/testkit/test-size";
import { expect, test } from "vitest";
import { makeMachine } from "../../test/rig.ts";
import { simEntryLog, storedTexts } from "../../test/sim-entry-log.ts";
import { CrashExplorer, type CrashSubject } from "../testing/crash-explorer.ts";

const STEPS = 8;

test.each(seeds(6))("a crash keeps all or none of an append or a truncation (seed %i)", async (seed) => {
  const machine = makeMachine(seed);
  const { disk, scheduler, random } = machine;
  const { entryLog } = simEntryLog(machine);
  scheduler.drain();
  let texts: string[] = [];
  /** The contents after each call, and the last call that was acknowledged. */
  const states = [texts.join()];
  let acknowledged = 0;
  const subject: CrashSubject = {
    recover(recoveredDisk, recoveredScheduler) {
      const { log } = simEntryLog({ disk: recoveredDisk, scheduler: recoveredScheduler });
      const digest = storedTexts(log).join();
      return { digest, goOn: () => () => digest };
    },
    requireAllowed: (digest) => expect(states.slice(acknowledged)).toContain(digest),
  };
  const explorer = new CrashExplorer(subject, { draws: 2, kills: 1, nested: [], goOn: 0, full: 0 }, random);
  disk.onBoundary = () => explorer.explore(disk);
  const calls: Promise<unknown>[] = [];
  for (let step = 1; step <= STEPS; step++) {
    if (step % 3 === 0) {
      // The last append has at least two entries, so this splits it.
      texts = texts.slice(0, -1);
      states.push(texts.join());
      calls.push(entryLog.truncateFrom(texts.length));
    } else {
      // These span sectors and segments.
      const entries = Array.from({ length: 2 + random.below(5) }, (_, at) => `${step}.${at}`.padEnd(250, "x"));
      texts = [...texts, ...entries];
      states.push(texts.join());
      calls.push(entryLog.append(entries));
    }
    if (step < STEPS && random.chance(0.3)) continue;
    scheduler.drain();
    await Promise.all(calls);
    acknowledged = step;
    explorer.explore(disk);
  }
  expect(explorer.tally.states.size).toBeGreaterThan(STEPS);
});
