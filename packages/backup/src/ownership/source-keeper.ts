import { createFinding, type Finding, type MetadataImage } from "@chronik/broker/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { backupAt, clusterDirectory, headOf, listPoints, timeText } from "../bucket/catalog.ts";
import { holderIdsOf } from "../bucket/fork-note.ts";
import { deleteHolds, holdsOf, listHolds } from "../bucket/holds.ts";
import { BackupError } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { holdCheckIntervalMs } from "../settings.ts";
import { attempt } from "../task-errors.ts";
import { changeNote, notesOf, type SourceNote, withAncestor } from "./notes.ts";
import { describeRisk, protect, type Risk } from "./protection.ts";
import { borrowedSources, originalOf, unrecordedSources } from "./sources.ts";

/** The operator may have deleted a source that is no longer needed, so its release is not tried forever. */
const RELEASE_TRIES_MAX = 10;

export interface KeeperOptions {
  /** Whether the node has a `remote.storage.url`. */
  readonly hasStore: boolean;
  /** Null if the node's data is temporary, so that it could not release a hold. */
  readonly host: string | null;
  mayDelete(): boolean;
}

/**
 * Keeps a hold in each backup from which the cluster borrows, while this node is the controller. It releases the hold
 * once neither the partitions nor the cluster's own restore points need that backup.
 */
export class SourceKeeper {
  readonly #node: BackupNode;
  readonly #options: KeeperOptions;
  /** The first round of a fork replaces the original's head, so this is taken before any round. */
  readonly #firstImage: MetadataImage;
  readonly #risks = new Map<string, Risk>();
  readonly #releaseTries = new Map<string, number>();

  constructor(node: BackupNode, options: KeeperOptions) {
    this.#node = node;
    this.#options = options;
    this.#firstImage = node.host.image();
  }

