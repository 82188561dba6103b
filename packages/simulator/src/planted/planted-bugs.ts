import { BROKER_BUGS } from "./broker-bugs.ts";
import type { PlantedBug } from "./planted-bug.ts";
import { STORAGE_BUGS } from "./storage-bugs.ts";
import { TESTED_BUGS } from "./tested-bugs.ts";

/**
 * One entry for each way to lose, duplicate or reorder records. The simulator must detect each of them; otherwise a
 * passing run says nothing about that safeguard. The bugs are text replacements in a copy of the source, so the
 * packages contain no switches for them.
 */
export const PLANTED_BUGS: readonly PlantedBug[] = [...STORAGE_BUGS, ...BROKER_BUGS, ...TESTED_BUGS];
