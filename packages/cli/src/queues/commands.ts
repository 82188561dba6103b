import { JOB_STATES, OUTCOME_STATES, parseDuration } from "@chronik/client";
import { parseTime } from "@chronik/common";
import { InvalidArgumentError, Option } from "commander";
import type { CommandTraits } from "../command-traits.ts";
import type { DocumentedCommand } from "../documented-command.ts";
import { lazyAction } from "../load-client-commands.ts";
import { addConfirmOptions, clientCommand, parseCount, parseName } from "../options.ts";

/** `chronik queues …`. */
export function addQueueCommands(program: DocumentedCommand): void {
  const queues = program.command("queues").description("Inspect and pause job queues, and manage their jobs");
  clientCommand(queues, "list", { isDestructive: false })
    .description("List queues with their waiting, active, delayed and dead jobs")
    .option("--json", "Print one JSON object per line")
    .example("List all queues", "chronik queues list")
    .action(lazyAction("listQueues"));
  queueCommand(queues, "describe", { isDestructive: false })
    .description("Show a queue's job counts and schedules")
    .option("--json", "Print a JSON object")
    .example("Count the jobs of a queue", "chronik queues describe emails")
    .action(lazyAction("describeQueue"));
  addJobCommands(queues);
  queueCommand(queues, "dead-letters", { isDestructive: false })
    .description("List a queue's dead letters with their errors, oldest first")
    .addOption(idOption("Show only this dead letter, with its headers and stack trace"))
    .option("--limit <count>", "List at most this many (default: 100)", parseCount)
    .option("--json", "Print one JSON object per line")
    .example("List the jobs that have used up their attempts", "chronik queues dead-letters emails")
    .example("Show the stack trace of one of them", "chronik queues dead-letters emails --id dead-0-12")
    .action(lazyAction("showDeadLetters"));
  addConfirmOptions(queueCommand(queues, "redrive", { isDestructive: false }))
    .description("Send dead letters back to their queue")
    .addOption(idOption("Send back only this dead letter, or the newest one of this job"))
    .option("--limit <count>", "Send back at most this many (default: all)", parseCount)
    .option("--json", "Print a JSON object")
    .example("Run all dead letters again", "chronik queues redrive emails")
    .example("Run one of them again", "chronik queues redrive emails --id dead-0-12")
    .action(lazyAction("redriveCommand"));
  addConfirmOptions(queueCommand(queues, "discard", { isDestructive: true }))
    .description("Discard dead letters without running them")
    .option("--id <id>", "Discard this dead letter, or the newest one of this job", parseName)
    .addOption(new Option("--all", "Discard all dead letters").conflicts("id"))
    .option("--json", "Print a JSON object")
    .example("Discard one dead letter", "chronik queues discard emails --id dead-0-12")
    .example("Discard all of them, without a prompt", "chronik queues discard emails --all --yes")
    .action(lazyAction("discardCommand"));
  queueCommand(queues, "pause", { isDestructive: false })
    .description("Stop a queue's workers from starting jobs; jobs can still be added")
    .option("--json", "Print a JSON object")
    .example("Pause a queue", "chronik queues pause emails")
    .action(lazyAction("pauseQueue"));
  queueCommand(queues, "resume", { isDestructive: false })
    .description("Resume a paused queue")
    .option("--json", "Print a JSON object")
    .example("Resume a queue", "chronik queues resume emails")
    .example("Resume one of several groups that work on a queue", "chronik queues resume emails --group senders")
    .action(lazyAction("resumeQueue"));
}

