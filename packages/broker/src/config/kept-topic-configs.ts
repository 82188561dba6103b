import { booleanConfig, intConfig, keptConfig, limitConfig, longConfig, stringConfig } from "./config-definition.ts";

const UPLOADS = "remote.backup.max.age.ms determines when records are uploaded.";

/**
 * Kafka topic configurations that are safe to ignore. They are accepted because tools write them back along with the
 * others.
 */
export const KEPT_TOPIC_CONFIGS = {
  "compression.lz4.level": keptConfig(
    intConfig({ default: 9, min: 1, max: 17, doc: "the lz4 compressor has only one level." }),
  ),
  "file.delete.delay.ms": keptConfig(
    longConfig({ default: 60_000, min: 0, doc: "files are deleted as soon as they have no readers." }),
  ),
  "flush.ms": keptConfig(limitConfig({ min: 0, doc: "every batch is submitted to disk immediately." })),
  "index.interval.bytes": keptConfig(intConfig({ default: 4096, min: 0, doc: "indexes use their own interval." })),
  "max.decompressed.message.bytes": keptConfig(
    intConfig({ default: 2_147_483_639, min: 1, doc: "a compressed batch may decompress to at most 256 MiB." }),
  ),
  preallocate: keptConfig(booleanConfig({ default: false, doc: "the journal preallocates its own files." })),
  "remote.copy.lag.bytes": keptConfig(longConfig({ default: -1, min: -1, doc: UPLOADS })),
  "remote.copy.lag.ms": keptConfig(longConfig({ default: 0, min: -1, doc: UPLOADS })),
  "segment.index.bytes": keptConfig(intConfig({ default: 10_485_760, min: 4, doc: "indexes grow as needed." })),
  "segment.jitter.ms": keptConfig(
    longConfig({ default: 0, min: 0, doc: "rolling many segments at the same time has no extra cost." }),
  ),
};

/**
 * Topic configurations that Kafka 4 removed but older tools still set. They are described only if set, because newer
 * tools would copy them to a Kafka cluster that rejects them.
 */
export const FORMER_TOPIC_CONFIGS = {
  "message.downconversion.enable": keptConfig(
    booleanConfig({ default: true, doc: "no supported client needs an older message format." }),
  ),
  "message.format.version": keptConfig(stringConfig({ default: "3.0-IV1", doc: "there is only one message format." })),
  "message.timestamp.difference.max.ms": limitConfig({
    min: 0,
    doc:
      "The value of message.timestamp.before.max.ms and message.timestamp.after.max.ms if the topic does not set " +
      "them.",
  }),
};

export function isFormerTopicConfig(name: string): boolean {
  return Object.hasOwn(FORMER_TOPIC_CONFIGS, name);
}
