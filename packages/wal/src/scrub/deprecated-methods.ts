import type { WalScrubber } from "./wal-scrubber.ts";

/** The released methods of `Wal` that have moved to {@link WalScrubber}. */
export abstract class DeprecatedScrubMethods {
  abstract readonly scrubber: WalScrubber;

  /** @deprecated Not part of the public API. */
  scrubLog(...args: Parameters<WalScrubber["scrubLog"]>) {
    return this.scrubber.scrubLog(...args);
  }

  /** @deprecated Not part of the public API. */
  scrubSuspect(...args: Parameters<WalScrubber["scrubSuspect"]>) {
    return this.scrubber.scrubSuspect(...args);
  }

  /** @deprecated Not part of the public API. */
  journaledCopy(...args: Parameters<WalScrubber["journaledCopy"]>) {
    return this.scrubber.journaledCopy(...args);
  }

  /** @deprecated Not part of the public API. */
  scrubJournal(...args: Parameters<WalScrubber["scrubJournal"]>) {
    return this.scrubber.scrubJournal(...args);
  }

  /** @deprecated Not part of the public API. */
  discardJournalFile(...args: Parameters<WalScrubber["discardJournalFile"]>) {
    return this.scrubber.discardJournalFile(...args);
  }

  /** @deprecated Not part of the public API. */
  scrubCheckpoint(...args: Parameters<WalScrubber["scrubCheckpoint"]>) {
    return this.scrubber.scrubCheckpoint(...args);
  }
}
