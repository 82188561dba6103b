import type { TopicId } from "../../../metadata/image.ts";
import type { TopicNames } from "../topic-names.ts";
import type { MemberMetadata } from "./member.ts";
import type { Partitions } from "./owned-partitions.ts";
import type { TopicPatterns } from "./topic-patterns.ts";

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
  /** Cache by joined topic names. Cleared when topics are created or deleted. */
  readonly #byNames = new Map<string, ReadonlySet<TopicId>>();
  /** The same cache, keyed by the identity of a member's list. */
  #byList = new WeakMap<readonly string[], ReadonlySet<TopicId>>();
  #byNamesVersion: unknown = null;

  constructor(topics: TopicNames, patterns: TopicPatterns) {
    this.#topics = topics;
    this.#patterns = patterns;
  }

  /** Changes when topics are created or deleted. */
  get version(): unknown {
    return this.#topics.version;
  }

  /**
   * Returns one shared set for identical lists of names: groups are large, and most members have the same subscription.
   */
  topicsOf({ metadata, maySee, target }: Subscriber): ReadonlySet<TopicId> {
    const named = this.#named(metadata.topicNames);
    if (metadata.topicRegex === null) return named;
    const topics = new Set(named);
    const { known, matching } = this.#patterns.matches(metadata.topicRegex);
    // A member keeps an assigned topic until the expression has been matched against it.
    const unmatched = [...target.keys()].filter((topicId) => !known.has(topicId));
    for (const topicId of [...matching, ...unmatched]) {
      const name = this.#topics.nameOf(topicId);
      // Until its permissions are known, the member keeps its topics.
      if (name !== undefined && (maySee === null ? target.has(topicId) : maySee(name))) topics.add(topicId);
    }
    return topics;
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

  #named(names: readonly string[]): ReadonlySet<TopicId> {
    const { version } = this.#topics;
    if (version !== this.#byNamesVersion) {
      this.#byNames.clear();
      this.#byList = new WeakMap();
      this.#byNamesVersion = version;
    }
    const known = this.#byList.get(names);
    if (known !== undefined) return known;
    const key = names.join();
    const topics = this.#byNames.get(key) ?? new Set(names.flatMap((name) => this.#topics.idOf(name) ?? []));
    this.#byNames.set(key, topics);
    this.#byList.set(names, topics);
    return topics;
  }
}
