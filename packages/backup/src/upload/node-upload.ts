import type { Task } from "@chronik/wal/internal";
import { objectName } from "../bucket/bucket.ts";
import { type Chain, dataBytesOf, emptyChain, encodeChain } from "../bucket/chain.ts";
import { type Point, writeListing } from "../bucket/point.ts";
import type { BackupNode } from "../node.ts";
import type { Sealer } from "../sealed/sealer.ts";
import { roundIntervalMs } from "../settings.ts";
import type { Bases } from "./bases.ts";
import { ChainWriter } from "./chain-writer.ts";
import type { CutLog } from "./cut-log.ts";
import { gapText } from "./log-reader.ts";
import { Packs } from "./packs.ts";

/** Number of partitions that a part names as incomplete. */
const GAPS_MAX = 3;

/** The first line of the object in which a node reports the chains that it has changed. */
export interface PartHeader {
  /** The leader epoch of each changed chain. */
  readonly epochs: Readonly<Record<string, number>>;
  readonly gaps: readonly string[];
  /** Whether the time ran out, so that the next round should follow at once. */
  readonly isBehind: boolean;
}

export interface UploadInit {
  readonly node: BackupNode;
  readonly bases: Bases;
  readonly sealer: Sealer;
  readonly round: number;
  /** The point that the round extends. */
  readonly point: Point | null;
  /** Whether to upload everything again. */
  readonly full: boolean;
}

interface Item {
  readonly log: CutLog;
  readonly stored: Chain;
  chain: Chain;
  wantsBase: boolean;
}

/** What one node uploads in one round. */
export class NodeUpload {
  readonly #init: UploadInit;
  readonly #nowMs: number;
  /** The partitions that have changed. */
  readonly #items: Item[] = [];

