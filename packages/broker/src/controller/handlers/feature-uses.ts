/**
 * The requests that use a new feature, and so finalize a pending upgrade (ADR 27). A feature level that adds something
 * which a client or an operator can ask for needs an entry here. What nodes, probes and unchanged clients send anyway
 * must not have one: it has to work at the lower level.
 */
import {
  type AnyApi,
  alterConfigs,
  createTopics,
  incrementalAlterConfigs,
  type RequestOf,
} from "@chronik/kafka-protocol";
import { CONFIG_RESOURCE } from "../../config/index.ts";
import { CONFIG_OPERATIONS, levelOfConfig } from "../../metadata/index.ts";

export interface FeatureUse {
  /** The name of the feature, for the log. */
  readonly feature: string;
  readonly level: number;
  /** The position of the topic or resource in the request. */
  readonly item: number;
}

type FindUses<Api extends AnyApi = AnyApi> = (request: RequestOf<Api>) => FeatureUse[];

const entry = <Api extends AnyApi>(api: Api, find: FindUses<Api>) => [api.key, find as FindUses] as const;

/** By API key. Each API must support `validateOnly`, and have a validator in `finalize-on-use.ts`. */
export const FEATURE_USES: ReadonlyMap<number, FindUses> = new Map([
  entry(createTopics, ({ topics }) =>
    topics.flatMap(({ configs }, item) => configs.map((config) => topicConfigUse(config, item))),
  ),
  entry(alterConfigs, configUses),
  entry(incrementalAlterConfigs, configUses),
]);

interface Setting {
  readonly name: string;
  readonly value: string | null;
  /** Only IncrementalAlterConfigs has operations. */
  readonly configOperation?: number;
}

function configUses({ resources }: RequestOf<typeof alterConfigs>): FeatureUse[] {
  return resources.flatMap(({ resourceType, configs }, item) => {
    if (resourceType !== CONFIG_RESOURCE.topic) return [];
    return configs
      .filter(({ configOperation = 0 }: Setting) => CONFIG_OPERATIONS[configOperation] !== "delete")
      .map((config) => topicConfigUse(config, item));
  });
}

function topicConfigUse({ name, value }: Setting, item: number): FeatureUse {
  return { feature: `the setting ${name}`, level: levelOfConfig(name, value), item };
}
