import { SeededRandom } from "../src/testing/random.ts";
import { SimDisk } from "../src/testing/sim-disk.ts";
import { SimScheduler } from "../src/testing/sim-scheduler.ts";

/** A simulated machine with one durable directory, `/data`. */
export function makeMachine(seed = 1) {
  const random = new SeededRandom(seed);
  const scheduler = new SimScheduler(random);
  const disk = new SimDisk(scheduler);
  disk.makeFolder("/data");
  disk.syncFolderNow("/");
  return { random, scheduler, disk };
}

/** Records the results of `done` callbacks, in call order. */
export class Outcomes {
  readonly calls: [name: string, error: Error | null][] = [];

  done(name: string): (error: Error | null) => void {
    return (error) => {
      this.calls.push([name, error]);
    };
  }

  get names(): string[] {
    return this.calls.map(([name]) => name);
  }

  /** Returns a call's error, or undefined if it has not completed. */
  errorOf(name: string): Error | null | undefined {
    return this.calls.find(([other]) => other === name)?.[1];
  }
}
