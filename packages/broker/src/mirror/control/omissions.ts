/** Finds what a mirror leaves out, beyond what its plan knows. This is too expensive for every round. */
import {
  describeLogDirs,
  describeUserScramCredentials,
  errorCodes,
  type MetadataResponse,
} from "@chronik/kafka-protocol";
import { isVendorTopic, matchesPattern } from "@chronik/kafka-protocol/internal";
import { mapTasks, type Task } from "@chronik/wal/internal";
import { mechanismOf, SCHEMAS_TOPIC, scramUsers, topicNamed } from "../../metadata/index.ts";
import { attempt, MirrorError } from "../error.ts";
import { isSelected, type MirrorSettings } from "../settings.ts";
import { type ControlContext, listOf, type Problem } from "./context.ts";
import type { Plan } from "./plan.ts";

const CREATE_USERS =
  "create them with chronik users create, or copy them from Kafka's metadata directory with chronik mirror import-users";

interface Omissions {
  readonly notes: readonly string[];
  readonly problems: readonly Problem[];
}

export function* findOmissions(context: ControlContext, settings: MirrorSettings, { source }: Plan): Task<Omissions> {
  const notes = [...describeSelection(context, settings, source), ...(yield* checkUsers(context))];
  const hidden = yield* findHiddenTopics(context, settings, source);
  return { notes: [...notes, ...hidden.notes], problems: hidden.problems };
}

function describeSelection({ services }: ControlContext, settings: MirrorSettings, source: MetadataResponse): string[] {
  const names = source.topics.flatMap(({ name, isInternal }) => (isInternal ? [] : name!)).sort();
  const left = names.filter((name) => !isSelected(settings, name) && !topicNamed(services.image(), name)?.mirror);
  const { vendor = [], other = [] } = Object.groupBy(left, (name) => (isVendorTopic(name) ? "vendor" : "other"));
  const notes: string[] = [];
  if (vendor.length > 0) notes.push(`the brokers' own topics are not copied: ${listOf(vendor)}`);
  if (other.length > 0) notes.push(`these topics are not selected: ${listOf(other, 30)}`);
  for (const pattern of settings.excludedTopics) {
    if (!names.some((name) => matchesPattern(pattern, name))) notes.push(`no topic matches the exclusion ${pattern}`);
  }
  if ([...settings.topics, ...settings.excludedTopics].some((pattern) => pattern.includes(".*"))) {
    notes.push("patterns are not regular expressions: * stands for any text, and a dot only for a dot");
  }
  if (!names.includes(SCHEMAS_TOPIC) && isSelected(settings, SCHEMAS_TOPIC)) {
    const remedy = "to copy them from a registry, set schema.registry.url in the file of chronik.mirror.command.config";
    notes.push(`no schemas are copied, because the source shows no topic ${SCHEMAS_TOPIC}; ${remedy}`);
  }
  return notes;
}

function* checkUsers({ client, services }: ControlContext): Task<string[]> {
  // An empty list means all users. So does null, but Kafka then sends no response if it denies the request.
  const users = yield* attempt(client.request(null, describeUserScramCredentials, { users: [] }));
  if (users instanceof MirrorError || users.errorCode !== errorCodes.NONE) {
    return [`users are not copied, and the source does not list them; ${CREATE_USERS}`];
  }
  const known = scramUsers(services.image());
  const missing = users.results.map(({ user }) => user).filter((user) => !known.has(user));
  const enabled = [...services.config.options.nodeConfigs].filter(([name]) => name.endsWith("sasl.enabled.mechanisms"));
  const used = users.results.flatMap(({ credentialInfos }) =>
    credentialInfos.flatMap((each) => mechanismOf(each.mechanism) ?? []),
  );
  const disabled = [...new Set(used)].filter(
    (mechanism) => !enabled.some(([, { value }]) => value?.includes(mechanism)),
  );
  return [
    ...(missing.length > 0
      ? [`these SCRAM users are missing here: ${listOf(missing.sort(), 100)}; ${CREATE_USERS}`]
      : []),
    ...disabled.map((mechanism) => `users of the source have ${mechanism}, which sasl.enabled.mechanisms lacks here`),
  ];
}

/** Metadata silently omits the topics that the mirror may not describe. The log directories list them all. */
function* findHiddenTopics(
  { client }: ControlContext,
  settings: MirrorSettings,
  source: MetadataResponse,
): Task<Omissions> {
  const directories = yield* attempt(
    mapTasks(client.brokerIds, 8, (id) => client.request(id, describeLogDirs, { topics: null })),
  );
  if (directories instanceof MirrorError || directories.some(({ results }) => results.length === 0)) {
    const note =
      "topics and groups that the mirror's user may not describe are not copied, and the source does not list them";
    return { notes: [note], problems: [] };
  }
  const visible = new Set(source.topics.map(({ name }) => name));
  const stored = directories.flatMap(({ results }) => results.flatMap(({ topics }) => topics.map(({ name }) => name)));
  const unseen = [...new Set(stored)].filter((name) => !visible.has(name) && isSelected(settings, name)).sort();
  const checked = unseen.length === 0 ? [] : (yield* client.describe(unseen)).topics;
  const problems = checked.flatMap(({ name, errorCode }) => {
    const remedy = "grant Read and DescribeConfigs on it, or leave it out with --exclude";
    const message = `the mirror's user may not describe topic ${name} at the source; ${remedy}`;
    return errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED ? { topic: name, message } : [];
  });
  return { notes: [], problems };
}
