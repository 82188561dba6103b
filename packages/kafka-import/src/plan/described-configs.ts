/** Reads the saved output of `kafka-configs --describe` and `kafka-topics --describe`. */
import { UsageError } from "@chronik/common";
import { readKafkaText } from "./kafka-text.ts";

export interface DescribedTopic {
  /** Settings of the topic itself. */
  readonly overrides: Map<string, string>;
  /** Values that the topic inherits from the broker. Only output of `--all` lists them. */
  readonly inherited: Map<string, string>;
  /** From the output of `kafka-topics`. */
  partitionCount?: number;
  replicationFactor?: number;
  isTiered?: boolean;
  /** The ISR of each partition, from the output of `kafka-topics`. */
  readonly inSync: Map<number, readonly number[]>;
}

export const DESCRIBE_COMMAND = "kafka-configs --bootstrap-server <host:port> --describe --entity-type topics --all";
export const PARTITIONS_COMMAND = "kafka-topics --bootstrap-server <host:port> --describe";

const SECTION = /^(Dynamic|All) configs for topic ([\w.-]+) are:$/;
const ENTRY = /^([\w.-]+)=(.*?) sensitive=(true|false) synonyms=\{(.*)\}$/;
/** The format of `--zookeeper`: all overrides of a topic on one line. Early versions print `topics:name`. */
const ZOOKEEPER_LINE = /^Configs for (?:topic '([\w.-]+)'|topics:([\w.-]+)) are(?: (.*))?$/;
/** The two kinds of lines of `kafka-topics`. Early versions print no space after some colons. */
const TOPIC_LINE = /^Topic: ?([\w.-]+)\s+(?:TopicId: ?\S+\s+)?PartitionCount: ?(\d{1,6})\s/;
const PARTITION_LINE = /^Topic: ?([\w.-]+)\s+Partition: ?(\d+)\s.*?\sIsr: ?(\d+(?:,\d+)*)?/;
/** Values such as `compact,delete` contain commas, so only a comma before `name=` separates two settings. */
const SEPARATOR = /,\s*(?=[a-zA-Z][\w.-]*=)/;
/** Comments, and what the tool prints to standard error when it succeeds. */
const IGNORED = /^(#|SLF4J|log4j:|Warning: --zookeeper|Use --bootstrap-server|\[[^\]]+\] (WARN|INFO) |Picked up \w+:)/;
const QUOTED_LENGTH_MAX = 80;

/**
 * Returns the configurations in the files, by topic name.
 *
 * @throws UsageError if a line is not understood, if a file describes no topic, or if two values contradict each other.
 */
export function readDescribedConfigs(paths: readonly string[]): ReadonlyMap<string, DescribedTopic> {
  const topics = new Map<string, DescribedTopic>();
  for (const path of paths) readFile(path, topics);
  return topics;
}

function readFile(path: string, topics: Map<string, DescribedTopic>): void {
  let section: { readonly topic: string; readonly listsAll: boolean } | null = null;
  let hasTopic = false;
  const topicNamed = (name: string): DescribedTopic => {
    hasTopic = true;
    return topics.getOrInsertComputed(name, () => ({ overrides: new Map(), inherited: new Map(), inSync: new Map() }));
  };
  const lines = readKafkaText(path).split("\n");
  for (const [index, text] of lines.entries()) {
    // This also removes the byte order mark of a file that was appended to another.
    const line = text.trim();
    if (line === "" || IGNORED.test(line)) continue;
    const origin = `${path} line ${index + 1}`;
    const heading = SECTION.exec(line);
    const entry = ENTRY.exec(line);
    const compact = ZOOKEEPER_LINE.exec(line);
    if (heading !== null) {
      section = { topic: heading[2]!, listsAll: heading[1] === "All" };
      topicNamed(section.topic);
    } else if (entry !== null && section !== null) {
      const [, name = "", value = "", sensitive, synonyms = ""] = entry;
      if (sensitive === "true" || value === "null") continue;
      // The first synonym names the source of the value. Built-in defaults may have none.
      const isOverride = synonyms === "" ? !section.listsAll : synonyms.startsWith("DYNAMIC_TOPIC_CONFIG:");
      const { overrides, inherited } = topicNamed(section.topic);
      setOnce(isOverride ? overrides : inherited, { name, value, origin });
    } else if (compact !== null) {
      section = null;
      const { overrides } = topicNamed(compact[1] ?? compact[2]!);
      for (const setting of compact[3]?.split(SEPARATOR) ?? []) {
        const [, name, value = ""] = /^([\w.-]+)=(.*)$/.exec(setting) ?? [];
        if (name === undefined) throw unrecognized(setting, origin);
        setOnce(overrides, { name, value, origin });
      }
    } else if (readPartitions(line, topicNamed)) {
      section = null;
    } else {
      throw unrecognized(line, origin);
    }
  }
  if (!hasTopic) throw new UsageError(`${path} describes no topic; save the output of: ${DESCRIBE_COMMAND}`);
}

/** Returns false if the line is not from `kafka-topics`. Its `Configs` are not imported: they include broker settings. */
function readPartitions(line: string, topicNamed: (name: string) => DescribedTopic): boolean {
  const heading = TOPIC_LINE.exec(line);
  const partition = PARTITION_LINE.exec(line);
  if (heading !== null) {
    const topic = topicNamed(heading[1]!);
    topic.partitionCount = Math.max(topic.partitionCount ?? 0, Number(heading[2]));
    topic.replicationFactor = Number(/\sReplicationFactor: ?(\d{1,4})\b/.exec(line)?.[1] ?? 1);
    topic.isTiered ||= /[\s,:]remote\.storage\.enable=true\b/i.test(line);
  } else if (partition !== null) {
    topicNamed(partition[1]!).inSync.set(Number(partition[2]), partition[3]?.split(",").map(Number) ?? []);
  }
  return heading !== null || partition !== null;
}

function setOnce(
  configs: Map<string, string>,
  { name, value, origin }: { readonly name: string; readonly value: string; readonly origin: string },
): void {
  const earlier = configs.getOrInsert(name, value);
  if (earlier !== value) {
    throw new UsageError(`${origin}: ${name}=${value} contradicts ${name}=${earlier} for the same topic; remove one`);
  }
}

function unrecognized(text: string, origin: string): UsageError {
  const quoted = JSON.stringify(text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}...` : text);
  return new UsageError(
    `${origin}: ${quoted} is not a topic configuration; save the output of this command without wrapping lines: ` +
      DESCRIBE_COMMAND,
  );
}
