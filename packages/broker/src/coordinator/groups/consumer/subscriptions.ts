import type { TopicId } from "../../../metadata/image.ts";
import type { TopicNames } from "../topic-names.ts";
import type { MemberMetadata } from "./member.ts";
import type { Partitions } from "./owned-partitions.ts";
import type { TopicPatterns } from "./topic-patterns.ts";

/** Who is subscribed to topics. */
export interface Subscriber {
  readonly metadata: MemberMetadata;
  /** Whether it may know of a topic, by its name; null while this coordinator has not heard of it. */
  readonly maySee: ((topic: string) => boolean) | null;
  /** What it is to own. */
  readonly target: Partitions;
}

/** Finds the topics that members are subscribed to, among those that there are. */
export class Subscriptions {
  readonly #topics: TopicNames;
  readonly #patterns: TopicPatterns;
  /** By the topics' names, as long as there are the same topics. */
  readonly #byNames = new Map<string, ReadonlySet<TopicId>>();
  /** The same by the very list that a member has sent. */
  #byList = new WeakMap<readonly string[], ReadonlySet<TopicId>>();
  #byNamesVersion: unknown = null;

  constructor(topics: TopicNames, patterns: TopicPatterns) {
    this.#topics = topics;
    this.#patterns = patterns;
  }

  /** The same value for as long as there are the same topics. */
  get version(): unknown {
    return this.#topics.version;
  }

  /** The same object for all who name the same topics: groups are large, and most members want the same. */
  topicsOf({ metadata, maySee, target }: Subscriber): ReadonlySet<TopicId> {
    const named = this.#named(metadata.topicNames);
    if (metadata.topicRegex === null) return named;
    const topics = new Set(named);
    const { known, matching } = this.#patterns.matches(metadata.topicRegex);
    // A member keeps an assigned topic until the expression has been matched against it.
    const unmatched = [...target.keys()].filter((topicId) => !known.has(topicId));
    for (const topicId of [...matching, ...unmatched]) {
      const name = this.#topics.nameOf(topicId);
      // Until it says who it is, it keeps what it has.
      if (name !== undefined && (maySee === null ? target.has(topicId) : maySee(name))) topics.add(topicId);
    }
    return topics;
  }

  /** Of each topic that one of them is subscribed to. */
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

  /** With the names of topics that do not exist. */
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
