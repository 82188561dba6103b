import { crc32c } from "@chronik/crc32c";
import type { Task } from "@chronik/wal/internal";
import type { Bucket } from "../bucket/bucket.ts";
import type { Abort, Chain, Span } from "../bucket/chain.ts";
import { clip, dataBytesOf, encodePage, withAborts } from "../bucket/chain.ts";
import { batchOf, filler, lastBatchEnd, OFFSETS_PER_BATCH_MAX } from "../bucket/chain-reader.ts";
import { BackupError } from "../error.ts";
import type { Tuning } from "../settings.ts";
import { attempt } from "../task-errors.ts";
import type { CutLog, Run } from "./cut-log.ts";
import type { Packs } from "./packs.ts";

/** The group of all pages. */
const PAGES = "pages";

type StoredRun = Pick<Run, "chunks" | "crc" | "sizeBytes" | "endOffset" | "maxTimestamp">;

interface Joined {
  readonly chain: Chain;
  /** The first and the last offset of the empty batches, if there are any. */
  readonly lost?: readonly [number, number];
}

export interface ChainWriterInit {
  readonly bucket: Bucket;
  readonly packs: Packs;
  readonly tuning: Tuning;
  readonly nowMs: number;
}

/** Appends the batches of logs to their chains. */
export class ChainWriter {
  readonly #init: ChainWriterInit;

  constructor(init: ChainWriterInit) {
    this.#init = init;
  }

