/** Fills new nodes from a running cluster: it mirrors the topics once, promotes them, and removes the mirror. */
import { SCHEMAS_TOPIC } from "@chronik/broker/internal";
import { escapeLine } from "@chronik/common";
import { errorCodes, findCoordinator, type RequestInputOf, type ResponseOf } from "@chronik/kafka-protocol";
import { describeMirror, promoteMirror, startMirror, stopMirror } from "@chronik/kafka-protocol/internal";
import { ControlError, type ControlErrorCode } from "../controls/control-error.ts";
import { pause, withRetries } from "../controls/retry.ts";
import type { Testbed } from "../controls/testbed.ts";
import { MIRROR_FILE, MIRROR_SERVERS } from "./copy-options.ts";
import { raiseToFirstOffsets } from "./first-offsets.ts";
import type { SourceLink } from "./source-link.ts";

/** The copy fails after this long without progress. If the cause is not known, the network may just be slow. */
const STALL_MS_MAX = { explained: 5000, unexplained: 30_000 };
const NAMES_MAX = 5;

/** The mirror advises its operator. These are the same remedies for the author of a test. */
const REMEDIES: readonly (readonly [string, string])[] = [
  [MIRROR_SERVERS, "from.brokers"],
  [MIRROR_FILE, "from.commandConfig"],
  ["leave it out with --exclude", "leave it out of from.topics"],
  ["pass --skip schemas", "remove the option schemaRegistry"],
  ["the mirror's user", "the user of from.commandConfig"],
];

/** The mirror's notes that say why something that the caller has asked for is missing. */
const OMISSION = /^(no schemas are copied|schedule topics are not copied)/;

type MirrorOperation = typeof startMirror | typeof describeMirror | typeof promoteMirror | typeof stopMirror;

/**
 * Resolves when the topics are writable and the link is closed.
 *
 * @param warn Receives what was left out.
 * @throws ControlError with the cause and the remedy.
 */
export async function copyFrom(testbed: Testbed, link: SourceLink, warn: (message: string) => void): Promise<void> {
  const { nodes, signal } = testbed;
  // This starts to create the topic for the groups' offsets, for which the mirror would otherwise wait at the end.
  await nodes.requestAny(findCoordinator, { keyType: 0, coordinatorKeys: ["any"] });
  const plan = await start(testbed, link);
  const topics = await untilComplete(testbed, link);
  // The source may never be still, which a planned promotion requires.
  await askController(testbed, promoteMirror, { force: true, dryRun: false });
  link.close();
  await askController(testbed, stopMirror, {});
  await nodes.untilMetadataApplied();
  await withRetries(signal, () => raiseToFirstOffsets(nodes, topics));
  for (const note of [...plan.notes.filter((each) => OMISSION.test(each)), ...describeDenials(link)]) {
    warn(`from: ${forTestAuthor(note)}`);
  }
}

async function start(testbed: Testbed, link: SourceLink): Promise<ResponseOf<typeof startMirror>> {
  const { topics, sinceMs } = link.options;
  const wantsSchemas = testbed.nodes.registry !== undefined || topics.includes(SCHEMAS_TOPIC);
  const skippedParts = ["acls", "quotas", ...(wantsSchemas ? [] : ["schemas"])];
  const request = { dryRun: false, topics: [...topics], skippedParts, sinceMs: sinceMs ?? -1 };
  const plan = await askController(testbed, startMirror, request);
  const obstacles = plan.obstacles.map((each) =>
    each.startsWith("the source shows no topic") ? `${each}; check the name, and grant Read on it` : each,
  );
  if (obstacles.length > 0) throw failure("REFUSED", obstacles);
  const planned = new Set(plan.topics.map(({ name }) => name));
  const skipped = topics.filter((pattern) => !pattern.includes("*") && !planned.has(pattern));
  if (skipped.length > 0) throw failure("REFUSED", [`internal and schedule topics are not copied: ${listOf(skipped)}`]);
  if (sinceMs !== null && link.topicsWithoutConfigs.size > 0) {
    throw failure("REFUSED", [
      `cannot tell which topics are compacted and must be copied whole: ${listOf(link.topicsWithoutConfigs)}; ` +
        "grant DescribeConfigs on them at the source, or remove from.since",
    ]);
  }
  return plan;
}

