import { SeededRandom } from "@chronik/testkit";

/** The kinds of faults. A kind that is listed twice is twice as frequent. */
const KINDS = [
  "kill leader",
  "kill leader",
  "kill follower",
  "kill all",
  "pause leader",
  "pause leader",
  "pause follower",
  "lose leader's disk",
  "lose follower's disk",
  "lose a disk, rejoin through seeds",
  "lose an SQLite file",
  "add node",
  "add node",
  "remove leader",
  "remove follower",
  "kill snapshot sender",
  "kill snapshot receiver",
  "transfer leadership",
  "upgrade",
  "roll back in time",
  "upgrade, roll back too late",
  "restore from a backup",
] as const;

const MEMBERS_MIN = 3;
const MEMBERS_MAX = 5;

export type FaultKind = (typeof KINDS)[number];

export interface Fault {
  readonly kind: FaultKind;
  /** Decides the victim and the duration. */
  readonly seed: number;
}

/** Returns the faults of a seed. Each pass through `KINDS` is shuffled, and keeps three to five members. */
export function createSchedule(seed: number, count: number): Fault[] {
  const random = new SeededRandom(seed);
  const kinds: FaultKind[] = [];
  while (kinds.length < count) {
    const pass = random.shuffled(KINDS);
    if (keepsSize(pass)) kinds.push(...pass);
  }
  return kinds.slice(0, count).map((kind) => ({ kind, seed: random.seed() }));
}

function keepsSize(kinds: readonly FaultKind[]): boolean {
  let members = MEMBERS_MIN;
  return kinds.every((kind) => {
    if (kind === "add node") members++;
    if (kind === "remove leader" || kind === "remove follower") members--;
    return members >= MEMBERS_MIN && members <= MEMBERS_MAX;
  });
}