  /**
   * Extends a chain toward the cut, until `mayContinue` returns false or the log cannot be read.
   *
   * @param isBase Whether the whole chain comes from this log, which has not been compacted meanwhile. Otherwise the
   * chain cannot be extended past removed tombstones, and `needsBase` is set.
   */
  *extend(
    log: CutLog,
    from: Chain,
    { isBase, mayContinue }: { readonly isBase: boolean; readonly mayContinue: () => boolean },
  ): Task<{ readonly chain: Chain; readonly needsBase: boolean }> {
    let chain = from;
    while (chain.endOffset < log.endOffset && mayContinue()) {
      const run = yield* log.read(chain.endOffset, log.endOffset, this.#init.tuning.spanBytes, chain.open);
      if (run === null) break;
      if (run.lacksTombstones && !isBase) return { chain, needsBase: true };
      const { endOffset, lastEpoch, transactions } = run;
      const earlier = chain.spans.map((span) => withAborts(span, transactions.aborts));
      const spans = yield* this.#fold(log, [...earlier, yield* this.#store(log, run, chain.endOffset)]);
      chain = { ...chain, endOffset, lastEpoch, open: [...transactions.open], spans };
    }
    return { chain, needsBase: false };
  }

  /**
   * Joins the part of a chain that a loss has left to the log. A replica that missed an earlier loss brings its log back
   * when it is elected, but not the records that it had tiered. Empty batches take their place.
   *
   * @returns Null if the log or the chain cannot be read. `log.problem` then has the reason.
   */
  *join(log: CutLog, chain: Chain): Task<Joined | null> {
    const { startOffset } = chain;
    const { localStartOffset } = log;
    const { losses = [] } = log.partition.image;
    const hasOneHistory = losses.length === 1 && losses[0]!.returned === undefined;
    if (startOffset >= localStartOffset || hasOneHistory) return { chain };
    const next = localStartOffset < log.endOffset ? yield* log.read(localStartOffset, log.endOffset, 1, []) : undefined;
    if (next === null) return null;
    // The log may have been trimmed within a batch.
    const first = next && batchOf(next.chunks[0]!).header;
    const lostEnd = first?.baseOffset ?? localStartOffset;
    const last = clip(chain.spans, startOffset, lostEnd).at(-1);
    const keptEnd = last === undefined ? startOffset : yield* attempt(lastBatchEnd(this.#init.bucket, last));
    if (keptEnd instanceof BackupError) {
      log.problem = keptEnd.message;
      return null;
    }
    if (keptEnd === localStartOffset) return { chain };
    const chunks: Uint8Array[] = [];
    for (let offset = keptEnd; offset < lostEnd; offset += OFFSETS_PER_BATCH_MAX) {
      // A restored log must have ascending epochs.
      const epoch = first?.partitionLeaderEpoch ?? log.leaderEpoch;
      chunks.push(new Uint8Array(filler(offset, Math.min(lostEnd, offset + OFFSETS_PER_BATCH_MAX), epoch).bytes));
    }
    chunks.push(...(next?.chunks ?? []));
    const { endOffset = lostEnd, maxTimestamp = -1, lastEpoch = -1 } = next ?? {};
    const crc = chunks.reduce((sum, chunk) => crc32c(chunk, sum), 0);
    const sizeBytes = chunks.reduce((sum, { length }) => sum + length, 0);
    const span = yield* this.#store(log, { chunks, crc, sizeBytes, endOffset, maxTimestamp }, keptEnd);
    const spans = [...clip(chain.spans, startOffset, keptEnd), span];
    return {
      chain: { ...chain, endOffset, lastEpoch, spans, seamOffset: keptEnd, open: [...(next?.transactions.open ?? [])] },
      ...(keptEnd < lostEnd && { lost: [keptEnd, lostEnd - 1] as const }),
    };
  }

  *#store(log: CutLog, run: StoredRun, baseOffset: number, level = 0, aborts: readonly Abort[] = []): Task<Span> {
    const { packs, tuning, nowMs } = this.#init;
    const { endOffset, sizeBytes: dataBytes } = run;
    const { retention, compaction } = log.partition.config;
    const lifetime = `${retention?.ageMs} ${retention?.sizeBytes} ${compaction !== null}`;
    const extent = yield* packs.add(isSmall(dataBytes, tuning) ? lifetime : log.partition.key.topicId, run);
    const maxTimestamp = run.maxTimestamp < 0 ? nowMs : run.maxTimestamp;
    return { ...extent, baseOffset, endOffset, maxTimestamp, level, isPage: false, dataBytes, aborts };
  }

  /** Replaces the last spans with one of the next level whenever a level is full, like the carry of a counter. */
  *#fold(log: CutLog, all: readonly Span[]): Task<readonly Span[]> {
    const { fanOut } = this.#init.tuning;
    let spans = all;
    while (spans.length >= fanOut && spans.at(-fanOut)!.level === spans.at(-1)!.level) {
      const last = spans.slice(-fanOut);
      spans = [...spans.slice(0, -fanOut), (yield* this.#merge(log, last)) ?? (yield* this.#page(last))];
    }
    return spans;
  }

  /** Uploads small spans again as one, so that a restore needs few requests and their objects can be deleted. */
  *#merge(log: CutLog, spans: readonly Span[]): Task<Span | null> {
    const { baseOffset, level } = spans[0]!;
    const { endOffset } = spans.at(-1)!;
    const { tuning } = this.#init;
    if (!isSmall(dataBytesOf(spans), tuning) || baseOffset < log.partition.replica.logStartOffset) return null;
    const run = yield* log.read(baseOffset, endOffset, tuning.spanBytes, []);
    if (run === null || run.lacksTombstones || run.endOffset < endOffset) return null;
    // Those that end within the merged span are found by reading it.
    const aborts = spans.flatMap((span) => span.aborts).filter(([, , lastOffset]) => lastOffset >= endOffset);
    const distinct = new Map(aborts.map((abort) => [abort[2], abort]));
    return yield* this.#store(log, run, baseOffset, level + 1, [...distinct.values()]);
  }

  *#page(spans: readonly Span[]): Task<Span> {
    const { baseOffset, level } = spans[0]!;
    const page = encodePage(spans);
    return {
      ...(yield* this.#init.packs.add(PAGES, { chunks: [page], crc: crc32c(page) })),
      baseOffset,
      endOffset: spans.at(-1)!.endOffset,
      level: level + 1,
      isPage: true,
      aborts: [],
      maxTimestamp: Math.max(...spans.map(({ maxTimestamp }) => maxTimestamp)),
      dataBytes: dataBytesOf(spans),
    };
  }
}

function isSmall(dataBytes: number, { spanBytes }: Tuning): boolean {
  return dataBytes < spanBytes / 4;
}
