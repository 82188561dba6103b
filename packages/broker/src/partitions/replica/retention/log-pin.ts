/** Keeps retention and compaction from changing what a backup is reading from a leader's log. */
export interface LogPin {
  /** The log start offset does not pass this offset. A deletion beyond it takes effect when the pin is released. */
  fromOffset: number;
  /** Compaction does not use the records from this offset on, so they cannot supersede the pinned ones. */
  readonly endOffset: number;
}
