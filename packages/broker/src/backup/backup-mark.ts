import { sleep, type Task } from "@chronik/wal/internal";
import { backupMarkOf, propose } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";

const RETRY_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 5000;

/** Records in the metadata whether this node has a backup. See `anyNodeBacksUp`. */
export function* recordBackupMark(services: ReplicaServices, hasBackup: boolean): Task {
  const { options, image } = services;
  const name = backupMarkOf(options.nodeId);
  const value = hasBackup ? "on" : "";
  for (; ; yield* sleep(RETRY_MS)) {
    const previous = image().backupNotes?.get(name) ?? "";
    if (previous === value) return;
    const command = { kind: "setBackupNote", name, previous, value } as const;
    const { error } = yield* propose(services, command, { timeoutMs: PROPOSAL_TIMEOUT_MS });
    if (error === 0) return;
  }
}
