import type { Logger } from "@chronik/broker";
import type { Buffers } from "@chronik/wal";
import type { Report, ThreadLimits } from "./messages.ts";
import { LAZY_MS, type Outbox } from "./outbox.ts";
import { ReadWindow } from "./read-window.ts";

interface Reporter {
  /** Posts the session's progress, if there is any. */
  reportChanges(): void;
}

/** What the sessions of one network thread share. */
export class FramingContext {
  readonly outbox: Outbox<Report>;
  readonly buffers: Buffers;
  readonly logger: Logger;
  readonly window: ReadWindow;
  /** Bytes that may still be allocated for the parts of requests that have not arrived. */
  reservableBytes: number;
  /** The sessions whose progress may not have been reported. */
  readonly #changed = new Set<Reporter>();
  readonly #congested = new Set<Reporter>();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    { outbox, buffers, logger }: Pick<FramingContext, "outbox" | "buffers" | "logger">,
    { reservedBytesMax }: ThreadLimits,
  ) {
    this.outbox = outbox;
    this.buffers = buffers;
    this.logger = logger;
    this.reservableBytes = reservedBytesMax;
    this.window = new ReadWindow(() => {
      this.#reportChanges();
      outbox.send({ kind: "mark" });
      outbox.flush();
    });
  }

  /** Makes a session report its progress soon, unless a request does so first. */
  reportLater(session: Reporter): void {
    this.#changed.add(session);
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      this.#reportChanges();
      // Node.js has no event for a partial write, so these are polled.
      for (const congested of this.#congested) this.reportLater(congested);
    }, LAZY_MS);
  }

  setCongested(session: Reporter, isCongested: boolean): void {
    if (isCongested) this.#congested.add(session);
    else this.#congested.delete(session);
  }

  #reportChanges(): void {
    for (const session of this.#changed) session.reportChanges();
    this.#changed.clear();
  }
}
