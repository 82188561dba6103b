import {
  FRAME_APPEND,
  FRAME_CREATE,
  FRAME_DELETE,
  FRAME_QUARANTINE,
  FRAME_REPLACE,
  FRAME_RESET,
  FRAME_SET_ASIDE,
  FRAME_START,
  FRAME_STORED,
  FRAME_TRUNCATE,
  type LogIdentity,
  readCreatePayload,
  readOffsetPayload,
  readQuarantinePayload,
  readReasonPayload,
  readReplacePayload,
  readStoredPayload,
} from "../frames.ts";
import { requireFraming } from "../input/ports.ts";
import { requireBytes } from "../input/values.ts";
import { splitBatches } from "../log/batches.ts";
import type { LogFault } from "../log/types.ts";
import type { BatchFraming } from "../ports.ts";

/** A decoded journal frame for one log. `unreadable` means that another version or another program wrote it. */
export type WalFrame =
  | { readonly kind: "create"; readonly startOffset: number }
  | { readonly kind: "append"; readonly baseOffset: number; readonly lastOffset: number; readonly batches: number }
  /** The segments in this range were replaced by new ones totaling `sizeBytes`. */
  | { readonly kind: "replace"; readonly baseOffset: number; readonly endOffset: number; readonly sizeBytes: number }
  | { readonly kind: "truncate" | "reset" | "deleteBefore"; readonly offset: number }
  | { readonly kind: "quarantine"; readonly fault: LogFault }
  | { readonly kind: "setAside"; readonly reason: string }
  | { readonly kind: "delete" | "unreadable" };

/** A frame that {@link WalFrameReader} has decoded, and the log that it belongs to. */
export interface WalFrameReport {
  /** The log that the frame belongs to, or null if unknown. */
  readonly log: LogIdentity | null;
  readonly frame: WalFrame;
}

/** Decodes the frames of a WAL's journal. Supply them in order, because create frames map streams to logs. */
export class WalFrameReader {
  readonly #framing: BatchFraming;
  readonly #names: Map<number, LogIdentity>;

  /** @param names The logs already known, by stream number. */
  constructor(framing: BatchFraming, names: ReadonlyMap<number, LogIdentity> = new Map()) {
    requireFraming(framing);
    this.#framing = framing;
    this.#names = new Map(names);
  }

  /** Decodes a frame, and names the log that it belongs to. Pass the frames in the order of the journal. */
  read(frame: { readonly stream: number; readonly kind: number; readonly payload: Uint8Array }): WalFrameReport {
    requireBytes("the frame's payload", frame?.payload);
    const decoded = this.#decode(frame);
    return { log: this.#names.get(frame.stream) ?? null, frame: decoded };
  }

  #decode({ stream, kind, payload }: { stream: number; kind: number; payload: Uint8Array }): WalFrame {
    try {
      switch (kind) {
        case FRAME_CREATE: {
          const { startOffset, ...identity } = readCreatePayload(payload);
          this.#names.set(stream, identity);
          return { kind: "create", startOffset };
        }
        case FRAME_APPEND:
          return this.#append(payload);
        case FRAME_STORED: {
          const { baseOffset, batches } = readStoredPayload(payload);
          return { kind: "append", baseOffset, lastOffset: batches.at(-1)!.lastOffset, batches: batches.length };
        }
        case FRAME_TRUNCATE:
          return { kind: "truncate", offset: readOffsetPayload(payload) };
        case FRAME_RESET:
          return { kind: "reset", offset: readOffsetPayload(payload) };
        case FRAME_START:
          return { kind: "deleteBefore", offset: readOffsetPayload(payload) };
        case FRAME_QUARANTINE:
          return { kind: "quarantine", fault: readQuarantinePayload(payload) };
        case FRAME_SET_ASIDE:
          return { kind: "setAside", reason: readReasonPayload(payload) };
        case FRAME_REPLACE: {
          const { segments } = readReplacePayload(payload);
          const sizeBytes = segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
          const first = segments[0]!;
          const last = segments.at(-1)!;
          return { kind: "replace", baseOffset: first.baseOffset, endOffset: last.endOffset, sizeBytes };
        }
        case FRAME_DELETE:
          return { kind: "delete" };
        default:
          return { kind: "unreadable" };
      }
    } catch (error) {
      // The checksum matched, so another kind of journal or another version wrote this frame.
      if (error instanceof RangeError || error instanceof SyntaxError) return { kind: "unreadable" };
      throw error;
    }
  }

  #append(payload: Uint8Array): WalFrame {
    const frames = splitBatches(this.#framing, payload);
    if (frames === null) return { kind: "unreadable" };
    return {
      kind: "append",
      baseOffset: frames[0]!.baseOffset,
      lastOffset: frames.at(-1)!.lastOffset,
      batches: frames.length,
    };
  }
}
