/**
 * The `chronik` commands that connect to a running cluster, and the scaffolding that the server's own commands share
 * with them. The implementations of the commands are in `@chronik/cli/client-commands`, which is loaded on first use.
 */

// Command definitions.
export { addClientCommands, COMMAND_GROUPS } from "./add-client-commands.ts";
export { addPointOptions } from "./backup/commands.ts";
// Output and prompts.
export { byteProgress, retryNotes } from "./backup/progress.ts";
export { type CommandTraits, subcommand } from "./command-traits.ts";
export { addCompletionCommand } from "./completion/commands.ts";
export { askYesOrNo, type ConfirmFlags, type ConfirmOptions, confirm } from "./confirm.ts";
export { applyConventions, findCommand } from "./conventions.ts";
export { DocumentedCommand } from "./documented-command.ts";
export { lazyAction } from "./load-client-commands.ts";
export { note } from "./note.ts";
// Running a command and parsing its options.
export { addConfirmOptions, clientCommand, collecting, parsePair } from "./options.ts";
export { type JsonFlag, type Output, printOutcome } from "./output.ts";
export { parseNumber, run } from "./run-command.ts";
export { type Columns, printTable, table } from "./table.ts";
export { usageOutput } from "./usage-output.ts";
