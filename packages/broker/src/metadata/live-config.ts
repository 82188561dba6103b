import type { BrokerOptions, DynamicConfigs, LogCleanerOptions, TransactionOptions } from "../config/index.ts";
import {
  ConfigError,
  dynamicNodeConfig,
  effectiveTopicConfig,
  isSecretConfig,
  NODE_CONFIGS,
  NODE_SYNONYMS,
  type NodeConfigName,
  type SettingValues,
  statedSettings,
  type TopicConfig,
  withSharedSettings,
} from "../config/index.ts";
import type { Logger } from "../ports.ts";
import { isSameConfigs } from "./apply/change-config.ts";
import type { MetadataImage } from "./image.ts";
import { clusterDefaults } from "./pending-upgrade.ts";
import { ownDynamicConfigs, settingsInEffect, sharesSettings } from "./shared-settings.ts";

type Configs = ReadonlyMap<string, string>;

export interface AutoRebalanceConfig {
  readonly isEnabled: boolean;
  readonly movesMax: number;
  /** Per receiving node. */
  readonly bytesPerS: number;
}

const NONE: Configs = new Map();

/**
 * A node's current configuration: per-node dynamic values override cluster-wide ones, which override the shared
 * settings and the startup options. Users of a dynamic or shared value must read it here each time.
 */
export class LiveConfig {
  /** The shared settings that this node's own configuration has. */
  readonly stated: SettingValues;
  readonly #own: BrokerOptions;
  readonly #logger: Logger;
  #shared: SettingValues;
  /** The parts of the image from which `#shared` was derived. */
  #sharedInputs: readonly unknown[] = [];
  #options: BrokerOptions;
  #stored: DynamicConfigs = { node: NONE, all: NONE };
  #dynamic: DynamicConfigs = this.#stored;
  #topicDefaults: TopicConfig;

  constructor(options: BrokerOptions, logger: Logger) {
    this.stated = statedSettings(options);
    this.#own = options;
    this.#logger = logger;
    this.#shared = this.stated;
    this.#options = withSharedSettings(options, this.stated, "static");
    this.#topicDefaults = options.topicDefaults;
  }

  /** Must be called before any other listener acts on the image. */
  imageChanged(image: MetadataImage): void {
    this.#share(image);
    const all = clusterDefaults(image);
    const node = ownDynamicConfigs(image, this.#options.nodeId);
    const before = this.#stored;
    if (isSameConfigs(node, before.node) && isSameConfigs(all, before.all)) return;
    this.#stored = { node, all };
    this.#dynamic = { node: this.#accepted(node, before.node), all: this.#accepted(all, before.all) };
    this.#topicDefaults = this.#currentTopicDefaults();
    this.#logger.info("dynamic configurations have changed", { all: textOf(all), node: textOf(node) });
  }

  /** The startup options, with the cluster's values of the shared settings. Does not include dynamic values. */
  get options(): BrokerOptions {
    return this.#options;
  }

  /** The dynamic configurations in effect. */
  get dynamic(): DynamicConfigs {
    return this.#dynamic;
  }

  /** The defaults for topics without an override. */
  get topicDefaults(): TopicConfig {
    return this.#topicDefaults;
  }

  get shareGroups(): NonNullable<BrokerOptions["shareGroups"]> {
    return this.#options.shareGroups ?? {};
  }

  get offsetsTopicSegmentBytes(): number {
    return this.#options.offsetsTopicSegmentBytes;
  }

  /** How long a partition remembers an idle producer. */
  get producerIdleMsMax(): number {
    return this.#number("producer.id.expiration.ms") ?? this.#options.producerExpiration.idleMsMax;
  }

  /** 0 if the scrubber is disabled. */
  get scrubberBytesPerSecond(): number {
    return this.#number("log.scrubber.io.max.bytes.per.second") ?? this.#options.scrubber?.bytesPerSecond ?? 0;
  }

  get transactions(): TransactionOptions {
    return this.#options.transactions;
  }

  /** Null if log compaction is disabled. */
  get logCleaner(): LogCleanerOptions | null {
    const { logCleaner } = this.#options;
    return (
      logCleaner && {
        keyBytesMax: this.#number("log.cleaner.dedupe.buffer.size") ?? logCleaner.keyBytesMax,
        backoffMs: this.#number("log.cleaner.backoff.ms") ?? logCleaner.backoffMs,
      }
    );
  }

  get autoRebalance(): AutoRebalanceConfig {
    return {
      isEnabled: this.#value("auto.replica.rebalance.enable") as boolean,
      movesMax: this.#value("auto.replica.rebalance.max.moves") as number,
      bytesPerS: this.#value("auto.replica.rebalance.rate") as number,
    };
  }

  #share(image: MetadataImage): void {
    const { nodeConfigs, sharedSettings, featureLevel } = image;
    const inputs = [nodeConfigs, sharedSettings, featureLevel];
    if (inputs.every((input, at) => input === this.#sharedInputs[at])) return;
    this.#sharedInputs = inputs;
    const shared = settingsInEffect(image, this.#own.nodeId, this.stated);
    if (isSameConfigs(shared, this.#shared)) return;
    this.#shared = shared;
    this.#options = withSharedSettings(this.#own, shared, sharesSettings(image) ? "static" : "default");
    this.#topicDefaults = this.#currentTopicDefaults();
  }

  /** Returns the dynamic value, or else the startup value or the default. */
  #value(name: NodeConfigName): unknown {
    const definition = NODE_CONFIGS[name];
    const parsed = definition.parse(
      this.#text(name) ?? this.#options.nodeConfigs.get(name)?.value ?? definition.default!,
    );
    if (!parsed.ok) throw new ConfigError(`${name} ${parsed.problem}`);
    return parsed.value;
  }

  #currentTopicDefaults(): TopicConfig {
    const overrides = Object.entries(NODE_SYNONYMS).flatMap(([name, synonym]): [string, string][] => {
      const value = this.#text(synonym);
      return value === undefined ? [] : [[name, value]];
    });
    return effectiveTopicConfig(this.#options.topicDefaults, new Map(overrides));
  }

  #number(name: NodeConfigName): number | undefined {
    const value = this.#text(name);
    const parsed = value === undefined ? undefined : dynamicNodeConfig(name)?.definition.parse(value);
    return parsed?.ok ? (parsed.value as number) : undefined;
  }

  #text(name: string): string | undefined {
    return this.#dynamic.node.get(name) ?? this.#dynamic.all.get(name);
  }

  /** Drops values that this version does not accept, which another version may have stored, and logs each once. */
  #accepted(configs: Configs, known: Configs): Configs {
    const accepted = new Map<string, string>();
    for (const [name, value] of configs) {
      const dynamic = dynamicNodeConfig(name);
      const parsed = dynamic?.definition.parse(value);
      if (parsed?.ok) accepted.set(name, value);
      if (known.get(name) === value) continue;
      if (dynamic === undefined || !parsed?.ok) {
        const reason = parsed?.ok === false ? `it ${parsed.problem}` : "it cannot be changed at runtime";
        const message = "a dynamic configuration is not valid: the node keeps the value that it was started with";
        this.#logger.error(message, { name, ...(!isSecretConfig(name) && { value }), reason });
      } else if (dynamic.isKept) this.#logger.warn("a dynamic configuration has no effect", { name });
    }
    return accepted;
  }
}

function textOf(configs: Configs): string {
  return (
    Array.from(configs, ([name, value]) => `${name}=${isSecretConfig(name) ? "(hidden)" : value}`).join(" ") || "none"
  );
}
