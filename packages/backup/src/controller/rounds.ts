import {
  encodeBackupImage,
  type MetadataImage,
  type PartitionImage,
  storedTopic,
  storedTopics,
} from "@chronik/broker/internal";
import { crc32c } from "@chronik/crc32c";
import { mapTasks, sameBytes, type Task } from "@chronik/wal/internal";
import { type Bucket, dataKey, type Extent, objectName, SEGMENTS, sourceOfObject } from "../bucket/bucket.ts";
import { foreignPoints, listPoints, type PointName, pointKey, publishPoint, requireOwn } from "../bucket/catalog.ts";
import { decodeChain } from "../bucket/chain.ts";
import { deletionFilter } from "../bucket/deletion-filter.ts";
import { FORMATS, type Lines, Point, type PointHeader, readListing, writeListing } from "../bucket/point.ts";
import { BackupError, hasCode, isDamage, rejected } from "../error.ts";
import { SHARED_STORE_ADVICE } from "../messages.ts";
import type { BackupNode } from "../node.ts";
import { endConflicts, resolveConflict } from "../ownership/conflicts.ts";
import { lineageOf } from "../ownership/notes.ts";
import type { Ownership } from "../ownership/ownership.ts";
import { decodeSealed } from "../sealed/sealed-index.ts";
import { attempt } from "../task-errors.ts";
import type { PartHeader } from "../upload/node-upload.ts";
import { type Cut, poll, takeCut } from "./cut.ts";
import { type Deletions, FinalPoints } from "./final-points.ts";
import { skipIssuedSchemaIds } from "./issued-schema-ids.ts";
import { nodeConfigNamesOf, withUnanimousDefaults } from "./node-configs.ts";

/** How often an idle cluster checks that the store still has its latest point. */
const IDLE_CHECK_MS = 30_000;

export interface RoundOptions {
  readonly attempt: string;
  readonly pauseMsMax: number;
  readonly full: boolean;
  readonly takeOver: boolean;
  /** Whether a client waits for the round. */
  readonly isRequested: boolean;
}

export interface RoundResult {
  /** The time of the cut. */
  readonly timeMs: number;
  /** Empty if the cut is in a complete point. */
  readonly gaps: readonly string[];
  readonly isBehind: boolean;
  /** By id, why the deleted topics of the cut still wait. */
  readonly obstacles?: Deletions["obstacles"];
  readonly isPostponed?: Deletions["isPostponed"];
}

type Settings = Pick<PointHeader, "topicDefaults" | "hasSchemaRegistry" | "nodeConfigNames" | "lineage">;

interface Uploaded {
  readonly changes: Map<string, string>;
  readonly gaps: string[];
  /** By node, why its upload has failed. */
  readonly failures: Map<number, string>;
  isBehind: boolean;
}

/**
 * The rounds of one controller. A round takes a cut, lets the leaders upload up to it, writes a point, commits its name
 * to the metadata log, and publishes it. If nothing has changed, it writes nothing. Last, it purges the deleted topics
 * whose final point it has published.
 *
 * Invariant: a point refers only to objects that its predecessor refers to, or that are at least as new as the
 * predecessor's floor. The commit fails if there is another predecessor, so the metadata log is the only fence.
 * Segments have a rule of their own (`sweep/segment-sweep.ts`).
 */
export class Rounds {
  readonly #node: BackupNode;
  readonly #ownership: Ownership;
  readonly #oldestRound: () => number;
  /** By the monotonic clock. */
  readonly #startMs: number;
  readonly #finalPoints = new FinalPoints();
  /** The head that is known to be published. */
  #published: string | null = null;
  #checkedMs = 0;
  #encoded: { readonly image: MetadataImage; readonly bytes: Uint8Array } | null = null;
  /** The stored metadata of the last point. */
  #stored: { readonly object: string; readonly bytes: Uint8Array } | null = null;

  /** @param oldestRound Returns a round before which no point is left. */
  constructor(node: BackupNode, ownership: Ownership, oldestRound: () => number) {
    this.#node = node;
    this.#ownership = ownership;
    this.#startMs = node.host.ports.clock.monotonicMs();
    this.#oldestRound = oldestRound;
  }

