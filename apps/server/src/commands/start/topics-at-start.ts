import { ServerError } from "@chronik/common";

/** A topic to create at startup. */
export interface TopicAtStart {
  readonly name: string;
  /** Null for the cluster's default. */
  readonly partitions: number | null;
  readonly replicas: number | null;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

/** The equivalent of `--topic` for containers. Kafka images have used the same name and format. */
export const TOPICS_VARIABLE = "KAFKA_CREATE_TOPICS";

const FORM = "name:partitions:replicas, optionally followed by settings: orders:12:3,retention.ms=60000";
const NAME = /^[A-Za-z0-9._-]{1,249}$/;
/** The only setting whose value is a comma-separated list. */
const POLICY = "cleanup.policy";
const POLICIES: ReadonlySet<string> = new Set(["compact", "delete"]);

/**
 * Returns the topics requested by flags and the environment. Flags take precedence.
 *
 * @throws ServerError with one line per invalid entry.
 */
export function topicsAtStart(
  flags: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
): TopicAtStart[] {
  const problems: string[] = [];
  const read = (text: string, origin: string) => {
    try {
      return parseTopics(text);
    } catch (error) {
      problems.push(`${origin}: ${(error as Error).message}`);
      return [];
    }
  };
  const topics = [
    ...read(environment[TOPICS_VARIABLE] ?? "", TOPICS_VARIABLE),
    ...flags.flatMap((text) => read(text, `--topic ${text}`)),
  ];
  if (problems.length > 0) throw new ServerError("INVALID_CONFIGURATION", problems.join("\n"));
  return [...new Map(topics.map((topic) => [topic.name, topic])).values()];
}

/** A topic to which more settings may be appended. */
interface PartialTopic extends TopicAtStart {
  readonly configs: { readonly name: string; value: string }[];
}

/**
 * Parses one or more topics in {@link FORM}, separated by commas or whitespace.
 *
 * @throws Error if one is invalid.
 */
export function parseTopics(text: string): TopicAtStart[] {
  const topics: PartialTopic[] = [];
  for (const part of text.split(/[\s,]+/).filter((each) => each !== "")) {
    const configs = topics.at(-1)?.configs;
    const last = configs?.at(-1);
    const equals = part.indexOf("=");
    if (last?.name === POLICY && POLICIES.has(part)) last.value += `,${part}`;
    else if (equals < 0) topics.push(parseTopic(part));
    else if (configs === undefined || equals === 0) throw new Error(`"${part}" must be ${FORM}`);
    else configs.push({ name: part.slice(0, equals), value: part.slice(equals + 1) });
  }
  return topics;
}

/** `name[:partitions[:replicas[:cleanup.policy]]]` */
function parseTopic(text: string): PartialTopic {
  const [name = "", partitions, replicas, policy, ...rest] = text.split(":");
  if (!NAME.test(name) || rest.length > 0) throw new Error(`"${text}" must be ${FORM}`);
  const configs = policy ? [{ name: POLICY, value: policy }] : [];
  return { name, partitions: parseCount(partitions, text), replicas: parseCount(replicas, text), configs };
}

function parseCount(count: string | undefined, text: string): number | null {
  if (count === undefined || count === "") return null;
  if (/^[1-9]\d{0,5}$/.test(count)) return Number(count);
  throw new Error(`"${text}" must be ${FORM}`);
}
