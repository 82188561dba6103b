/**
 * Renders the API reference from doc comments. The sources are formatted, so exported declarations start in column 0
 * and their members in column 2.
 */
import { fenced, GENERATED, page, wrap } from "./markdown.ts";

const DOC = String.raw`(?:\/\*\*((?:(?!\*\/)[^])*)\*\/\s*)?`;
const FUNCTION = new RegExp(String.raw`${DOC}^export (?:async )?function (\w+)(.*) \{$`, "gm");
const TYPE = new RegExp(
  String.raw`${DOC}^export (?:type (\w+)( = [^\n;]*\{\n[^]*?^\}| =[^;]*);|interface (\w+)(?:<[^>]*>)?(?: extends ([^{]*))? \{(?:\}|\n([^]*?)^\}))`,
  "gm",
);
const MEMBER = new RegExp(String.raw`${DOC}^ *(?:readonly )?((\w+)[^]*?);$`, "gm");

/**
 * @param functions Source of the exported functions.
 * @param types Source of the exported types.
 */
export function apiPage(functions: string, types: string): string {
  const introduction =
    "`@chronik/server` exports three functions and the types below. [Test with Node.js](../testing/nodejs.md) shows " +
    "how to use them in a test suite.";
  return page([
    "# API reference",
    GENERATED,
    wrap(introduction),
    ...[...functions.matchAll(FUNCTION)].flatMap(([, doc, name, signature]) => [
      `## ${name}`,
      fenced(`${name}${signature}`, "ts"),
      ...blocksOf(doc),
    ]),
    ...[...types.matchAll(TYPE)].flatMap(([, doc, alias, definition, name, bases, body = ""]) => [
      `## ${alias ?? name}`,
      ...blocksOf(doc),
      alias === undefined ? "" : fenced(`type ${alias}${definition}`, "ts"),
      bases === undefined ? "" : wrap(`Extends ${bases.replace(/\w+(<.*>)?/g, "`$&`")}.`),
      ...members(body),
    ]),
  ]);
}

function members(body: string): string[] {
  const properties: string[] = [];
  const methods = new Map<string, string[]>();
  for (const [, doc, text, name] of body.matchAll(MEMBER)) {
    const signature = text!.replaceAll("readonly ", "").replace(/^ {2}/gm, "");
    if (/^\w+[(<]/.test(signature)) {
      // The general overload is declared last, and is shown first.
      methods.set(name!, [fenced(signature, "ts"), ...blocksOf(doc), ...(methods.get(name!) ?? [])]);
    } else properties.push(wrap(`- \`${signature}\`${doc === undefined ? "" : `: ${blocksOf(doc).join(" ")}`}`));
  }
  return [properties.join("\n"), ...[...methods].flatMap(([name, blocks]) => [`### ${name}`, ...blocks])];
}

function blocksOf(doc = ""): string[] {
  const text = doc
    .replace(/^ *\* ?/gm, "")
    .replace(/\{@link (\S+?)\}/g, "`$1`")
    .replace(/^@example *$/gm, "")
    .replace(/^ ?@param (\S+)/gm, "\n- `$1`:")
    .replace(/^ ?@(\w)(\w+)/gm, (_, first: string, rest: string) => `\n**${first.toUpperCase()}${rest}:**`);
  return text
    .split(/(^```[\s\S]*?^```)/m)
    .flatMap((part) => (part.startsWith("```") ? part : part.split(/\n\s*\n/).map((block) => wrap(block.trim()))))
    .filter((block) => block !== "");
}