  *run(options: RoundOptions): Task<RoundResult> {
    const node = this.#node;
    if (options.takeOver) {
      const result = yield* this.#run(options);
      yield* endConflicts(node);
      return result;
    }
    const { host, mayDelete } = this.#ownership;
    const writer = { sinceMs: mayDelete() ? this.#sinceMs : Number.POSITIVE_INFINITY, host };
    // A round that finds the points of another cluster fails, and leaves the head unconfirmed.
    const takeOver = this.#published !== node.host.image().backupHead && (yield* resolveConflict(node, writer));
    if (takeOver) node.host.ports.logger.warn("a copy of this cluster has written to the backup; taking it back");
    return yield* this.#run({ ...options, takeOver });
  }

  /** It follows corrections of the clock. */
  get #sinceMs(): number {
    const { clock } = this.#node.host.ports;
    return Math.round(clock.nowMs() - (clock.monotonicMs() - this.#startMs));
  }

  *#run({ attempt: id, pauseMsMax, full, takeOver, isRequested }: RoundOptions): Task<RoundResult> {
    const node = this.#node;
    const { host } = node;
    const { head } = node;
    const previous = host.image().backupHead ?? "";
    if (head === null || full) yield* requireUnnested(node.root);
    const others = takeOver ? yield* listPoints(node.bucket, head?.round) : [];
    if (takeOver) yield* skipIssuedSchemaIds(node, others);
    const { point: base, object } = (yield* this.#readBase(head, full)) ?? { point: null, object: null };
    if (head !== null && base === null && !takeOver) yield* requireTieredObjects(node);
    const round = Math.max(head?.round ?? 0, others.at(-1)?.round ?? 0) + 1;
    const prepare = { kind: "prepare", attempt: id, round, base: object, full } as const;
    const cut = yield* takeCut(node, prepare, pauseMsMax);
    const { timeMs } = cut;
    if (full && cut.gaps.length > 0) throw rejected(cut.gaps.join("; "));
    // Only a controller that is still in office can be sure that it knew all leaders. Any other is stopped by now.
    yield* node.syncMetadata();
    const busy = [...cut.reports].filter(([, { hasWork }]) => hasWork).map(([each]) => each);
    const settings: Settings = {
      topicDefaults: host.topicDefaults(),
      hasSchemaRegistry: host.hasSchemaRegistry(),
      nodeConfigNames: nodeConfigNamesOf(cut.image),
      lineage: lineageOf(cut.image, node.settings.retentionMs),
    };
    // A client may be about to stop the cluster, whose memory can still replace a lost index or metadata object.
    if (isRequested) this.#stored = null;
    const isSame = base !== null && !full && !takeOver && (yield* this.#hasMetadataOf(base, cut.image, settings));
    const unconfirmedFrom = this.#ownership.mayBeCopy ? (base?.header.unconfirmedFrom ?? round) : undefined;
    // A restore learns of a confirmation only from a new point, so even an idle cluster writes one.
    const isNewlyConfirmed = unconfirmedFrom === undefined && base?.header.unconfirmedFrom !== undefined;
    const isCurrent = (gaps: readonly string[]) => isSame && !isNewlyConfirmed && (head!.isComplete || gaps.length > 0);
    const nowMs = host.ports.clock.monotonicMs();
    const isCheckDue =
      isRequested ||
      cut.image.deletedTopics !== undefined ||
      this.#published !== previous ||
      nowMs - this.#checkedMs >= IDLE_CHECK_MS;
    if (!takeOver && (busy.length > 0 || !isCurrent(cut.gaps) || isCheckDue)) {
      this.#published = null;
      yield* this.#checkCatalog(head, full);
      this.#published = previous;
      this.#checkedMs = nowMs;
    }
    const { changes, gaps, failures, isBehind } = yield* this.#upload(id, busy, cut, full);
    const linesOf = () => {
      const isKept = (key: string) => storedTopic(cut.image, topicIdOf(key)) !== undefined;
      return new Map([...[...(base?.lines ?? [])].filter(([key]) => isKept(key)), ...changes]);
    };
    const candidate = { cut, current: host.image(), isPartial: gaps.length > 0, failures, host };
    const { finished, ...waiting } = cut.image.deletedTopics
      ? this.#finalPoints.check({ ...candidate, lines: linesOf() })
      : { finished: [] };
    const result = { timeMs, gaps, isBehind, ...waiting };
    const isUnchanged = changes.size === 0 && finished.length === 0 && isCurrent(gaps);
    if (isUnchanged && (!isRequested || (yield* this.#isReadable(object!)))) return result;
    const floor = Math.min(round, ...Array.from(cut.reports.values(), (report) => report.floor));
    const metadata = isSame ? base.header.metadata : yield* this.#writeMetadata(round, cut.image);
    const lines = linesOf();
    const format = FORMATS.segments;
    // Earlier versions did not record their restarts.
    const forSweeps = this.#sweepFields(
      base,
      lines,
      round,
      full || takeOver || (base?.header.format ?? format) < format,
    );
    const header: PointHeader = { format, clusterId: host.clusterId, floor, gaps, metadata, ...settings, ...forSweeps };
    const removals = this.#removals(takeOver || object !== head?.object ? null : base, cut.image, round);
    const abandoned = this.#abandoned(base, foreignPoints(others, head));
    const isFinal = finished.length > 0;
    const name = {
      round,
      timeMs,
      object: this.#newName(round),
      isComplete: gaps.length === 0,
      ...(isFinal && { finalOf: deletionFilter(finished) }),
    };
    yield* writeListing(
      node.bucket,
      name.object,
      {
        ...header,
        removals,
        ...abandoned,
        unconfirmedFrom,
        writerSinceMs: this.#sinceMs,
        ...(isFinal && { deleted: finished }),
      },
      lines,
    );
    const committed = node.directory + pointKey(name);
    yield* node.propose({
      kind: "recordBackup",
      previous,
      head: committed,
      ...(full && { isFull: true }),
    });
    yield* publishPoint(node.bucket, name);
    this.#published = committed;
    if (isFinal) yield* node.propose({ kind: "purgeTopics", topicIds: finished.map(({ topicId }) => topicId) });
    return result;
  }

  /** Carries over what sweeps must know about the earlier points, so that they need not read them all. */
  #sweepFields(
    base: Point | null,
    lines: Lines,
    round: number,
    isRestart: boolean,
  ): Pick<PointHeader, "pins" | "restarts"> {
    const oldestRound = this.#oldestRound();
    const pins = Object.entries(base?.header.pins ?? {}).filter(([, lastRound]) => lastRound >= oldestRound);
    for (const line of lines.values()) {
      const pin = line.includes('"pin"') ? decodeChain(line).sealed?.pin : undefined;
      if (pin !== undefined) pins.push([pin, round]);
    }
    const restarts = [
      ...(base?.header.restarts ?? []).filter((each) => each > oldestRound),
      ...(isRestart ? [round] : []),
    ];
    return { ...(pins.length > 0 && { pins: Object.fromEntries(pins) }), ...(restarts.length > 0 && { restarts }) };
  }

  /** @param foreign The points that this round takes the backup over from. */
  #abandoned(base: Point | null, foreign: readonly PointName[]): Pick<PointHeader, "abandoned"> {
    const abandoned = (base?.header.abandoned ?? []).filter(([, last]) => last >= this.#oldestRound());
    if (foreign.length > 0) abandoned.push([foreign[0]!.round, foreign.at(-1)!.round]);
    return abandoned.length === 0 ? {} : { abandoned };
  }

  /** @param previous Null unless it is known to be the last point in the store. */
  #removals(previous: Point | null, image: MetadataImage, round: number): PointHeader["removals"] {
    if (previous?.header.removals === undefined) return { since: round, rounds: [] };
    const { removals, deleted } = previous.header;
    const finalIds = new Set(deleted?.map(({ topicId }) => topicId));
    const isRemoved = (topicId: string) => storedTopic(image, topicId) === undefined && !finalIds.has(topicId);
    const hasRemoval = Array.from(previous.lines.keys(), topicIdOf).some(isRemoved);
    const rounds = removals.rounds.filter((each) => each > this.#oldestRound());
    return { since: removals.since, rounds: hasRemoval ? [...rounds, round] : rounds };
  }

  /** A full round needs a base only for tiered records. If the head is lost, the newest readable point may have them. */
  *#readBase(head: PointName | null, full: boolean): Task<{ point: Point; object: string } | null> {
    if (head === null) return null;
    const { bucket } = this.#node;
    for (const { object } of full ? [head, ...(yield* listPoints(bucket)).reverse()] : [head]) {
      const point = yield* attempt(full ? Point.read(bucket, object) : this.#node.point(object));
      if (point instanceof Point) return { point, object };
      if (!isDamage(point)) throw point;
      if (!full) throw lostHead(point);
    }
    return null;
  }

  *#isReadable(object: string): Task<boolean> {
    const point = yield* attempt(Point.read(this.#node.bucket, object));
    if (point instanceof BackupError && !isDamage(point)) throw point;
    return point instanceof Point;
  }

  /** Detects a second writer and a store that was emptied, and publishes the head if its controller could not. */
  *#checkCatalog(head: PointName | null, full: boolean): Task {
    const { bucket } = this.#node;
    const points = yield* listPoints(bucket, head?.round);
    requireOwn(points, head, bucket.url);
    if (head === null || points.length > 0 || full) return;
    const point = yield* attempt(Point.read(bucket, head.object));
    if (point instanceof BackupError) throw hasCode(point, "STORE_FAILED") ? point : lostHead(point);
    yield* publishPoint(bucket, head);
  }

  *#upload(id: string, nodes: readonly number[], { image, gaps }: Cut, full: boolean): Task<Uploaded> {
    const node = this.#node;
    const uploaded: Uploaded = { changes: new Map(), gaps: [...gaps], failures: new Map(), isBehind: false };
    function* upload(leader: number): Task {
      const { part } = yield* poll(node, leader, { kind: "upload", attempt: id }, ({ part }) => part !== null);
      const listing = yield* attempt(readListing<PartHeader>(node.bucket, part!));
      if (hasCode(listing, "OBJECT_MISSING")) {
        throw rejected(`node ${leader} has written an object, but ${listing.message}; ${SHARED_STORE_ADVICE}`);
      }
      if (listing instanceof BackupError) throw listing;
      for (const [key, line] of listing.lines) {
        const [topicId, partition] = key.split("/");
        const led = storedTopic(image, topicId!)?.partitions[Number(partition)];
        if (led?.leader === leader && led.leaderEpoch === listing.header.epochs[key]) uploaded.changes.set(key, line);
      }
      uploaded.gaps.push(...listing.header.gaps);
      uploaded.isBehind ||= listing.header.isBehind;
    }
    const results = yield* mapTasks(nodes, nodes.length, (leader) => attempt(upload(leader)));
    for (const [at, result] of results.entries()) {
      if (!(result instanceof BackupError)) continue;
      // The point would keep that node's old chains, and later rounds would only extend them.
      if (full) throw result;
      uploaded.gaps.push(result.message);
      uploaded.failures.set(nodes[at]!, result.message);
    }
    return uploaded;
  }

  *#hasMetadataOf({ header }: Point, image: MetadataImage, settings: Settings): Task<boolean> {
    const { metadata, topicDefaults, hasSchemaRegistry, nodeConfigNames, lineage } = header;
    if (JSON.stringify({ topicDefaults, hasSchemaRegistry, nodeConfigNames, lineage }) !== JSON.stringify(settings))
      return false;
    const bytes = this.#encode(image);
    if (bytes.length !== metadata.size || crc32c(bytes) !== metadata.crc) return false;
    if (this.#stored?.object !== metadata.object) {
      const stored = yield* attempt(this.#node.bucket.read(metadata));
      if (hasCode(stored, "STORE_FAILED")) throw stored;
      if (stored instanceof BackupError) return false;
      this.#stored = { object: metadata.object, bytes: stored };
    }
    const stored = this.#stored.bytes;
    return stored === bytes || sameBytes(stored, bytes);
  }

  *#writeMetadata(round: number, image: MetadataImage): Task<Extent> {
    const bytes = this.#encode(image);
    const object = this.#newName(round);
    yield* this.#node.bucket.put(dataKey(object), [new Uint8Array(bytes)]);
    this.#stored = { object, bytes };
    return { object, position: 0, size: bytes.length, crc: crc32c(bytes) };
  }

  /** Encoding many partitions takes a while, so it is skipped if only the head has changed. */
  #encode(image: MetadataImage): Uint8Array {
    const fields = [
      "topics",
      "deletedTopics",
      "access",
      "groupConfigs",
      "clientMetrics",
      "nodeConfigs",
      "nextProducerId",
      "highestSchemaId",
    ] as const;
    const last = this.#encoded;
    const isSame = last?.image.nodes === image.nodes && fields.every((field) => last.image[field] === image[field]);
    if (isSame) return last.bytes;
    this.#encoded = { image, bytes: encodeBackupImage(withUnanimousDefaults(image)) };
    return this.#encoded.bytes;
  }

  #newName(round: number): string {
    return objectName(round, this.#node.host.ports.random.uuid());
  }
}

function topicIdOf(chainKey: string): string {
  return chainKey.slice(0, chainKey.indexOf("/"));
}

/** A restore would not find a backup within another one, and deleting the outer one would delete both. */
function* requireUnnested(root: Bucket): Task {
  if ((yield* listPoints(root)).length === 0) return;
  throw rejected(`${root.url} is the directory of one cluster's backup; set remote.storage.url to its parent`);
}

/**
 * Throws if the cluster has tiered records, but the store has no segments. The URL or the mount is then probably wrong,
 * and a full backup would leave the older tiered records in one store and the newer ones in another.
 */
function* requireTieredObjects({ host, bucket, directory }: BackupNode): Task {
  const hasOwnTier = ({ sealed, tieredStartOffset = Number.POSITIVE_INFINITY }: PartitionImage) =>
    decodeSealed(sealed, directory).spans.some(
      ({ object, endOffset }) => endOffset > tieredStartOffset && sourceOfObject(object) === null,
    );
  const topic = [...storedTopics(host.image())].find(({ partitions }) => partitions.some(hasOwnTier));
  if (topic === undefined || (yield* bucket.list(SEGMENTS, { limit: 1 })).length > 0) return;
  throw rejected(
    `${bucket.url} lacks the tiered records of topic ${topic.name}; correct remote.storage.url or the mount, or copy ` +
      "the objects there. Only if they are lost for good, add --take-over, and then run chronik backup repair",
  );
}

function lostHead({ code, message }: BackupError): BackupError {
  return new BackupError(
    code,
    `the latest restore point is lost: ${message}; correct remote.storage.url, or run chronik backup now --full to ` +
      "upload everything again, together with --take-over if the cluster was rolled back",
  );
}
