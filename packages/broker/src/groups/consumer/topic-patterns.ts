import { errorCodes } from "@chronik/kafka-protocol";
import { pacingPoint, type Task } from "@chronik/wal/internal";
import type { RegexScheduler } from "../../coordinator/index.ts";
import { compileRegex, type RegexError } from "../../coordinator/index.ts";
import type { TopicId } from "../../metadata/index.ts";
import type { TopicNames } from "../topic-names.ts";

/** Maximum number of cached expressions. The least recently used one is evicted. */
const PATTERNS_MAX = 1000;

/** The result of matching an expression against the topics that existed at the time. */
export interface TopicMatches {
  /** Whether each of these topics matches. */
  readonly known: ReadonlyMap<TopicId, boolean>;
  readonly matching: readonly TopicId[];
}

interface Pattern {
  matches: TopicMatches;
  error: RegexError | null;
  /** The {@link TopicNames.version} of the last update. */
  version: unknown;
  /** Callbacks that wait for the update in progress. Null if there is none. */
  waiters: (() => void)[] | null;
}

/** Finds the topics that consumers' regular expressions match. Each name is matched once, within a time budget. */
export class TopicPatterns {
  readonly #topics: TopicNames;
  readonly #scheduler: RegexScheduler;
  readonly #patterns = new Map<string, Pattern>();

  constructor(topics: TopicNames, scheduler: RegexScheduler) {
    this.#topics = topics;
    this.#scheduler = scheduler;
  }

  /** Matches all topics. Calls `done`, possibly before returning, with 0 or INVALID_REGULAR_EXPRESSION. */
  prepare(regex: string, done: (error: number, reason: string | null) => void): void {
    const pattern = this.#refreshed(regex);
    const respond = () => {
      if (pattern.error === null) done(errorCodes.NONE, null);
      else done(errorCodes.INVALID_REGULAR_EXPRESSION, pattern.error.message);
    };
    if (pattern.waiters === null) respond();
    else pattern.waiters.push(respond);
  }

  /**
   * Returns the latest result and starts an update if the topics have changed. The result can lag behind the topics,
   * and it is empty for a stored expression that this version rejects.
   */
  matches(regex: string): TopicMatches {
    return this.#refreshed(regex).matches;
  }

  close(): void {
    this.#scheduler.close();
  }

  #refreshed(regex: string): Pattern {
    const pattern = this.#cached(regex);
    const { version } = this.#topics;
    if (pattern.version === version || pattern.waiters !== null) return pattern;
    const waiters: (() => void)[] = [];
    pattern.waiters = waiters;
    this.#scheduler.run(this.#update(regex, pattern), (error) => {
      pattern.error = error;
      pattern.version = version;
      pattern.waiters = null;
      for (const waiter of waiters) waiter();
    });
    return pattern;
  }

  #cached(regex: string): Pattern {
    const pattern = this.#patterns.get(regex) ?? {
      matches: { known: new Map(), matching: [] },
      error: null,
      version: null,
      waiters: null,
    };
    this.#patterns.delete(regex);
    this.#patterns.set(regex, pattern);
    if (this.#patterns.size > PATTERNS_MAX) this.#patterns.delete(this.#patterns.keys().next().value!);
    return pattern;
  }

  /** Compiles for each update, because a compiled program can take a megabyte and topics rarely change. */
  *#update(regex: string, pattern: Pattern): Task {
    const test = compileRegex(regex);
    yield* pacingPoint();
    const known = new Map<TopicId, boolean>();
    const matching: TopicId[] = [];
    for (const [name, topicId] of this.#topics.all()) {
      const cached = pattern.matches.known.get(topicId);
      const isMatch = cached ?? test(name);
      known.set(topicId, isMatch);
      if (isMatch) matching.push(topicId);
      if (cached === undefined) yield* pacingPoint();
    }
    pattern.matches = { known, matching };
  }
}
