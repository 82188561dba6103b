import type { ConfigDefinition } from "./config-definition.ts";

/** Declares a topic configuration. See "Add a topic configuration" in docs/internals/recipes.md. */
export interface TopicSetting {
  /** The type, default, limits and description. */
  readonly definition: ConfigDefinition<unknown, string>;
  /**
   * The feature level that introduced the configuration, as a key of `LEVELS` in `metadata/feature-level.ts`. Omitted if
   * the previous release has the configuration; `metadata/replay/topic-config-levels.ts` then has its level.
   */
  readonly level?: string;
  /** The node configuration that holds the default for all topics, usually `log.…`. Null if there is none. */
  readonly nodeName: string | null;
  /**
   * The member of `TopicConfig` that holds the effective value. Null if the configuration has no effect, or is read
   * only with `ownTopicConfig`. Only the members of `compaction` and `compression` contain a dot.
   */
  readonly member: string | null;
  /**
   * Whether the current Apache Kafka has the configuration. If not, it is described only for topics that set it,
   * because tools would copy it to a Kafka cluster, which rejects it.
   */
  readonly isInKafka: boolean;
}

export type TopicSettings = Readonly<Record<string, TopicSetting>>;

type Definitions<Table extends TopicSettings> = { -readonly [Name in keyof Table]: Table[Name]["definition"] };

/** Returns the definitions of the settings, in the same order. */
export function definitionsOf<Table extends TopicSettings>(settings: Table): Definitions<Table> {
  const entries = Object.entries(settings).map(([name, { definition }]) => [name, definition]);
  return Object.fromEntries(entries) as Definitions<Table>;
}
