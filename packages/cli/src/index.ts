/**
 * The `chronik` commands that connect to a running cluster, and the scaffolding that the server's own commands share
 * with them. The implementations of the commands are in `@chronik/cli/client-commands`, which is loaded on first use.
 */

// Command definitions.
export { addClientCommands } from "./add-client-commands.ts";
// Output and prompts.
export { askYesOrNo } from "./confirm.ts";
export { applyConventions, findCommand } from "./conventions.ts";
export { note } from "./note.ts";
// Running a command and parsing its options.
export { collecting } from "./options.ts";
export { type JsonFlag, type Output, printOutcome } from "./output.ts";
export { parseNumber, run } from "./run-command.ts";
export { type Columns, printTable } from "./table.ts";
export { usageOutput } from "./usage-output.ts";
