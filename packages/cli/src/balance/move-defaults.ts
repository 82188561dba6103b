/** Defaults of `--batch-size`, in partitions, and `--stall-timeout`, in seconds. */
export const MOVE_DEFAULTS = { batchSize: 50, stallTimeout: 600 } as const;
