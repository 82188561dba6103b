/** Isolation levels and their protocol values. */
export const ISOLATION = { read_uncommitted: 0, read_committed: 1 } as const;
export type IsolationLevel = keyof typeof ISOLATION;