/** Waits until everything has arrived that the source had at one moment. Returns the names of the topics. */
async function untilComplete(testbed: Testbed, { progress }: SourceLink): Promise<string[]> {
  for (const startMs = performance.now(); ; await pause(testbed.signal)) {
    const { completeAgeMs, topics, problems } = await askController(testbed, describeMirror, {});
    if (progress.failure !== null) throw failure("REFUSED", [progress.failure]);
    const reasonsOf = (wanted: string) =>
      topics.filter(({ state }) => state === wanted).map(({ name, reason }) => `topic ${name}: ${reason}`);
    const stopped = reasonsOf("stopped");
    if (stopped.length > 0) throw failure("REFUSED", stopped);
    if (completeAgeMs >= 0) return topics.map(({ name }) => name);
    const causes = reasonsOf("failing");
    if (progress.blocked.size > 0) {
      causes.push(`a transaction is open in ${listOf(progress.blocked)} at the source; try again when it has ended`);
    }
    const stallMsMax = causes.length > 0 ? STALL_MS_MAX.explained : STALL_MS_MAX.unexplained;
    if (performance.now() - Math.max(startMs, progress.advancedAtMs) < stallMsMax) continue;
    const details = causes.length > 0 ? causes : problems.map(({ message }) => message);
    throw failure("TIMED_OUT", [`no progress for ${stallMsMax / 1000} s`, ...details]);
  }
}

function describeDenials({ deniedGroups, topicsWithoutConfigs }: SourceLink): string[] {
  const denials = [
    [deniedGroups, "without Describe on these groups, their offsets are not copied"],
    [topicsWithoutConfigs, "without DescribeConfigs on these topics, their copies have the default settings"],
  ] as const;
  return denials.flatMap(([names, text]) => (names.size === 0 ? [] : `${text}: ${listOf(names)}`));
}

/** Sends the request in this process, so it needs no credentials and is not in `requests()`. */
function askController<Api extends MirrorOperation>(
  { nodes, signal }: Testbed,
  api: Api,
  body: RequestInputOf<Api>,
): Promise<ResponseOf<Api>> {
  return withRetries(signal, async () => {
    for (const nodeId of nodes.responsive) {
      const response = await nodes.request(nodeId, api, body);
      const { errorCode, errorMessage } = response as ResponseOf<MirrorOperation>;
      if (errorCode === errorCodes.NONE) return response;
      if (errorCode === errorCodes.NOT_CONTROLLER) continue;
      if (errorCode === errorCodes.BROKER_NOT_AVAILABLE) {
        throw failure("REFUSED", [`the request to from.brokers failed: ${errorMessage}`]);
      }
      throw failure(errorCode === errorCodes.REQUEST_TIMED_OUT ? "NOT_NOW" : "REFUSED", [`${errorMessage}`]);
    }
    throw failure("NOT_NOW", ["the new nodes have no controller"]);
  });
}

function failure(code: ControlErrorCode, reasons: readonly string[]): ControlError {
  return new ControlError(code, `cannot copy from the cluster: ${forTestAuthor(listOf(reasons, "; "))}`);
}

/** The text is escaped, because it has names from the source. */
function forTestAuthor(text: string): string {
  return escapeLine(REMEDIES.reduce((each, [old, own]) => each.replaceAll(old, own), text));
}

function listOf(items: Iterable<string>, separator = ", "): string {
  const all = [...items];
  const rest = all.length > NAMES_MAX ? [`and ${all.length - NAMES_MAX} more`] : [];
  return [...all.slice(0, NAMES_MAX), ...rest].join(separator);
}
