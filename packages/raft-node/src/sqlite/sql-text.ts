/** One statement of an SQL text, with what `node:sqlite` does not report about it. */
export interface ParsedStatement {
  readonly text: string;
  /** The first keyword in upper case, or the one that follows a `WITH` clause. */
  readonly verb: string;
  /** Number of positional parameters. */
  readonly positions: number;
  /** The named parameters, with their prefixes. */
  readonly names: ReadonlySet<string>;
}

const IGNORED = /[ \t\n\f\r\ufeff]+|--[^\n]*|\/\*.*?(?:\*\/|$)/s;
const QUOTED = /'[^']*'?|"[^"]*"?|`[^`]*`?|\[[^\]]*\]?/;
const WORD = /\?\d*|[:@#]?[\w$\u0080-\uffff]+/;
const TOKEN = new RegExp(`${IGNORED.source}|(${QUOTED.source}|${WORD.source}|.)`, "gs");
const TRIGGER = /^(EXPLAIN (QUERY PLAN )?)?CREATE (TEMP |TEMPORARY )?TRIGGER /i;
const DATA_VERBS = new Set(["SELECT", "VALUES", "INSERT", "REPLACE", "UPDATE", "DELETE"]);

/**
 * Splits SQL into its statements. `prepare` would ignore all but the first, and passing it the remainder repeatedly
 * would take quadratic time for a long script.
 */
export function parseSql(sql: string): ParsedStatement[] {
  const statements: ParsedStatement[] = [];
  let tokens: string[] = [];
  let start = 0;
  for (const { 1: token, index } of sql.matchAll(TOKEN)) {
    if (token === undefined) continue;
    if (tokens.length === 0) start = index;
    if (token !== ";" || isInsideTrigger(tokens)) tokens.push(token);
    else if (tokens.length > 0) {
      statements.push(describe(sql.slice(start, index), tokens));
      tokens = [];
    }
  }
  if (tokens.length > 0) statements.push(describe(sql.slice(start), tokens));
  return statements;
}

/** Whether a statement only reads or writes rows, and so leaves the schema and the connection as they are. */
export function isDataStatement({ verb }: ParsedStatement): boolean {
  return DATA_VERBS.has(verb);
}

/** The body of a trigger contains semicolons, and ends with `; END`. */
function isInsideTrigger(tokens: readonly string[]): boolean {
  return TRIGGER.test(tokens.slice(0, 7).join(" ")) && !(tokens.at(-2) === ";" && /^END$/i.test(tokens.at(-1)!));
}

function describe(text: string, tokens: readonly string[]): ParsedStatement {
  let verb = tokens[0]!.toUpperCase();
  let depth = 0;
  let positions = 0;
  const names = new Set<string>();
  for (const token of tokens) {
    if (token === "(") depth++;
    else if (token === ")") depth--;
    else if (token === "?") positions++;
    else if (token[0] === "?") positions = Math.max(positions, Number(token.slice(1)));
    else if (":@$#".includes(token[0]!)) names.add(token);
    else if (verb === "WITH" && depth === 0 && DATA_VERBS.has(token.toUpperCase())) verb = token.toUpperCase();
  }
  return { text, verb, positions, names };
}
