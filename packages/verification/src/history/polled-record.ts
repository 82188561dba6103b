/** A record as a consumer received it. */
export interface PolledRecord {
  readonly offset: number;
  readonly key: string | null;
  readonly value: string;
  /** Default −1, for none. */
  readonly timestamp?: number;
  /** Default: none. */
  readonly headers?: Readonly<Record<string, string>>;
}
