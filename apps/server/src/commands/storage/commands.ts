import { type DocumentedCommand, parseNumber, run, subcommand } from "@chronik/cli";
import { InvalidArgumentError } from "commander";
import { dumpJournals, type JournalDumpFlags } from "./journal-dump.ts";
import { type JournalResetFlags, resetJournal } from "./journal-reset.ts";
import { type JournalVerifyFlags, verifyJournals } from "./journal-verify.ts";
import { dumpLogs, type LogDumpFlags, type OffsetRange } from "./log-dump.ts";
import { type LogRepairFlags, repairLog } from "./log-repair.ts";
import { type LogVerifyFlags, verifyLogs } from "./log-verify.ts";
import { resetMetadata } from "./metadata-reset.ts";

/** Adds `chronik journal` and `chronik log`, which inspect a data directory. */
export function addStorageCommands(program: DocumentedCommand): void {
  addJournalCommands(program);
  addLogCommands(program);
}

function addJournalCommands(program: DocumentedCommand): void {
  const journal = program
    .command("journal")
    .description("Inspect the journals of a data directory (the node may be running), or give up a lost one");
  const reader = (name: string) =>
    subcommand(journal, name, { isDestructive: false })
      .argument("<directory>", "A data directory or a journal directory")
      .option("--raft", "Read only the Raft journal")
      .option("--partitions", "Read only the partition journal");
  reader("dump")
    .description("Print every group and frame")
    .option("--from <sequence>", "Start at this sequence number", parseNumber)
    .option("--json", "Print one JSON object per line")
    .example("Print the Raft journal", "chronik journal dump /var/lib/chronik --raft")
    .action((directory: string, flags: JournalDumpFlags) => run((output) => dumpJournals(directory, flags, output)));
  reader("verify")
    .description("Check journals for corruption (exit code 1 if any is found)")
    .option("--json", "Print one JSON object per line")
    .example("Check both journals of a node", "chronik journal verify /var/lib/chronik")
    .action((directory: string, flags: JournalVerifyFlags) =>
      run((output) => verifyJournals(directory, flags, output)),
    );
  subcommand(journal, "reset", { isDestructive: true })
    .description("Rebuild a stopped node's logs without their lost or corrupt journal (dry run unless --yes is given)")
    .argument("<directory>", "The data directory")
    .option("--raft", "Rebuild the metadata log of a single node instead")
    .option("--yes", "Give up the journal")
    .option("--accept-loss", "Reset even if records on other nodes or in remote storage may be lost")
    .example("Show what a reset would lose", "chronik journal reset /var/lib/chronik")
    .example("Perform the reset", "chronik journal reset /var/lib/chronik --yes")
    .action((directory: string, flags: JournalResetFlags & { readonly raft?: true }) =>
      run((output) => (flags.raft ? resetMetadata : resetJournal)(directory, flags, output)),
    );
}

function addLogCommands(program: DocumentedCommand): void {
  const log = program.command("log").description("Inspect and repair the partition logs of a data directory");
  const directoryHelp = "A data directory or a partition directory";
  subcommand(log, "dump", { isDestructive: false })
    .description("Print segments and batches like kafka-dump-log (the node may be running)")
    .argument("<directory>", directoryHelp)
    .option("--partition <topic-n>", "Read only this partition")
    .option("--offsets <from..to>", "Print only batches in this offset range", parseRange)
    .option("--records", "Also print records")
    .option("--json", "Print one JSON object per line")
    .example(
      "Print the records in a range of offsets",
      "chronik log dump /var/lib/chronik --partition orders-0 --offsets 100..200 --records",
    )
    .action((directory: string, flags: LogDumpFlags) => run((output) => dumpLogs(directory, flags, output)));
  subcommand(log, "verify", { isDestructive: false })
    .description("Check logs for corruption (exit code 1 if any is found)")
    .argument("<directory>", directoryHelp)
    .option("--partition <topic-n>", "Read only this partition")
    .option("--json", "Print one JSON object per line")
    .example("Check all logs of a node", "chronik log verify /var/lib/chronik")
    .action((directory: string, flags: LogVerifyFlags) => run((output) => verifyLogs(directory, flags, output)));
  subcommand(log, "repair", { isDestructive: true })
    .description("Truncate a stopped node's corrupt log, or drop its corrupt batches (dry run unless --yes is given)")
    .argument("<directory>", "The data directory")
    .requiredOption("--partition <topic-n>", "Partition to repair")
    .option("--drop-corrupt", "Remove only the corrupt batches, and keep the records after them, up to any --to")
    .option("--to <offset>", "Truncate further, so that the log ends at or before this offset", parseNumber)
    .option("--yes", "Perform the repair")
    .option("--accept-loss", "Proceed even if other replicas have the records, and may lose them as a result")
    .option("--json", "Print one JSON object")
    .example("Show what a truncation would lose", "chronik log repair /var/lib/chronik --partition orders-0")
    .example(
      "Drop only the corrupt batches",
      "chronik log repair /var/lib/chronik --partition orders-0 --drop-corrupt --yes",
    )
    .action((directory: string, flags: LogRepairFlags) => run((output) => repairLog(directory, flags, output)));
}

function parseRange(text: string): OffsetRange {
  const match = /^(\d+)\.\.(\d*)$/.exec(text);
  const from = Number(match?.[1]);
  const to = match?.[2] === "" ? Number.POSITIVE_INFINITY : Number(match?.[2]);
  if (match && from <= to) return { from, to };
  throw new InvalidArgumentError("It must be a range such as 100..200, or 100.. for no upper limit.");
}
