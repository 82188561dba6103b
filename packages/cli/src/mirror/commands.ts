import { MIRROR_PARTS } from "@chronik/kafka-protocol/internal";
import { InvalidArgumentError } from "commander";
import { parseRate } from "../balance/commands.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, collecting, parseCount, parseTopicPattern } from "../options.ts";
import { NONE } from "./list-flag.ts";

/** Long enough for the session of a consumer that was killed to expire at the source, which takes 45 s by default. */
const PROMOTE_TIMEOUT_SECONDS = 120;

/** `chronik mirror …`. */
export function addMirrorCommands(program: DocumentedCommand): DocumentedCommand {
  const mirror = program.command("mirror").description("Copy a running cluster into this one, and take over from it");
  addStartCommand(mirror);
  addStatusCommand(mirror);
  addPromoteCommand(mirror);
  clientCommand(mirror, "stop", { isDestructive: false })
    .description("Stop reading from the source; topics that were not promoted stay read-only")
    .option("--json", "Print one JSON object")
    .detail("If no topic is read-only, this removes the mirror, and with it the reports of late writes to the source.")
    .example("Pause the mirror, or remove it after the promotion", "chronik mirror stop")
    .action(lazyAction("stopMirrorCommand"));
  return mirror;
}

function addStartCommand(mirror: DocumentedCommand): void {
  addConfirmOptions(clientCommand(mirror, "start", { isDestructive: true }))
    .description("Show what the mirror will copy, and start, resume or change it")
    .option(
      "--topic <pattern>",
      "Copy only the topics that match, where * stands for any text (repeatable)",
      collecting(parseTopicPattern),
      [],
    )
    .option(
      "--exclude <pattern>",
      `Leave out the topics that match, or ${NONE} (repeatable)`,
      collecting(parseTopicPattern),
      [],
    )
    .option("--skip <part>", `Leave out ${MIRROR_PARTS.join(", ")} or ${NONE} (repeatable)`, collecting(parsePart), [])
    .option(
      "--rate <rate>",
      "Copy at most this many bytes per second and node, such as 50MiB, or unlimited",
      parseLimit,
    )
    .option("--keep-records", "Apply this cluster's own retention, instead of the source's deletions")
    .option("--no-keep-records", "Delete records when the source does (default)")
    .option("--json", "Print one JSON object, with complete lists")
    .detail(
      "The source is the cluster that chronik.mirror.bootstrap.servers names on every node. If the plan has " +
        "obstacles, nothing starts, and the exit code is 1.",
    )
    .detail(
      "If there is a mirror, an option that you omit keeps its value, and --topic, --exclude and --skip each replace " +
        "the whole earlier list. To return to the defaults, use --topic '*', --exclude none, --skip none, --rate " +
        "unlimited and --no-keep-records.",
    )
    .example("Show what would be copied", "chronik mirror start --dry-run")
    .example("Copy some topics at a limited rate", "chronik mirror start --topic 'orders*' --rate 50MiB")
    .example("Remove the limit, and keep the other settings", "chronik mirror start --rate unlimited --yes")
    .action(lazyAction("startMirrorCommand"));
}

function addStatusCommand(mirror: DocumentedCommand): void {
  clientCommand(mirror, "status", { isDestructive: false })
    .description("Show the state and the lag of the mirror (exit code 0 if healthy, 1 if not)")
    .option("--wait <seconds>", "Wait at most this long for the mirror to catch up", parseCount)
    .option("--all", "List every topic, even if there are many")
    .option("--json", "Print one JSON object, with complete lists")
    .detail(
      "The exit code is 1 if the mirror or a topic is failing or stopped, if the source has received records for a " +
        "promoted topic, or if something else is not copied. Lag alone does not change it.",
    )
    .detail(
      "With --wait, the exit code is also 1 unless everything that the source had at the start of the command has " +
        "arrived: topics, records, group offsets and access rules.",
    )
    .example("Show the lag of each topic", "chronik mirror status --all")
    .example("Wait for the first copy", "chronik mirror status --wait 2h")
    .action(lazyAction("mirrorStatusCommand"));
}

function addPromoteCommand(mirror: DocumentedCommand): void {
  addConfirmOptions(clientCommand(mirror, "promote", { isDestructive: true }))
    .description("Stop copying topics, and make them writable")
    .argument(
      "[topic...]",
      "Topics, where * stands for any text (required without --all)",
      (text: string, before: readonly string[] = []) => [...before, parseTopicPattern(text)],
    )
    .option("--all", "Promote all topics, and end the mirror")
    .option("--force", "Promote what has been copied, without reading the source; this can lose records")
    .option(
      "--timeout <seconds>",
      "Wait at most this long for the source to be idle",
      parseCount,
      PROMOTE_TIMEOUT_SECONDS,
    )
    .option("--json", "Print one JSON object, with complete lists")
    .detail(
      "Stop the clients of the topics at the source first. Without --force, the command waits until the source is " +
        "idle and this cluster has all of its records and group offsets. If that does not happen in time, nothing is " +
        "promoted, and the exit code is 1. A dry run checks this once. A promotion cannot be undone.",
    )
    .example("Take over from the source", "chronik mirror promote --all")
    .example("Move some topics first", "chronik mirror promote 'orders*' payments")
    .example("Show what would be missing if the source is lost", "chronik mirror promote --all --force --dry-run")
    .action(lazyAction("promoteMirrorCommand"));
}

function parsePart(text: string): string {
  if ([...MIRROR_PARTS, NONE].includes(text)) return text;
  throw new InvalidArgumentError(`It must be one of ${MIRROR_PARTS.join(", ")} or ${NONE}.`);
}

/** Returns 0 for no limit. */
function parseLimit(text: string): number {
  return text === "unlimited" ? 0 : parseRate(text);
}
