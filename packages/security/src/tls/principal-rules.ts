import type { ServerError } from "@chronik/common";
import { invalidSetting } from "@chronik/credentials";
import type { RE2JS } from "re2js";
import { compileJavaRegex, isMatchedAsInJava } from "./java-regex.ts";

/** Maps a certificate's distinguished name to a user name. Returns undefined if no rule matches. */
export type PrincipalRules = (distinguishedName: string) => string | undefined;

const RULE = /(DEFAULT)|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?)/y;

/**
 * Parses `ssl.principal.mapping.rules`: `DEFAULT`, or `RULE:pattern/replacement/` optionally followed by L or U for
 * lowercase or uppercase. A pattern is a Java regular expression that must match the whole name, and the first matching
 * rule applies.
 *
 * @throws ServerError if a rule is invalid.
 */
export function parsePrincipalRules(text: string): PrincipalRules {
  const rules = [...split(text)];
  return (name) => {
    for (const rule of rules) {
      // Skipping the rule instead could let a later one grant an identity that Kafka would not.
      if (rule !== keepName && !isMatchedAsInJava(name, text)) return undefined;
      const user = rule(name);
      if (user !== undefined) return user;
    }
    return undefined;
  };
}

function* split(text: string): Iterable<PrincipalRules> {
  const rest = text.trim();
  for (let at = 0; at < rest.length;) {
    RULE.lastIndex = at;
    const found = RULE.exec(rest);
    const end = /\s*(?:,\s*|$)/y;
    end.lastIndex = RULE.lastIndex;
    if (found === null || !end.test(rest))
      throw problem(`"${rest.slice(at)}" does not begin with DEFAULT or RULE:pattern/replacement/[LU]`);
    const [, isDefault, pattern, replacement, letters] = found;
    yield isDefault ? keepName : replacing(pattern!, replacement!, letters!);
    at = end.lastIndex;
  }
}

function keepName(name: string): string {
  return name;
}

function replacing(pattern: string, replacement: string, letters: string): PrincipalRules {
  const regex = compile(pattern);
  const parts = parseReplacement(replacement, regex);
  return (name) => {
    if (!regex.matches(name)) return undefined;
    const matcher = regex.matcher(name);
    const user = matcher.replaceAll((...groups: unknown[]) =>
      parts.map((part) => (typeof part === "string" ? part : groups[part])).join(""),
    );
    if (letters === "L") return user.toLowerCase();
    return letters === "U" ? user.toUpperCase() : user;
  };
}

function compile(pattern: string): RE2JS {
  try {
    return compileJavaRegex(pattern);
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause;
    throw problem(`cannot use the Java regular expression "${pattern}": ${cause.message}`, cause);
  }
}

/**
 * Splits a replacement into literal text and group numbers. In Java's syntax, `$1` and `${name}` refer to groups, and a
 * backslash escapes the next character.
 */
function parseReplacement(replacement: string, regex: RE2JS): readonly (string | number)[] {
  const invalid = (reason: string) => problem(`cannot use the replacement "${replacement}": ${reason}`);
  const groupCount = regex.groupCount();
  const groupNames = new Map(Object.entries(regex.namedGroups()));
  // Kafka treats one reference to a missing group as text, provided that the pattern has groups.
  let allowsMissingGroup = groupCount > 0;
  const tokens = replacement.matchAll(/\\(.)|\$(\d+)|\$\{(\w+)\}|./gsu);
  return [...tokens].flatMap(([written, escaped, digits = "", name]) => {
    if (written === "$") throw invalid("$ must be followed by a group number or {name}; write \\$ for a dollar sign");
    if (!written.startsWith("$")) return [escaped ?? written];
    let length = 1;
    while (length < digits.length && Number(digits.slice(0, length + 1)) <= groupCount) length++;
    const group = name === undefined ? Number(digits.slice(0, length)) : groupNames.get(name);
    if (group === undefined || group > groupCount) {
      if (group === undefined || !allowsMissingGroup) throw invalid(`the pattern has no group ${written}`);
      allowsMissingGroup = false;
      return [written];
    }
    return [group, digits.slice(length)];
  });
}

function problem(message: string, cause?: unknown): ServerError {
  return invalidSetting("ssl.principal.mapping.rules", message, cause);
}
