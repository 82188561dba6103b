/** A durable write that is in flight. The owner can poll these to detect a disk that has stalled. */
export interface PendingWrite {
  /** The directory that the write waits for. */
  readonly directory: string;
  /** Tells successive writes to one directory apart. */
  readonly sequence: number;
}
