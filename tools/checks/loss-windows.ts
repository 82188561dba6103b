/** A row of `tools/checks/loss-windows.md`. */
export interface LossWindow {
  readonly window: string;
  readonly knownFrom: string;
  readonly tests: readonly { readonly file: string; readonly name: string }[];
  /** `tool` injects the bug: sim, model, crash or raft. */
  readonly bugs: readonly { readonly tool: string; readonly name: string }[];
  /** Why the row has neither tests nor bugs; otherwise null. */
  readonly reason: string | null;
}

const COLUMNS = 4;
const REASON = /^not (applicable|yet): /;

/**
 * Parses the rows of all tables in the file.
 *
 * @throws {Error} if a row is malformed.
 */
export function lossWindows(page: string): LossWindow[] {
  const rows = page.split("\n").filter((line) => line.startsWith("| ") && !line.startsWith("| window |"));
  return rows.map((row) => {
    const cells = row
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim());
    const [window = "", knownFrom = "", tests = "", bugs = ""] = cells;
    if (cells.length !== COLUMNS || window === "" || knownFrom === "") throw new Error(`incomplete row: ${row}`);
    if (REASON.test(tests)) return { window, knownFrom, tests: [], bugs: [], reason: tests };
    return {
      window,
      knownFrom,
      tests: tests.split("<br>").map(testOf),
      bugs: bugs.split("<br>").map(bugOf),
      reason: null,
    };
  });
}

function testOf(text: string): { file: string; name: string } {
  const [, file, name] = /^`(.+?)`: (.+)$/.exec(text) ?? [];
  if (file === undefined || name === undefined) throw new Error(`no test is named by "${text}"`);
  return { file, name };
}

function bugOf(text: string): { tool: string; name: string } {
  const [, tool, name] = /^(\w+): (.+)$/.exec(text) ?? [];
  if (tool === undefined || name === undefined) throw new Error(`no injected bug is named by "${text}"`);
  return { tool, name };
}
