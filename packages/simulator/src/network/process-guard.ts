/** Mediates between the network and a process incarnation, so that a dead or paused process has no effects. */
export interface ProcessGuard {
  /** Called before each side effect: connect, write or half-close. Throws if the process crashes at this point. */
  effect(): void;
  /** Runs a callback in the process. It is deferred in order if the process is paused, and dropped if it is dead. */
  run(callback: () => void): void;
}

/** A process that neither pauses nor dies. */
export const UNGUARDED: ProcessGuard = {
  effect: () => {},
  run: (callback) => callback(),
};
