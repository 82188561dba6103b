/** A token of formatted JSON. `space` is the whitespace between tokens. */
export interface JsonPiece {
  readonly kind: "name" | "string" | "literal" | "mark" | "space";
  readonly text: string;
}

const TOKEN = /\s+|"(?:[^"\\]|\\.)*"?|[{}[\],:]|[^\s{}[\],:"]+/gsu;
const OPENING = "{[";
const CLOSING = "}]";

/**
 * Pretty-prints JSON from its text, without parsing it. Numbers keep all their digits, keys keep their order, and
 * truncated input is formatted as far as it goes.
 */
export function layOutJson(json: string): JsonPiece[] {
  const tokens = (json.match(TOKEN) ?? []).filter((token) => !/^\s/.test(token));
  const pieces: JsonPiece[] = [];
  let depth = 0;
  const breakLine = () => pieces.push({ kind: "space", text: `\n${"  ".repeat(Math.min(depth, INDENT_MAX))}` });
  tokens.forEach((token, index) => {
    const next = tokens[index + 1] ?? "";
    if (CLOSING.includes(token)) {
      depth = Math.max(0, depth - 1);
      if (!OPENING.includes(tokens[index - 1] ?? "none")) breakLine();
    }
    pieces.push({ kind: kindOf(token, next), text: token });
    if (OPENING.includes(token)) {
      depth++;
      if (next !== "" && !CLOSING.includes(next)) breakLine();
    }
    if (token === ",") breakLine();
    if (token === ":") pieces.push({ kind: "space", text: " " });
  });
  return pieces;
}

/** Beyond this depth, indentation would outweigh the text. */
const INDENT_MAX = 40;

function kindOf(token: string, next: string): JsonPiece["kind"] {
  if (token.startsWith('"')) return next === ":" ? "name" : "string";
  return "{}[],:".includes(token) ? "mark" : "literal";
}