  /** Releases the logs that have not changed. */
  constructor(init: UploadInit, logs: readonly CutLog[]) {
    this.#init = init;
    this.#nowMs = init.node.host.ports.clock.nowMs();
    for (const log of logs) {
      const stored = init.point?.chain(log.key) ?? emptyChain(0);
      const chain = marked(log.validPart(stored, this.#nowMs, init.full), log);
      const wantsBase = init.bases.has(log.partition) || this.#hasOutgrown(chain, log);
      if (!wantsBase) log.pinFrom(chain.endOffset);
      if (wantsBase || chain !== stored || chain.endOffset < log.endOffset) {
        this.#items.push({ log, stored, chain, wantsBase });
      } else log.release();
    }
  }

  get hasWork(): boolean {
    return this.#items.length > 0;
  }

  /** Describes tiered records that the point lacks, or is null. */
  get tieredGap(): string | null {
    const item = this.#items.find(({ chain, log }) => chain.endOffset < log.localStartOffset && !log.isDeleted);
    if (item === undefined) return null;
    const { partition, localStartOffset } = item.log;
    return `${partition.topic}-${partition.key.partition}: ${gapText(item.chain.endOffset, localStartOffset)}`;
  }

  /** Uploads until the cut is reached or the time is up. Returns the name of the part. */
  *run(): Task<string> {
    const { node, bases, round } = this.#init;
    const { bucket, settings } = node;
    const { clock, random } = node.host.ports;
    const newName = () => objectName(round, random.uuid());
    const packs = new Packs(bucket, settings.objectBytes, newName);
    const writer = new ChainWriter({ packs, tuning: settings, round, nowMs: this.#nowMs });
    const timeLimit = (ms: number) => {
      const deadlineMs = clock.monotonicMs() + ms;
      return () => clock.monotonicMs() < deadlineMs;
    };
    const uploadMs = Math.max(roundIntervalMs(settings), settings.uploadMsMin);
    const hasTime = timeLimit(uploadMs);
    const backlog = ({ log, chain }: Item) => log.endOffset - chain.endOffset;
    let hasDeferred = false;
    for (const item of this.#items.sort((one, other) => backlog(one) - backlog(other))) {
      // Nothing is sealed before the first point, which identifies the store. The next round follows at once.
      if (node.head === null && this.#init.sealer.hasBacklog(item.log.partition, item.chain.endOffset)) {
        hasDeferred = true;
        continue;
      }
      yield* this.#sealBacklog(item, hasTime);
      // The log of a tiered partition is not compacted, and a base could not cover what precedes it.
      const isBase = item.log.startOffset < item.log.localStartOffset;
      const { chain, needsBase } = yield* writer.extend(item.log, item.chain, { isBase, mayContinue: hasTime });
      item.chain = chain;
      item.wantsBase ||= needsBase;
      if (!item.wantsBase) item.log.release();
    }
    // Bases have their own time, so that a busy node makes progress with them too.
    const grown = yield* this.#extendBases(writer, timeLimit(roundIntervalMs(settings) / 2));
    yield* packs.flush();
    for (const [item, base] of grown) {
      if (base.endOffset < item.log.endOffset) bases.save(item.log.partition, base);
      else {
        item.chain = base;
        bases.drop(item.log.partition);
      }
    }
    const part = newName();
    const hasGrown = [...grown.keys()].some((item) => backlog(item) > 0 && item.log.problem === null);
    yield* this.#writePart(part, !hasTime() || hasGrown || hasDeferred);
    return part;
  }

  /** Seals a large backlog instead of packing it, so that it is uploaded only once. */
  *#sealBacklog(item: Item, hasTime: () => boolean): Task {
    const { log } = item;
    while (log.usesSealed && hasTime() && (yield* this.#init.sealer.sealInstead(log.partition, item.chain.endOffset))) {
      const { endOffset } = item.chain;
      item.chain = log.validPart({ ...item.chain, leaderEpoch: log.leaderEpoch }, this.#nowMs);
      if (item.chain.endOffset === endOffset) return;
    }
  }

  *#extendBases(writer: ChainWriter, mayContinue: () => boolean): Task<Map<Item, Chain>> {
    const grown = new Map<Item, Chain>();
    const isNeeded = ({ chain, log }: Item) => Number(chain.endOffset < log.endOffset);
    const items = this.#items.filter(({ wantsBase }) => wantsBase);
    for (const item of items.sort((one, other) => isNeeded(other) - isNeeded(one))) {
      const { log } = item;
      const first = log.validPart(emptyChain(log.startOffset, this.#nowMs), this.#nowMs);
      const from = mayContinue() ? this.#init.bases.resume(log, first, this.#init.round, this.#nowMs) : null;
      if (from !== null) {
        log.pinFrom(from.endOffset);
        grown.set(item, (yield* writer.extend(log, from, { isBase: true, mayContinue })).chain);
      }
      log.release();
    }
    return grown;
  }

  *#writePart(object: string, mayBeBehind: boolean): Task {
    const lines = new Map<string, string>();
    const epochs: Record<string, number> = {};
    const gaps: string[] = [];
    for (const { log, chain, stored } of this.#items) {
      const { topic, key } = log.partition;
      // A point is complete without the last records of a deleted topic.
      if (chain.endOffset < log.endOffset && !log.isDeleted && gaps.length < GAPS_MAX) {
        const problem = log.partition.config.isDeleted ? "its topic was deleted during the upload" : log.problem;
        gaps.push(`${topic}-${key.partition} is not fully uploaded${problem === null ? "" : `: ${problem}`}`);
      }
      if (chain === stored) continue;
      const { leaderEpoch } = log;
      const sinceMs = chain.sinceMs || this.#nowMs;
      lines.set(log.key, encodeChain({ ...marked(chain, log), leaderEpoch, sinceMs }));
      epochs[log.key] = leaderEpoch;
    }
    const isBehind = mayBeBehind && this.#items.some(({ chain, log }) => chain.endOffset < log.endOffset);
    const header: PartHeader = { epochs, gaps, isBehind };
    yield* writeListing(this.#init.node.bucket, object, header, lines);
  }

  /**
   * A chain keeps the records that compaction removes. They must not pile up, or outlive the backup's retention or the
   * compaction of the topic.
   */
  #hasOutgrown(chain: Chain, { partition }: CutLog): boolean {
    if (partition.config.compaction === null) return chain.isCompacted === true;
    const { rebaseSlackBytes, retentionMs } = this.#init.node.settings;
    const { sizeBytes } = partition.replica.log;
    const isOld = this.#nowMs - chain.sinceMs > retentionMs;
    return dataBytesOf(chain.spans) > (isOld ? sizeBytes : 2 * sizeBytes + rebaseSlackBytes);
  }
}

function marked(chain: Chain, { partition }: CutLog): Chain {
  const isNeeded = partition.config.compaction !== null && !chain.isCompacted && chain.spans.length > 0;
  return isNeeded ? { ...chain, isCompacted: true } : chain;
}
