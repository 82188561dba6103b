import type { CreateTopic } from "../command.ts";

/**
 * Inputs of applying a command, besides the image and the command. Must be identical on all nodes, or images diverge.
 */
export interface MetadataRules {
  /** Returns why the configurations are invalid at this feature level, or null. Pure. */
  readonly validateTopicConfigs: (configs: CreateTopic["configs"], featureLevel: number) => string | null;
  /** Kafka's default of a list configuration, the base for append and subtract. Undefined for other types. Pure. */
  readonly topicConfigListDefault: (name: string) => string | undefined;
}
