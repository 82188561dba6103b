import type {
  BackupSource,
  ClusterOptions,
  ClusterSource,
  ConnectOptions,
  DecodeOptions,
  KafkaControls,
  NextRequests,
  NodeOptions,
  RecordFields,
  SecurityOptions,
  TopicOptions,
} from "../types.ts";
import { formatValue, invalid } from "./control-error.ts";

/** Makes the compiler check that every option is listed. */
type Names<Options> = Readonly<Record<keyof Options, true>>;

const START = {
  configs: true,
  logger: true,
  topics: true,
  memory: true,
  dataDir: true,
  security: true,
  httpControls: true,
  schemaRegistry: true,
} as const;
const NODE: Names<NodeOptions> = { ...START, port: true, from: true };
const FROM: Names<BackupSource> = { url: true, at: true, topics: true };
const COPY: Names<ClusterSource> = { brokers: true, topics: true, since: true, commandConfig: true, maxBytes: true };
const CLUSTER: Names<ClusterOptions> = { ...START, nodes: true, from: true };
const TOPIC: Names<TopicOptions> = {
  name: true,
  partitions: true,
  replicationFactor: true,
  configs: true,
  records: true,
};
const RECORD: Names<RecordFields> = { key: true, value: true, headers: true, partition: true, timestamp: true };
const NEXT: Names<NextRequests> = { times: true, topic: true, clientId: true };
const REQUESTS: Names<NonNullable<Parameters<KafkaControls["requests"]>[0]>> = {
  api: true,
  topic: true,
  clientId: true,
};
const CONSUMED: Names<NonNullable<Parameters<KafkaControls["untilConsumed"]>[1]>> = { topic: true, timeoutMs: true };

const READ: Names<DecodeOptions> = { isolationLevel: true, decode: true, logicalTypes: true };
const AWAITED: Names<NonNullable<Parameters<KafkaControls["untilRecords"]>[2]>> = { ...READ, timeoutMs: true };
const SECURITY: Names<SecurityOptions> = { protocol: true, mechanism: true, username: true, password: true };
const CONNECT: Names<ConnectOptions> = { token: true };

/** Keyed by the function or object that takes the options. */
const OPTIONS = {
  "startNode()": NODE,
  "startCluster()": CLUSTER,
  "connect()": CONNECT,
  from: FROM,
  "from with brokers": COPY,
  security: SECURITY,
  "a topic": TOPIC,
  "a record": RECORD,
  "a request filter": NEXT,
  "records()": READ,
  "untilRecords()": AWAITED,
  "requests()": REQUESTS,
  "untilConsumed()": CONSUMED,
} as const;

/**
 * Validates option names for untyped callers. A misspelled option would otherwise be ignored silently.
 *
 * @throws ControlError if `options` is not an object or has an unknown key.
 */
export function expectOptions(owner: keyof typeof OPTIONS, options: unknown): void {
  const known: Readonly<Record<string, true>> = OPTIONS[owner];
  const listed = () => Object.keys(known).join(", ");
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw invalid(`${owner} takes an object, with any of ${listed()}; not ${formatValue(options)}`);
  for (const name in options) {
    if (!Object.hasOwn(known, name))
      throw invalid(`${owner} has no option ${formatValue(name)}; valid options: ${listed()}`);
  }
}
