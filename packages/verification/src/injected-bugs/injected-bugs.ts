import { BACKUP_BUGS } from "./backup-bugs.ts";
import { BROKER_BUGS } from "./broker-bugs.ts";
import { EXPIRY_BUGS } from "./expiry-bugs.ts";
import type { InjectedBug } from "./injected-bug.ts";
import { LOST_RECORD_BUGS } from "./lost-record-bugs.ts";
import { MIRROR_BUGS } from "./mirror-bugs.ts";
import { QUEUE_BUGS } from "./queue-bugs.ts";
import { SCHEDULE_BUGS } from "./schedule-bugs.ts";
import { SHARE_BUGS } from "./share-bugs.ts";
import { STORAGE_BUGS } from "./storage-bugs.ts";
import { TESTED_BUGS } from "./tested-bugs.ts";
import { UNCLEAN_BUGS } from "./unclean-bugs.ts";

/**
 * One entry for each way to lose, duplicate or reorder records. The simulator must detect each of them; otherwise a
 * passing run says nothing about that safeguard. The bugs are text replacements in a copy of the source, so the
 * packages contain no switches for them.
 */
export const INJECTED_BUGS: readonly InjectedBug[] = [
  ...STORAGE_BUGS,
  ...BROKER_BUGS,
  ...SHARE_BUGS,
  ...SCHEDULE_BUGS,
  ...QUEUE_BUGS,
  ...BACKUP_BUGS,
  ...EXPIRY_BUGS,
  ...LOST_RECORD_BUGS,
  ...UNCLEAN_BUGS,
  ...MIRROR_BUGS,
  ...TESTED_BUGS,
];
