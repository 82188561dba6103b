/** The holds of other clusters in this cluster's backup. */
import { command, createFinding, type Finding, topicArgument } from "@chronik/broker/internal";
import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type { releaseHolds } from "@chronik/kafka-protocol/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { deleteHolds, describeHold, type Hold, isConflict, listHolds } from "../bucket/holds.ts";
import { BackupError, rejected } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { requireOwnStore } from "../sealed/own-store.ts";
import { Semaphore } from "../semaphore.ts";
import { holdCheckIntervalMs } from "../settings.ts";
import { attempt } from "../task-errors.ts";

/** Lists the holds for the status while this node is the controller. A sweep lists them itself. */
export class HoldWatch {
  readonly #node: BackupNode;
  readonly #listings = new Semaphore(1);
  #holds: readonly Hold[] = [];

  constructor(node: BackupNode) {
    this.#node = node;
  }

  *run(): Task {
    for (let delayMs = 0; ; delayMs = holdCheckIntervalMs(this.#node.settings)) {
      yield* sleep(delayMs);
      yield* this.refresh();
    }
  }

  *refresh(): Task {
    if (this.#node.head === null) return;
    const holds = yield* attempt(this.#listings.run(listHolds(this.#node.bucket)));
    // The rounds report a store that fails.
    if (!(holds instanceof BackupError)) this.#holds = holds;
  }

  *findings(): Iterable<Finding> {
    for (const hold of this.#holds) {
      const keepsAll = hold.point === null || isConflict(hold);
      const effect = keepsAll
        ? "so nothing is deleted in the backup"
        : "so the backup keeps that point, and the sealed records of all topics that have been deleted since";
      yield createFinding("heldBackup", {
        isProblem: keepsAll,
        isLocal: true,
        message: `${describeHold(hold)}, ${effect}`,
        advice: adviceOn(hold),
        commands: isConflict(hold) ? [] : [command("backup", "release", ...topicArgument(hold.holder))],
      });
    }
  }
}

function adviceOn(hold: Hold): string {
  if (hold.point === null) {
    return "a newer version may have written it; release it if no other cluster borrows records from this backup";
  }
  return isConflict(hold)
    ? "stop the cluster that is a copy, and fork or delete its data directories; then run chronik backup now " +
        "--take-over on the original"
    : "that cluster releases the hold when it no longer needs the records; release it only if the cluster is gone";
}

/** Returns the holds of one holder. A cluster id is enough unless several forks may have it. */
function holdsNamed(all: readonly Hold[], name: string): Hold[] {
  const exact = all.filter(({ holder }) => holder === name);
  if (exact.length > 0) return exact;
  const holds = all.filter(({ holder, point }) => point !== null && holder.startsWith(`${name}.`));
  if (new Set(holds.map(({ holder }) => holder)).size <= 1) return holds;
  throw rejected(
    `several copies may have the id ${name}: ${holds.map(describeHold).join("; ")}. Run the command with the full ` +
      `name of each one that is gone, such as ${holds[0]!.holder}`,
  );
}

/** Serves `chronik backup release`. */
export function* releaseForeignHolds(
  node: BackupNode,
  { holder, dryRun }: RequestOf<typeof releaseHolds>,
  mayDelete: () => boolean,
): Task<ResponseInputOf<typeof releaseHolds>> {
  yield* node.syncMetadata();
  if (!mayDelete()) throw rejected("a node may be a copy, so this cluster deletes nothing; see chronik status");
  yield* requireOwnStore(node);
  const holds = holdsNamed(yield* listHolds(node.bucket), holder);
  if (dryRun || holds.length === 0) return { holds: holds.map(describeHold) };
  yield* deleteHolds(node.bucket, holds);
  // This only updates the status sooner.
  yield* attempt(node.ask(node.host.controllerId(), { kind: "listHolds" }));
  return { holds: holds.map(describeHold), change: `released the holds of ${holder}` };
}
