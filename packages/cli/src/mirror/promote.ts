import { setTimeout as sleep } from "node:timers/promises";
import {
  ClientError,
  type Cluster,
  describeMirror,
  isSourceUnavailable,
  type MirrorDescription,
  type MirrorPromotion,
  type PromoteMirrorRequest,
  promoteMirror,
} from "@chronik/client";
import { counted, escapeLine, nodeClock, UsageError } from "@chronik/common";
import { formatDuration } from "@chronik/diagnostics";
import { errorCodes } from "@chronik/kafka-protocol";
import { matchesPattern } from "@chronik/kafka-protocol/internal";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { table } from "../table.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import type { MirrorTopic } from "./health.ts";
import { countTopics, field, formatAge, formatOffsets, groupOffsetsLine, listNames, section, toJson } from "./lines.ts";

export interface PromoteMirrorFlags extends CommandFlags, ConfirmFlags {
  readonly all?: true;
  readonly force?: true;
  /** Seconds. */
  readonly timeout: number;
}

interface Promotion {
  readonly cluster: Cluster;
  readonly mirror: MirrorDescription;
  /** The read-only topics that are selected. */
  readonly topics: readonly MirrorTopic[];
  readonly request: PromoteMirrorRequest;
  readonly flags: PromoteMirrorFlags;
  readonly output: Output;
}

const RETRY_MS = 1000;

/** `chronik mirror promote`. */
export async function promoteMirrorCommand(
  patterns: readonly string[],
  flags: PromoteMirrorFlags,
  output: Output,
): Promise<number> {
  if ((patterns.length === 0) !== (flags.all === true)) throw new UsageError("specify either topics or --all");
  return withCluster(flags, async (cluster) => {
    const mirror = await describeMirror(cluster);
    if (mirror.state === "none") throw new ClientError("REFUSED", "this cluster has no mirror");
    const topics = selectTopics(mirror, patterns).filter(({ state }) => state !== "promoted");
    if (flags.all ? mirror.state === "promoted" : topics.length === 0) {
      printOutcome(output, flags, "the topics have already been promoted", { result: "alreadyPromoted" });
      return 0;
    }
    const promotion = { cluster, mirror, topics, request: { topics: flags.all ? null : patterns }, flags, output };
    return flags.force ? promoteForced(promotion) : promotePlanned(promotion);
  });
}

function selectTopics({ topics }: MirrorDescription, patterns: readonly string[]): readonly MirrorTopic[] {
  const unmatched = patterns.find((pattern) => !topics.some(({ name }) => matchesPattern(pattern, name)));
  if (unmatched !== undefined) {
    throw new ClientError("REFUSED", `no mirror topic matches ${unmatched}; chronik mirror status --all lists them`);
  }
  return topics.filter(({ name }) => patterns.length === 0 || patterns.some((each) => matchesPattern(each, name)));
}

/** The preview does not come from a dry run, which takes as long as the promotion while the clients are stopped. */
async function promotePlanned(promotion: Promotion): Promise<number> {
  const { cluster, mirror, topics, request, flags } = promotion;
  const names = listNames(topics.map(({ name }) => name));
  preview(promotion, [
    field("source", `cluster ${mirror.settings.sourceClusterId}`),
    field("topics", topics.length === 0 ? "none" : `${countTopics(topics)}: ${names}`),
    "",
    "The topics become writable once the source is idle and everything has arrived. This cannot be undone.",
    "Their producers and consumers at the source must be stopped.",
  ]);
  if (!flags.dryRun) await confirm(`Promote ${subjectOf(promotion)}?`, flags);
  const timeoutMs = flags.timeout * 1000;
  const response = await (flags.dryRun
    ? promoteMirror(cluster, { ...request, dryRun: true })
    : promoteWhenIdle(cluster, request, timeoutMs)
  ).catch(suggestForce);
  if (response.waitsFor.length === 0) return report(promotion, response, []);
  const heading = flags.dryRun
    ? "The promotion would have to wait:"
    : `Nothing was promoted. After ${formatDuration(timeoutMs)}, the promotion still has to wait:`;
  const lines = [...section(heading, response.waitsFor), ...(flags.dryRun ? ["", DRY_RUN] : [])];
  printOutcome(promotion.output, flags, lines, toJson({ result: "notReady", ...response }));
  return 1;
}