  *run(): Task {
    const { host, settings } = this.#node;
    const intervalMs = holdCheckIntervalMs(settings);
    // The caller may be inside the Raft message loop.
    yield* sleep(0);
    const unrecorded = unrecordedSources(this.#firstImage, host.clusterId);
    const original = this.#options.hasStore ? originalOf(this.#firstImage, host.clusterId) : null;
    while (unrecorded.size > 0 || original !== null) {
      if (yield* this.#succeeds(this.#record(unrecorded, original?.directory))) break;
      yield* sleep(intervalMs);
    }
    // A running cluster gets no new sources.
    while (notesOf(host.image(), "source").size > 0) {
      const borrowed = borrowedSources(host.image(), host.clusterId);
      for (const [location, note] of notesOf(host.image(), "source")) {
        yield* this.#succeeds(this.#check(location, note, borrowed.get(location)));
      }
      yield* sleep(intervalMs);
    }
  }

  *findings(): Iterable<Finding> {
    for (const [location, risk] of this.#risks) {
      const note = notesOf(this.#node.host.image(), "source").get(location);
      if (note === undefined || note.isUnneeded) continue;
      const copy = this.#options.hasStore ? "let the leaders finish their copy" : "set remote.storage.url to copy them";
      const rest =
        note.independent === undefined ? copy : "the records are copied, so only older restore points are at risk";
      yield createFinding("unheldBackup", {
        // Once the records are copied, only older restore points are at stake.
        isProblem: risk.isUrgent && note.independent === undefined,
        isLocal: true,
        message: describeRisk(location, risk),
        advice: risk.remedy === undefined ? rest : `${risk.remedy}; ${rest}`,
      });
    }
  }

  *#record(sources: ReadonlyMap<string, SourceNote>, originalDirectory: string | undefined): Task {
    const node = this.#node;
    for (const [location, note] of sources) {
      yield* changeNote(node, "source", location, (known) => (known?.clusterId === note.clusterId ? known : note));
    }
    if (originalDirectory === undefined) return;
    // If the original has another store, a restore finds nothing here, and falls back to random schema ids.
    const { url, location } = node.root;
    const original = `${url}/${originalDirectory.slice(0, -1)}${location.slice(url.length)}`;
    yield* changeNote(node, "ancestors", "", (known) => withAncestor(original, known));
  }

  /** @param packRound See {@link borrowedSources}. Undefined if no partition reads the source. */
  *#check(location: string, known: SourceNote, packRound: number | undefined): Task {
    const node = this.#node;
    const { clusterId, ports } = node.host;
    const save = (note: SourceNote | undefined) => changeNote(node, "source", location, () => note);
    // A fork inherits the note even if only the restore points of its original need the source.
    if (known.clusterId !== clusterId) return yield* save(undefined);
    const need = packRound !== undefined ? NEEDED : yield* this.#needOfPoints(location, known);
    // The first value stays, because the cluster's restore points still need the packs that it has copied since.
    const packs = known.packRound === undefined && packRound !== undefined && { packRound, isSafe: undefined };
    const note = { ...known, ...need, ...packs };
    yield* save(note);
    // An interrupted restore may have placed a hold before it was resumed as read-only.
    const host = note.isReadOnly && note.hold === undefined ? null : this.#options.host;
    if (note.isUnneeded) {
      this.#risks.delete(location);
      if (host === null || (yield* this.#release(location))) yield* save(undefined);
      return;
    }
    const source = backupAt(node.retryingBucket, location);
    const ids = holderIdsOf(node.host.image(), clusterId);
    const { note: after, risk } = yield* protect(source, note, host, ports.clock.nowMs(), ids);
    if (risk !== null && risk.isUrgent !== this.#risks.get(location)?.isUrgent) {
      ports.logger[risk.isUrgent ? "warn" : "info"](describeRisk(location, risk));
    }
    if (risk === null) this.#risks.delete(location);
    else this.#risks.set(location, risk);
    if (after.hold !== note.hold) ports.logger.info("holding the borrowed records", { location, hold: after.hold });
    yield* save(after);
    if (!after.isSafe || ids.length === 0 || host === null || !this.#options.mayDelete()) return;
    // Each run of `chronik fork` has placed a hold, and one is enough.
    const spare = (yield* holdsOf(source, clusterId, ids)).filter(({ key }) => key !== after.hold);
    yield* deleteHolds(source, spare);
  }

  /** Finds out whether the cluster's own restore points need a source that no partition reads. */
  *#needOfPoints(location: string, note: SourceNote): Task<Pick<SourceNote, "independent" | "isUnneeded">> {
    const node = this.#node;
    if (note.isUnneeded) return {};
    const image = node.host.image();
    const head = headOf(image, clusterDirectory(node.host.clusterId, image));
    // Without the store, this node cannot tell what the points need.
    if (!this.#options.hasStore) return head === null ? { isUnneeded: true } : {};
    if (head === null) return {};
    let { independent } = note;
    if (independent === undefined) {
      const { lines } = yield* node.point(head.object);
      const reference = JSON.stringify(`${location} `).slice(0, -1);
      if (!head.isComplete || [...lines.values()].some((line) => line.includes(reference))) return {};
      independent = { round: head.round, timeMs: head.timeMs };
    }
    // A later point needs the source only for a topic that was restored from an earlier one, which it then pins.
    const points = yield* listPoints(node.retryingBucket);
    const held = (yield* listHolds(node.retryingBucket)).map(({ point }) => point?.round ?? 0);
    const { round } = independent;
    const isOwnStore = points.some(({ object }) => object === head.object);
    const isUnneeded = isOwnStore && points[0]!.round >= round && held.every((each) => each >= round);
    return { independent, ...(isUnneeded && { isUnneeded }) };
  }

  /** Returns whether nothing is left to do. */
  *#release(location: string): Task<boolean> {
    const { host, retryingBucket } = this.#node;
    if (!this.#options.mayDelete()) return false;
    function* release(): Task {
      const source = backupAt(retryingBucket, location);
      yield* deleteHolds(source, yield* holdsOf(source, host.clusterId, holderIdsOf(host.image(), host.clusterId)));
    }
    const error = yield* attempt(release());
    if (!(error instanceof BackupError)) {
      host.ports.logger.info("the cluster no longer needs the backup from which it has borrowed", { location });
      return true;
    }
    const tries = (this.#releaseTries.get(location) ?? 0) + 1;
    this.#releaseTries.set(location, tries);
    if (tries < RELEASE_TRIES_MAX) return false;
    const advice = "if its cluster still runs, release the hold there with chronik backup release";
    const fields = { location, reason: error.message };
    host.ports.logger.warn(`cannot release the hold in a backup that is no longer needed; ${advice}`, fields);
    return true;
  }

  *#succeeds(task: Task): Task<boolean> {
    const error = yield* attempt(task);
    if (!(error instanceof BackupError)) return true;
    const fields = { reason: error.message };
    this.#node.host.ports.logger.warn("cannot check the backups from which the cluster borrows; retrying", fields);
    return false;
  }
}

const NEEDED = { independent: undefined, isUnneeded: undefined };

/** Names each backup that the cluster still needs. */
export function* sourceFindings(image: MetadataImage, clusterId: string): Iterable<Finding> {
  for (const [location, note] of notesOf(image, "source")) {
    if (note.clusterId !== clusterId || note.isUnneeded) continue;
    const { independent } = note;
    const who = independent ? `the restore points before ${timeText(independent.timeMs)} need` : "this cluster needs";
    yield createFinding("neededBackup", {
      message: `${who} the backup at ${location} for tiered records`,
      advice: `keep that backup until ${independent ? "those points have expired and " : ""}this note has gone`,
    });
  }
}
