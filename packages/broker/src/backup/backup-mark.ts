import { sleep, type Task, wait } from "@chronik/wal/internal";
import { backupMarkOf, type CommandResult } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";

const RETRY_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 5000;

/** Records in the metadata whether this node has a backup. See `anyNodeBacksUp`. */
export function* recordBackupMark({ options, image, propose }: ReplicaServices, hasBackup: boolean): Task {
  const name = backupMarkOf(options.nodeId);
  const value = hasBackup ? "on" : "";
  for (; ; yield* sleep(RETRY_MS)) {
    const previous = image().backupNotes?.get(name) ?? "";
    if (previous === value) return;
    const command = { kind: "setBackupNote", name, previous, value } as const;
    const { error } = yield* wait<CommandResult>((done) => propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, done));
    if (error === 0) return;
  }
}
