/**
 * A node that starts on another host, with other listeners or on a copy of its files has either been moved or copied. An
 * unforked copy takes the original's backup for its own, and would delete the tiered records of an original that is
 * down, and so cannot object (`conflicts.ts`). The cluster therefore deletes nothing in any store until the operator
 * confirms the move (ADR 44). It marks the points that it writes meanwhile, so that no restore chooses one silently.
 */
import { command, createFinding, type Finding } from "@chronik/broker/internal";
import type { RequestOf, ResponseInputOf } from "@chronik/kafka-protocol";
import type { confirmMoves } from "@chronik/kafka-protocol/internal";
import { sleep, type Task } from "@chronik/wal/internal";
import { BackupError } from "../error.ts";
import type { BackupNode } from "../node.ts";
import { attempt } from "../task-errors.ts";
import { changeNote, notesOf, type PlaceNote } from "./notes.ts";

const RETRY_MS = 1000;
/** A move is a note at first, so that it does not stop a rolling restart that waits for a healthy cluster. */
const PROBLEM_AFTER_MS = 24 * 3_600_000;
const ADVICE =
  "if this cluster is a copy, stop it and run chronik fork on its data directories; if the node was moved or " +
  "reconfigured, and no other process uses its old data directory, run chronik backup confirm-move";

/** Where a node runs. */
export interface NodePlace {
  /** The first id of the data directory. A new directory is no copy, wherever it is. */
  readonly directoryId: string;
  /** The inode number of the data directory, which a copy of its files does not keep. */
  readonly inode: string;
  readonly host: string;
  /** As configured, without resolved addresses or ports that the operating system has chosen. */
  readonly listeners: string;
  /** The random id that `chronik fork` has given to the data directory, and to the holds that it has placed. */
  readonly forkId?: string | undefined;
}

type Moved = PlaceNote & { readonly nodeId: number; readonly move: NonNullable<PlaceNote["move"]> };

export class Moves {
  readonly #node: BackupNode;
  readonly #place: NodePlace | undefined;
  #isRecorded = false;

  constructor(node: BackupNode, place: NodePlace | undefined) {
    this.#node = node;
    this.#place = place;
  }

  /** Whether no node may be a copy. */
  get mayDelete(): boolean {
    return (this.#isRecorded || this.#place === undefined) && this.#unconfirmed.length === 0;
  }

  /** Whether a node has an unconfirmed move. The first round may precede the record of this node's own move. */
  get mayBeCopy(): boolean {
    if (this.#unconfirmed.length > 0) return true;
    if (this.#isRecorded || this.#place === undefined) return false;
    const { host } = this.#node;
    const note = notesOf(host.image(), "node").get(`${host.nodeId}`);
    return note?.clusterId === host.clusterId && hasMoved(note, this.#place);
  }

  /** It includes removed nodes: a copy remains one after its nodes have been replaced. */
  get #unconfirmed(): Moved[] {
    const { host } = this.#node;
    return [...notesOf(host.image(), "node")].flatMap(([name, { move, ...note }]) =>
      move !== undefined && note.clusterId === host.clusterId ? [{ ...note, move, nodeId: Number(name) }] : [],
    );
  }

  /** Compares this node's place with the recorded one. A node without a record is trusted. */
  *record(): Task {
    if (this.#place === undefined) return;
    const node = this.#node;
    const { clusterId, nodeId, ports } = node.host;
    const current = this.#place;
    const { directoryId, inode } = current;
    const place = describePlace(current);
    const update = (note: PlaceNote | undefined): PlaceNote => {
      const known = note?.clusterId === clusterId ? note : undefined;
      const move =
        known?.move ??
        (known && hasMoved(known, current) ? { from: known.place, atMs: ports.clock.nowMs() } : undefined);
      return { clusterId, directoryId, inode, place, move };
    };
    for (let delayMs = 0; !this.#isRecorded; delayMs = RETRY_MS) {
      yield* sleep(delayMs);
      // The proposal fails only while there is no controller, which has its own finding.
      this.#isRecorded = !((yield* attempt(changeNote(node, "node", `${nodeId}`, update))) instanceof BackupError);
    }
    const own = this.#unconfirmed.find((each) => each.nodeId === nodeId);
    if (own !== undefined) ports.logger.warn(`${describeMove(own)}; ${ADVICE}`);
  }

  *confirm({ moves }: RequestOf<typeof confirmMoves>): Task<ResponseInputOf<typeof confirmMoves>> {
    yield* this.#node.syncMetadata();
    const isRequested = ({ nodeId, place }: Moved) =>
      moves.some((each) => each.nodeId === nodeId && each.place === place);
    const confirmed = this.#unconfirmed.filter(isRequested);
    for (const { nodeId, place } of confirmed) {
      const confirm = (note: PlaceNote | undefined) => (note?.place === place ? { ...note, move: undefined } : note);
      yield* changeNote(this.#node, "node", `${nodeId}`, confirm);
    }
    return {
      change: confirmed.map(({ nodeId, place }) => `confirmed the move of node ${nodeId} to ${place}`).join("; "),
      remaining: this.#unconfirmed.map(({ nodeId, place, move }) => ({ nodeId, place, previousPlace: move.from })),
    };
  }

  *findings(): Iterable<Finding> {
    for (const moved of this.#unconfirmed) {
      yield createFinding("unconfirmedMove", {
        isProblem: this.#node.host.ports.clock.nowMs() - moved.move.atMs > PROBLEM_AFTER_MS,
        message: describeMove(moved),
        advice: ADVICE,
        commands: [command("backup", "confirm-move")],
      });
    }
  }
}

function describePlace({ host, listeners }: NodePlace): string {
  return `host ${host} with ${listeners}`;
}

function hasMoved(known: PlaceNote, current: NodePlace): boolean {
  const { directoryId, inode } = current;
  return (
    known.directoryId === directoryId && (known.place !== describePlace(current) || (known.inode ?? inode) !== inode)
  );
}

function describeMove({ nodeId, place, move }: Moved): string {
  const now =
    place === move.from ? "has run elsewhere or on a copy of its data directory since" : `now runs on ${place}`;
  return `node ${nodeId} may be a copy, so nothing is deleted in the backup: it ran on ${move.from}, and ${now}`;
}
