const MINUTE_MS = 60_000;
/** Longer than any offset, and shorter than the time between two changes of a zone's offset. */
export const DAY_MS = 86_400_000;

/** The offsets of an IANA time zone. A local time is the instant plus the offset. */
export class TimeZone {
  readonly #format: Intl.DateTimeFormat;

  /** @throws RangeError if the zone is unknown. */
  constructor(timeZone: string) {
    this.#format = new Intl.DateTimeFormat("en-US", { timeZone, timeZoneName: "longOffset" });
  }

  offsetMs(atMs: number): number {
    const [, sign, hours = 0, minutes = 0] = /GMT(?:([+-])(\d+):(\d+))?/.exec(this.#format.format(atMs))!;
    return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes)) * MINUTE_MS;
  }

  /** Returns the first instant after `fromMs` with another offset. The offset at `toMs` must differ. */
  changeBetween(fromMs: number, toMs: number): number {
    const offsetMs = this.offsetMs(fromMs);
    let low = Math.floor(fromMs);
    let high = Math.ceil(toMs);
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (this.offsetMs(middle) === offsetMs) low = middle;
      else high = middle;
    }
    return high;
  }

  /** Returns the one or two instants of a local time, in order. For a time that is skipped, it is the end of the gap. */
  instantsOf(localMs: number): number[] {
    const offsets = new Set([this.offsetMs(localMs - DAY_MS), this.offsetMs(localMs + DAY_MS)]);
    const instants = [...offsets]
      .filter((each) => this.offsetMs(localMs - each) === each)
      .map((each) => localMs - each);
    return instants.length > 0 ? instants : [this.changeBetween(localMs - DAY_MS, localMs + DAY_MS)];
  }
}
