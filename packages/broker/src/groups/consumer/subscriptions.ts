import type { TopicId } from "../../metadata/index.ts";
import type { TopicNames } from "../topic-names.ts";
import type { MemberMetadata } from "./member.ts";
import type { Partitions } from "./owned-partitions.ts";
import type { TopicMatches, TopicPatterns } from "./topic-patterns.ts";

/** Maximum number of cached topic sets. The cache is emptied when it is full. */
const SHARED_SETS_MAX = 1000;

/** A member with a topic subscription. */
export interface Subscriber {
  readonly metadata: MemberMetadata;
  /** Whether the member is authorized to describe a topic; null until its first heartbeat to this coordinator. */
  readonly maySee: ((topic: string) => boolean) | null;
  /** The target assignment. */
  readonly target: Partitions;
}

/** Resolves subscriptions to the ids of existing topics. */
export class Subscriptions {
  readonly #topics: TopicNames;
  readonly #patterns: TopicPatterns;
  readonly #hasAuthorizer: () => boolean;
  /** The {@link TopicNames.version} for which the caches below are valid. */
  #cachedVersion: unknown = null;
  /** Topic sets by their sorted ids. Names cannot be the key, because a subscribed name may contain any separator. */
  readonly #byIds = new Map<string, ReadonlySet<TopicId>>();
  /** Topic sets by the identity of a member's list of names. */
  #byList = new WeakMap<readonly string[], ReadonlySet<TopicId>>();
  /** Unions of the topics that an expression matches and a set of named topics. */
  #byMatches = new WeakMap<TopicMatches, WeakMap<ReadonlySet<TopicId>, ReadonlySet<TopicId>>>();

  /** Without an authorizer, {@link Subscriber.maySee} is ignored. */
  constructor(topics: TopicNames, patterns: TopicPatterns, hasAuthorizer = (): boolean => true) {
    this.#topics = topics;
    this.#patterns = patterns;
    this.#hasAuthorizer = hasAuthorizer;
  }

  get topics(): TopicNames {
    return this.#topics;
  }

  /** Changes when topics are created or deleted. */
  get version(): unknown {
    return this.#topics.version;
  }

  /**
   * Returns the ids of a member's topics. Members with equal subscriptions usually share one set, because groups are
   * large and callers process each set once.
   */
  topicsOf({ metadata, maySee, target }: Subscriber): ReadonlySet<TopicId> {
    this.#dropOutdated();
    const named = this.#named(metadata.topicNames);
    if (metadata.topicRegex === null) return named;
    const matches = this.#patterns.matches(metadata.topicRegex);
    const matched = this.#union(named, matches);
    // A member keeps an assigned topic until the expression has been matched against it.
    const unmatched = [...target.keys()].filter((topicId) => !matches.known.has(topicId) && this.#exists(topicId));
    const topics = unmatched.length === 0 ? matched : new Set([...matched, ...unmatched]);
    if (!this.#hasAuthorizer()) return topics;
    const permitted = [...topics].filter((topicId) => {
      if (named.has(topicId)) return true;
      // Until its permissions are known, the member keeps its topics.
      return maySee === null ? target.has(topicId) : maySee(this.#topics.nameOf(topicId)!);
    });
    return permitted.length === topics.size ? topics : new Set(permitted);
  }

  /** Returns the partition count of each subscribed topic. */
  partitionCounts(subscribers: Iterable<Subscriber>): ReadonlyMap<TopicId, number> {
    return this.partitionCountsOf(this.#different(subscribers));
  }

  /** Returns the partition count of each topic in these results of {@link topicsOf}. */
  partitionCountsOf(subscriptions: ReadonlySet<ReadonlySet<TopicId>>): ReadonlyMap<TopicId, number> {
    const counts = new Map<TopicId, number>();
    for (const topics of subscriptions) {
      for (const topicId of topics) {
        if (!counts.has(topicId)) counts.set(topicId, this.#topics.partitionCount(this.#topics.nameOf(topicId)!) ?? 0);
      }
    }
    return counts;
  }

  /** Returns the subscribed topic names, including those that do not exist. */
  namesOf(subscribers: Iterable<Subscriber>): ReadonlySet<string> {
    const all = [...subscribers];
    const names = new Set(all.flatMap(({ metadata }) => metadata.topicNames));
    for (const topics of this.#different(all)) for (const topicId of topics) names.add(this.#topics.nameOf(topicId)!);
    return names;
  }

  #different(subscribers: Iterable<Subscriber>): ReadonlySet<ReadonlySet<TopicId>> {
    return new Set(Array.from(subscribers, (subscriber) => this.topicsOf(subscriber)));
  }

  #dropOutdated(): void {
    const { version } = this.#topics;
    if (version === this.#cachedVersion) return;
    this.#cachedVersion = version;
    this.#byIds.clear();
    this.#byList = new WeakMap();
    this.#byMatches = new WeakMap();
  }

  #named(names: readonly string[]): ReadonlySet<TopicId> {
    return this.#byList.getOrInsertComputed(names, () =>
      this.#share(names.flatMap((name) => this.#topics.idOf(name) ?? [])),
    );
  }

  #union(named: ReadonlySet<TopicId>, matches: TopicMatches): ReadonlySet<TopicId> {
    const byNamed = this.#byMatches.get(matches) ?? new WeakMap<ReadonlySet<TopicId>, ReadonlySet<TopicId>>();
    const topics = byNamed.get(named) ?? this.#share([...named, ...matches.matching.filter((id) => this.#exists(id))]);
    this.#byMatches.set(matches, byNamed.set(named, topics));
    return topics;
  }

  /** Returns the cached set with these ids, or caches a new one. */
  #share(topicIds: readonly TopicId[]): ReadonlySet<TopicId> {
    const topics = new Set(topicIds);
    const key = [...topics].sort().join();
    const cached = this.#byIds.get(key);
    if (cached !== undefined) return cached;
    if (this.#byIds.size === SHARED_SETS_MAX) this.#byIds.clear();
    this.#byIds.set(key, topics);
    return topics;
  }

  #exists(topicId: TopicId): boolean {
    return this.#topics.nameOf(topicId) !== undefined;
  }
}