/** Repeats the request until it succeeds or the time is over, and prints each new reason to wait. */
async function promoteWhenIdle(
  cluster: Cluster,
  request: PromoteMirrorRequest,
  timeoutMs: number,
): Promise<MirrorPromotion> {
  const endMs = nodeClock.monotonicMs() + timeoutMs;
  for (let printed: readonly string[] = []; ; await sleep(RETRY_MS)) {
    const response = await promoteMirror(cluster, request);
    if (response.waitsFor.length === 0 || nodeClock.monotonicMs() >= endMs) return response;
    for (const reason of response.waitsFor) if (!printed.includes(reason)) note(`waiting: ${escapeLine(reason)}`);
    printed = response.waitsFor;
  }
}

function suggestForce(cause: unknown): never {
  if (!isSourceUnavailable(cause)) throw cause;
  const advice = "If the source is lost, --force promotes what has been copied without it.";
  throw new ClientError("REFUSED", `${cause.message}\n${advice}`, {
    cause,
    kafkaCode: errorCodes.BROKER_NOT_AVAILABLE,
  });
}

async function promoteForced(promotion: Promotion): Promise<number> {
  const { cluster, mirror, flags } = promotion;
  const request = { ...promotion.request, force: true };
  const planned = await promoteMirror(cluster, { ...request, dryRun: true });
  if (flags.dryRun) return report(promotion, planned, lossLines(mirror, planned));
  preview(promotion, [...lossLines(mirror, planned), ...section("Notes:", planned.notes), ""]);
  await confirm(`Promote ${subjectOf(promotion)} without the records that have not been copied?`, flags);
  const response = await promoteMirror(cluster, request);
  // A repeated request finds the topics promoted, and no longer has their lag.
  const known = response.topics.length === 0 ? { ...response, topics: planned.topics } : response;
  // With --yes, no time has passed since the preview.
  if (flags.yes && !flags.json) return report(promotion, { ...known, notes: [] }, []);
  return report(promotion, known, ["At the promotion:", ...lossLines(mirror, known)]);
}

function lossLines({ settings }: MirrorDescription, { topics, offsetsAgeMs }: MirrorPromotion): string[] {
  return [
    ...table(topics, {
      TOPIC: ({ name }) => name,
      "OFFSETS MISSING AT LAST CONTACT": ({ lagOffsets }) => formatOffsets(lagOffsets),
      "AGE OF THE COPY": ({ lagMs }) => formatAge(lagMs),
    }),
    "",
    groupOffsetsLine(settings, offsetsAgeMs),
    "Whatever the source received after the last contact is also missing, and transactions can be incomplete.",
    "Consumers process the records after their copied offsets again.",
  ];
}

function subjectOf({ flags, topics }: Promotion): string {
  return flags.all ? "all mirror topics" : counted(topics.length, "topic");
}

function preview({ flags, output }: Promotion, lines: readonly string[]): void {
  if (!flags.json) for (const line of lines) output.line(line);
  output.flush?.();
}

/** Prints the result of a promotion that succeeded, or that would. */
function report(
  { flags, output, topics: selected }: Promotion,
  response: MirrorPromotion,
  details: readonly string[],
): number {
  const { topics, notes } = response;
  // The response to a repeated request lists no topics.
  const subject = counted(topics.length || selected.length, "topic");
  const steps = [
    "Start the clients of these topics against this cluster.",
    "Run chronik mirror status, which reports records that are still written to the source.",
    ...(flags.all ? ["Run chronik mirror stop when the source is retired."] : []),
  ];
  const outcome = flags.dryRun
    ? [`would promote ${subject}`, DRY_RUN]
    : [`promoted ${subject}`, ...section("Next steps:", steps)];
  const json = { result: flags.dryRun ? "wouldPromote" : "promoted", isForced: flags.force === true, ...response };
  printOutcome(output, flags, [...details, ...section("Notes:", notes), "", ...outcome], toJson(json));
  return 0;
}
