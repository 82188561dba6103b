import { describeMirror, type MirrorPlan, type StartMirrorRequest, startMirror } from "@chronik/client";
import { counted } from "@chronik/common";
import { type ConfirmFlags, confirm } from "../confirm.ts";
import { DRY_RUN } from "../destructive-change.ts";
import { note } from "../note.ts";
import { type Output, printOutcome } from "../output.ts";
import { type CommandFlags, withCluster } from "../with-cluster.ts";
import { countTopics, field, listNames, type MirrorSettings, section, settingLines, toJson } from "./lines.ts";
import { requestedList } from "./list-flag.ts";

export interface StartMirrorFlags extends CommandFlags, ConfirmFlags {
  readonly topic: readonly string[];
  readonly exclude: readonly string[];
  readonly skip: readonly string[];
  /** Bytes per second and node; 0 for no limit. */
  readonly rate?: number;
  readonly keepRecords?: boolean;
}

/** By the state of the mirror, what the command does. After a promotion, it starts a new mirror. */
const ACTIONS = {
  following: { verb: "Change", result: "changed" },
  stopped: { verb: "Resume", result: "resumed" },
  none: { verb: "Start", result: "started" },
} as const;

const CONTINUED = "  (a mirror topic continues even if it is no longer selected, until you promote or delete it)";

/** `chronik mirror start`. */
export async function startMirrorCommand(flags: StartMirrorFlags, output: Output): Promise<number> {
  const request = requestOf(flags);
  return withCluster(flags, async (cluster) => {
    const { state, settings } = await describeMirror(cluster);
    const exists = state === "following" || state === "stopped";
    const previousSettings = exists ? settings : null;
    const { verb, result } = ACTIONS[exists ? state : "none"];
    const finish = (plan: MirrorPlan, outcome: string, lines: string[]): number => {
      printOutcome(output, flags, lines, toJson({ result: outcome, ...plan, previousSettings }));
      return plan.obstacles.length > 0 ? 1 : 0;
    };
    const reject = (plan: MirrorPlan): number =>
      finish(plan, "blocked", [...section("Obstacles:", plan.obstacles), "", "Nothing was changed."]);

    const plan = await startMirror(cluster, { ...request, dryRun: true });
    if (!flags.json) for (const line of planLines(plan, previousSettings)) output.line(line);
    if (plan.obstacles.length > 0) return reject(plan);
    if (!flags.json) output.line("");
    if (previousSettings?.keepsRecords && !plan.settings.keepsRecords) {
      note("warning: the records that this cluster has kept, and that the source no longer has, will be deleted");
    }
    if (flags.dryRun) return finish(plan, `would${verb}`, [DRY_RUN]);
    output.flush?.();
    await confirm(`${verb} the mirror of cluster ${plan.settings.sourceClusterId}?`, flags);
    const started = await startMirror(cluster, request);
    if (!started.isStarted) return reject(started);
    return finish(started, result, [`${result} the mirror; chronik mirror status shows its progress`]);
  });
}

function requestOf({ topic, exclude, skip, rate, keepRecords }: StartMirrorFlags): StartMirrorRequest {
  return {
    topics: topic.length === 0 ? null : topic,
    excludedTopics: requestedList("--exclude", exclude),
    skippedParts: requestedList("--skip", skip),
    bytesPerSecond: rate ?? -1,
    keepsRecords: keepRecords === undefined ? -1 : Number(keepRecords),
  };
}

function planLines(plan: MirrorPlan, previous: MirrorSettings | null): string[] {
  const { settings, topics, groupCount, aclCount, quotaCount, notes } = plan;
  const topicLine = (title: string, own: MirrorPlan["topics"]): string =>
    field(title, own.length === 0 ? "none" : `${countTopics(own)}: ${listNames(own.map(({ name }) => name))}`);
  const count = (part: string, text: string): string => (settings.skippedParts.includes(part) ? "skipped" : text);
  const { added = [], kept = [] } = Object.groupBy(topics, ({ isNew }) => (isNew ? "added" : "kept"));
  const selection = (each: MirrorSettings): string => [each.topics, each.excludedTopics, each.skippedParts].join(" ");
  const isReselected = selection(settings) !== selection(previous ?? settings);
  return [
    ...settingLines(settings, previous),
    "",
    ...(kept.length === 0
      ? [topicLine("topics", added)]
      : [topicLine("new topics", added), topicLine("continued", kept)]),
    ...(isReselected && kept.length > 0 ? [CONTINUED] : []),
    field("groups", count("groups", `the offsets of ${counted(groupCount, "group")}`)),
    field("ACLs", count("acls", String(aclCount))),
    field("quotas", count("quotas", String(quotaCount))),
    ...section("Not copied:", notes),
  ];
}