function addJobCommands(queues: DocumentedCommand): void {
  queueCommand(queues, "jobs", { isDestructive: false })
    .description("List a queue's jobs with their data or outcome, or show one job")
    .addOption(
      new Option("--state <state>", "List the jobs in this state (default: waiting)").choices([
        ...JOB_STATES,
        ...OUTCOME_STATES,
      ]),
    )
    .addOption(idOption("Show only this job, with its state and its headers or outcome").conflicts(["state", "cursor"]))
    .option("--limit <count>", "List at most this many (default: 100)", parseCount)
    .option("--cursor <cursor>", "Continue a list, with the cursor that it printed", parseName)
    .option("--json", "Print one JSON object per line")
    .detail("Only the jobs that were added with `keepOutcome` are listed as completed or failed.")
    .example("List the jobs that are due later", "chronik queues jobs emails --state delayed")
    .example("Export dead jobs", "chronik queues jobs emails --state dead --limit 1000 --json")
    .example("List the results of completed jobs", "chronik queues jobs emails --state completed")
    .example("Show one job", "chronik queues jobs emails --id reminder-42")
    .action(lazyAction("showJobs"));
  delayedJobCommand(queues, "promote", { isDestructive: false })
    .description("Run a delayed job or a retry now")
    .option("--json", "Print a JSON object")
    .example("Run a delayed job without waiting for its time", "chronik queues promote emails --id reminder-42")
    .action(lazyAction("promoteJobCommand"));
  delayedJobCommand(queues, "reschedule", { isDestructive: false })
    .description("Change when a delayed job or a retry is due")
    .option("--delay <duration>", "Run it this long from now, such as 90s or 2h", parseDelay)
    .addOption(new Option("--at <time>", "Run it at this time, with a zone").argParser(parseDueTime).conflicts("delay"))
    .option("--json", "Print a JSON object")
    .example("Run a job two hours from now", "chronik queues reschedule emails --id reminder-42 --delay 2h")
    .example("Run it at a fixed time", "chronik queues reschedule emails --id reminder-42 --at 2030-01-31T12:00:00Z")
    .action(lazyAction("rescheduleJobCommand"));
  addConfirmOptions(delayedJobCommand(queues, "cancel", { isDestructive: true }))
    .description("Cancel a job that is delayed or waits for a retry")
    .option("--json", "Print a JSON object")
    .example("Cancel a delayed job", "chronik queues cancel emails --id reminder-42")
    .action(lazyAction("cancelJobCommand"));
  addConfirmOptions(delayedJobCommand(queues, "remove", { isDestructive: true }))
    .description("Remove a waiting or delayed job, so that it does not run")
    .option("--json", "Print a JSON object")
    .example("Remove a job that has not started", "chronik queues remove emails --id welcome-42")
    .action(lazyAction("removeJobCommand"));
  addConfirmOptions(queueCommand(queues, "drain", { isDestructive: true }))
    .description("Remove all waiting jobs of a queue")
    .option("--delayed", "Also remove the delayed jobs (for all groups) and the retries")
    .option("--json", "Print a JSON object")
    .detail("Active jobs, dead letters and schedules stay.")
    .example("Count the jobs that would be removed", "chronik queues drain emails --dry-run")
    .example("Remove the delayed jobs too, without a prompt", "chronik queues drain emails --delayed --yes")
    .action(lazyAction("drainCommand"));
}

function delayedJobCommand(parent: DocumentedCommand, name: string, traits: CommandTraits): DocumentedCommand {
  return queueCommand(parent, name, traits).requiredOption("--id <id>", "The job's id", parseName);
}

function queueCommand(parent: DocumentedCommand, name: string, traits: CommandTraits): DocumentedCommand {
  return clientCommand(parent, name, traits)
    .argument("<topic>", "The queue's topic", parseName)
    .option("--group <name>", "The workers' share group (default: the topic's only one, or its name)", parseName);
}

function idOption(description: string): Option {
  return new Option("--id <id>", description).argParser(parseName).conflicts("limit");
}

function parseDelay(text: string): number {
  const delayMs = parseDuration(text);
  if (delayMs !== null) return delayMs;
  throw new InvalidArgumentError("It must be a duration like 90s, 5m or 1d12h.");
}

function parseDueTime(text: string): number {
  const time = parseTime(text);
  if (time?.ok) return time.value;
  const problem = time?.problem ?? "it must be a time like 2030-01-31T12:00:00Z";
  throw new InvalidArgumentError(`${problem.replace(/^./, (first) => first.toUpperCase())}.`);
}
