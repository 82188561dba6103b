import { sleep, type Task } from "@chronik/wal/internal";
import type { BootstrapUser } from "../../config/index.ts";
import type { Metadata } from "../../metadata/index.ts";
import { hasHadUsers, propose, scramChanges, scramCredentialFrom, waitForImage } from "../../metadata/index.ts";
import type { Hashing, Logger } from "../../ports.ts";

const PROPOSAL_TIMEOUT_MS = 5000;
const RETRY_MS = 1000;
/** Maximum time that clients wait for the users. A leader with different settings never creates them. */
const WAIT_MS_MAX = 10_000;

export interface BootstrapUsersOptions {
  readonly users: readonly BootstrapUser[];
  readonly metadata: Metadata;
  readonly hashing: Hashing | undefined;
  readonly logger: Logger;
}

/**
 * Creates a new cluster's first users, without which no client could authenticate to create others. The Raft leader
 * writes them once. It skips a cluster that has or has ever had users, because those were deleted on purpose.
 */
export function* createBootstrapUsers(options: BootstrapUsersOptions): Task {
  const { users, hashing, metadata, logger } = options;
  while (areMissing(options)) {
    const changes = users.flatMap((user) =>
      scramChanges(user.mechanism, user.name, scramCredentialFrom(hashing!, user.mechanism, user)),
    );
    const command = { kind: "alterAccess", changes } as const;
    const { message } = yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error }) => {
      if (error === 0) logger.info("the cluster's first users were created", { users: users.map(nameOf) });
    });
    if (!areMissing(options)) return;
    logger.warn("creating the cluster's first users failed; retrying", { reason: message });
    yield* sleep(RETRY_MS);
  }
}

/** Waits until the first users exist, or the wait has timed out. */
export function* waitForBootstrapUsers(options: BootstrapUsersOptions): Task {
  if (yield* waitForImage(options.metadata, () => !areMissing(options), WAIT_MS_MAX)) return;
  const needed = "every node must run this version and have the same setting";
  options.logger.warn(`the users of chronik.bootstrap.users do not exist yet: ${needed}`);
}

function areMissing({ users, hashing, metadata }: BootstrapUsersOptions): boolean {
  return users.length > 0 && hashing !== undefined && !hasHadUsers(metadata.image);
}

function nameOf({ name }: BootstrapUser): string {
  return name;
}
