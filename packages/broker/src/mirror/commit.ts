import { errorCodes } from "@chronik/kafka-protocol";
import { type Task, wait } from "@chronik/wal/internal";
import type { AlterMirror, MetadataCommand } from "../metadata/index.ts";
import type { ReplicaServices } from "../partitions/index.ts";
import { MirrorError } from "./error.ts";
import { expectedSettings } from "./settings.ts";

/** With the longest names and hundreds of partitions each, this many stay below the limit of a command. */
export const ENTRIES_PER_COMMAND = 200;
const PROPOSAL_TIMEOUT_MS = 5000;
const TRANSIENT_ERRORS: readonly number[] = [
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.THROTTLING_QUOTA_EXCEEDED,
  errorCodes.INVALID_UPDATE_VERSION,
];

/** Proposes a command, and returns once this node's replicas reflect it. Throws if it may not have been applied. */
export function commit({ propose, replicas }: ReplicaServices, command: MetadataCommand): Task {
  return wait((done) =>
    propose(command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
      if (error === errorCodes.NONE) return replicas.afterChanges(() => done());
      const isTransient = TRANSIENT_ERRORS.includes(error);
      done(new MirrorError(`${message}`, isTransient ? errorCodes.REQUEST_TIMED_OUT : errorCodes.INVALID_REQUEST));
    }),
  );
}

/** Changes entries of `MetadataImage.mirror`, unless its settings have changed since the call. */
export function* commitEntries(services: ReplicaServices, all: AlterMirror["entries"]): Task {
  const change = { kind: "alterMirror", expected: expectedSettings(services.image()), replace: false } as const;
  for (let at = 0; at < all.length; at += ENTRIES_PER_COMMAND) {
    const entries = all.slice(at, at + ENTRIES_PER_COMMAND);
    yield* commit(services, { ...change, entries, promoted: [], skippedSchemaIds: 0 });
  }
}

/** Returns once the image and the replicas have everything that was committed before the call. */
export function syncMetadata({ syncMetadata, replicas }: ReplicaServices): Task {
  return wait((done) =>
    syncMetadata((isCurrent) => {
      if (isCurrent) replicas.afterChanges(() => done());
      else done(new MirrorError("the metadata quorum does not respond", errorCodes.REQUEST_TIMED_OUT));
    }),
  );
}
