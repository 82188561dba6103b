/** The last entry of a log. */
export interface LogEnd {
  readonly lastTerm: number;
  readonly lastIndex: number;
}

/**
 * Voting restrictions for a server whose disk was restored from an older copy, and which may therefore have lost the
 * tail of its log and its last vote. Without them it could help elect a leader that lacks committed entries, or two
 * leaders in one term. The bounds come from the other servers.
 */
export interface Caution {
  /**
   * The server votes only for a log that is at least this up to date, including its own. Null means that it votes for
   * no candidate until the other servers' logs are known.
   */
  readonly least: LogEnd | null;
  /** The server does not vote in any term up to this one, because it may already have done so. */
  readonly term: number;
}
