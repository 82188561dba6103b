import type { DirectoryOption } from "../directory-option.ts";
import type { WalError } from "../errors.ts";
import { rejectMisplaced, requireOptionalFunctions, requireOptions } from "../input/options.ts";
import { requireDisk, requirePort } from "../input/ports.ts";
import {
  requireArray,
  requireBytes,
  requireFunction,
  requireInteger,
  requireIntegerIn,
  requireObject,
  requirePath,
  UINT16_MAX,
  UINT32_MAX,
} from "../input/values.ts";
import type { Defer, Disk, Timers } from "../ports.ts";
import type { PendingFrame } from "./group-encoder.ts";
import { JOURNAL_OPTION_NAMES, type JournalOptions } from "./options.ts";
import type { JournalScan } from "./scan.ts";

/** Makes payloads durable in place, so that the journal need not hold a copy. */
export interface InPlaceWriter {
  /**
   * Called with the frames of the next group.
   *
   * @param done Receives the frames to write instead, with the same count and sequence numbers. Called once, possibly
   * synchronously.
   * @returns False if the frames are to be written unchanged, in which case `done` is not called.
   */
  settle(frames: readonly PendingFrame[], done: (frames: readonly PendingFrame[]) => void): boolean;
}

/** The directory, ports and callbacks that `Journal.open` takes. */
export interface OpenJournalOptions extends DirectoryOption {
  readonly disk: Disk;
  /**
   * Absolute path of a directory used only by the journal. Created if missing. Its parent must exist and be durable.
   */
  readonly directory: string;
  readonly defer: Defer;
  readonly timers: Timers;
  readonly options?: Partial<JournalOptions>;
  /**
   * First sequence number that the owner needs. Earlier frames are not replayed and may have been deleted. Defaults to
   * the last release point.
   */
  readonly from?: number | undefined;
  /**
   * Absolute path of a small file that records the durable end. `open` then rejects a journal that has lost its last
   * file or write. With null, such a journal opens with what remains. Default: `journal.durable` in the directory.
   */
  readonly endFile?: string | null | undefined;
  /** Called before anything is written. If it throws, the journal is not opened. Not a stable API. */
  readonly onScanned?: (scan: JournalScan) => void;
  /**
   * Whether the owner's lock covers the directory. Not a stable API.
   *
   * @internal
   */
  readonly isLocked?: boolean;
  /** If omitted, the journal stores every payload. */
  readonly places?: InPlaceWriter;
  /** Called once if the journal fails, before any append's `done` receives the error. */
  readonly onFailure: (error: WalError) => void;
  /** Called after a group became durable and its callbacks have run. */
  readonly onGroup?: () => void;
  /** Called when the disk is full and only appends that fit existing files are accepted. A good time to release. */
  readonly onDiskFull?: () => void;
  /** Called synchronously when an append is rejected for lack of space. */
  readonly onRefused?: () => void;
}

/** A frame to append with `Journal.append`. */
export interface JournalAppend {
  /** A 32-bit identifier that the owner uses to distinguish its frames. */
  readonly stream: number;
  /** A 16-bit frame type defined by the owner. */
  readonly kind: number;
  /** The payload. It is not copied and must not change until `done` is called. */
  readonly buffers: readonly Uint8Array[];
  /** CRC-32C of the whole payload, if already known. A wrong value corrupts the journal. */
  readonly payloadChecksum?: number | undefined;
  /**
   * Exempts the append from overload and disk-full checks, for frames that free space or must not be lost. Default
   * false.
   */
  readonly essential?: boolean;
  /** A handle that lets the WAL make the payload durable in place. */
  readonly placed?: object | null | undefined;
}

const CALLBACKS = ["onGroup", "onDiskFull", "onRefused"] as const;
const NAMES = ["disk", "directory", "defer", "timers", "options", "from", "endFile", "onFailure", ...CALLBACKS];

/** Checks the options of `Journal.open`, except the tuning options. */
export function checkJournalInit(init: OpenJournalOptions): void {
  requireOptions("the options of Journal.open", init, NAMES);
  rejectMisplaced(init, "options", JOURNAL_OPTION_NAMES);
  requireDisk(init.disk);
  requirePort("timers", init.timers, ["set"]);
  requireFunction("defer", init.defer);
  requireOptionalFunctions(init, ["onFailure", ...CALLBACKS]);
  if (init.from !== undefined) requireIntegerIn("from", init.from, 0);
  if (init.endFile != null) requirePath("endFile", init.endFile);
}

/** Checks a frame, and returns the size of its payload. */
export function checkedPayloadBytes(frame: JournalAppend): number {
  requireObject("the frame", frame);
  requireIntegerIn("stream", frame.stream, 0, UINT32_MAX);
  requireIntegerIn("kind", frame.kind, 0, UINT16_MAX);
  requireArray("buffers", frame.buffers);
  if (frame.payloadChecksum !== undefined) requireInteger("payloadChecksum", frame.payloadChecksum);
  let payloadBytes = 0;
  for (const bytes of frame.buffers) {
    requireBytes("each of the buffers", bytes);
    payloadBytes += bytes.length;
  }
  return payloadBytes;
}
