import { booleanConfig, intConfig, keptConfig, limitConfig, longConfig, stringConfig } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

const UPLOADS = "remote.backup.max.age.ms determines when records are uploaded.";

/**
 * Kafka topic configurations that are safe to ignore. They are accepted because tools write them back along with the
 * others.
 */
export const KEPT_TOPIC_CONFIGS = {
  "compression.lz4.level": {
    definition: keptConfig(intConfig({ default: 9, min: 1, max: 17, doc: "the lz4 compressor has only one level." })),
    nodeName: "compression.lz4.level",
    member: null,
    isInKafka: true,
  },
  "file.delete.delay.ms": {
    definition: keptConfig(
      longConfig({ default: 60_000, min: 0, doc: "files are deleted as soon as they have no readers." }),
    ),
    nodeName: "log.segment.delete.delay.ms",
    member: null,
    isInKafka: true,
  },
  "flush.ms": {
    definition: keptConfig(limitConfig({ min: 0, doc: "every batch is submitted to disk immediately." })),
    nodeName: "log.flush.interval.ms",
    member: null,
    isInKafka: true,
  },
  "index.interval.bytes": {
    definition: keptConfig(intConfig({ default: 4096, min: 0, doc: "indexes use their own interval." })),
    nodeName: "log.index.interval.bytes",
    member: null,
    isInKafka: true,
  },
  "max.decompressed.message.bytes": {
    definition: keptConfig(
      intConfig({ default: 2_147_483_639, min: 1, doc: "a compressed batch may decompress to at most 256 MiB." }),
    ),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
  preallocate: {
    definition: keptConfig(booleanConfig({ default: false, doc: "the journal preallocates its own files." })),
    nodeName: "log.preallocate",
    member: null,
    isInKafka: true,
  },
  "remote.copy.lag.bytes": {
    definition: keptConfig(longConfig({ default: -1, min: -1, doc: UPLOADS })),
    nodeName: "log.remote.copy.lag.bytes",
    member: null,
    isInKafka: true,
  },
  "remote.copy.lag.ms": {
    definition: keptConfig(longConfig({ default: 0, min: -1, doc: UPLOADS })),
    nodeName: "log.remote.copy.lag.ms",
    member: null,
    isInKafka: true,
  },
  "segment.index.bytes": {
    definition: keptConfig(intConfig({ default: 10_485_760, min: 4, doc: "indexes grow as needed." })),
    nodeName: "log.index.size.max.bytes",
    member: null,
    isInKafka: true,
  },
  "segment.jitter.ms": {
    definition: keptConfig(
      longConfig({ default: 0, min: 0, doc: "rolling many segments at the same time has no extra cost." }),
    ),
    nodeName: "log.roll.jitter.ms",
    member: null,
    isInKafka: true,
  },
} as const satisfies TopicSettings;

/** Topic configurations that Kafka 4 removed but older tools still set. */
export const FORMER_TOPIC_CONFIGS = {
  "message.downconversion.enable": {
    definition: keptConfig(booleanConfig({ default: true, doc: "no supported client needs an older message format." })),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "message.format.version": {
    definition: keptConfig(stringConfig({ default: "3.0-IV1", doc: "there is only one message format." })),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
  "message.timestamp.difference.max.ms": {
    definition: limitConfig({
      min: 0,
      doc:
        "The value of message.timestamp.before.max.ms and message.timestamp.after.max.ms if the topic does not set " +
        "them.",
    }),
    nodeName: null,
    member: null,
    isInKafka: false,
  },
} as const satisfies TopicSettings;
