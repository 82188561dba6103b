import { sleep, type Task } from "@chronik/wal/internal";
import type { DurableRaftLog } from "@chronik/wal/raft";
import { LEVELS, lastStoredImage } from "../../metadata/index.ts";
import type { Clock } from "../../ports.ts";
import type { NodeContext, Subsystem } from "../../subsystem/index.ts";
import type { NodeMemory } from "../raft/node-memory.ts";
import { AgeFile } from "../time/age-file.ts";
import { RetentionTime, type StoredTime } from "../time/retention-time.ts";

const TIME_KEY = "time";
/** The running time that a crash can lose. */
const SAVE_INTERVAL_MS = 60_000;
/** A clock that is set back by this much is stored at once, because its timestamps would look old after a crash. */
const URGENT_JUMP_MS_MIN = 60_000;

/** The entries that other subsystems store together with the running time to which they refer. */
export interface StoredAges extends Pick<AgeFile, "entries" | "set"> {
  /** Writes the entries that have changed. Otherwise that happens within a minute. */
  save(): void;
}

interface TimeInputs {
  readonly clock: Clock;
  readonly storage: { readonly memory: NodeMemory; readonly raftLog: DurableRaftLog };
}

export interface TimeSubsystem extends Subsystem {
  readonly retentionTime: RetentionTime;
  readonly storedAges: StoredAges;
  /** Whether a release that stored no ages has used the data directory until now. */
  readonly isUpgraded: boolean;
}

/** The time by which data expires, and its storage. */
export function timeSubsystem({ ports, options }: NodeContext, inputs: TimeInputs): TimeSubsystem {
  const { memory, raftLog } = inputs.storage;
  const file = new AgeFile(ports, options.dataDir);
  const retentionTime = new RetentionTime(inputs.clock, file.entries.get(TIME_KEY) as StoredTime | undefined);
  const save = (syncs: boolean) => {
    file.set(TIME_KEY, retentionTime.toStored());
    file.save({ syncs });
  };
  function* saveAfter(delayMs: number): Task {
    yield* sleep(delayMs);
    save(true);
  }
  function* keepSaving(): Task {
    for (let delayMs = 0; ; delayMs = SAVE_INTERVAL_MS) {
      yield* saveAfter(delayMs);
      yield* sleep(1000);
      yield* file.compact();
    }
  }
  return {
    retentionTime,
    // A restored or imported directory has never been started. At a later feature level, the file was lost.
    isUpgraded: file.isNew && memory.raft !== null && lastStoredImage(raftLog).featureLevel < LEVELS.safeDefaults,
    storedAges: {
      entries: file.entries,
      set: (key, value) => file.set(key, value),
      save: () => void (file.hasChanges && save(true)),
    },
    // Until the node registers, it has not compared its clock with the others, and takes no timestamps.
    whileRegistered(lifetime) {
      retentionTime.onSetBack = (jumpMs) => {
        if (jumpMs >= URGENT_JUMP_MS_MIN) lifetime.run(saveAfter(0));
      };
      lifetime.run(keepSaving());
      lifetime.onEnd(() => {
        retentionTime.onSetBack = () => {};
        save(false);
      });
    },
  };
}
