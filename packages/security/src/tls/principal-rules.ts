import type { ServerError } from "@chronik/common";
import { invalidSetting } from "../invalid-setting.ts";

/** Maps a certificate's distinguished name to a user name. Returns undefined if no rule matches. */
export type PrincipalRules = (distinguishedName: string) => string | undefined;

const RULE = /(DEFAULT)|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?)/y;

/**
 * Parses `ssl.principal.mapping.rules`: `DEFAULT`, or `RULE:pattern/replacement/` optionally followed by L or U for
 * lowercase or uppercase. A pattern must match the whole name, and the first matching rule applies.
 *
 * @throws ServerError if a rule is invalid.
 */
export function parsePrincipalRules(text: string): PrincipalRules {
  const rules = [...split(text)];
  return (name) => {
    for (const rule of rules) {
      const user = rule(name);
      if (user !== undefined) return user;
    }
    return undefined;
  };
}

function* split(text: string): Iterable<PrincipalRules> {
  const rest = text.trim();
  for (let at = 0; at < rest.length; ) {
    RULE.lastIndex = at;
    const found = RULE.exec(rest);
    const end = /\s*(?:,\s*|$)/y;
    end.lastIndex = RULE.lastIndex;
    if (found === null || !end.test(rest))
      throw problem(`"${rest.slice(at)}" does not begin with DEFAULT or RULE:pattern/replacement/[LU]`);
    const [, isDefault, pattern, replacement, letters] = found;
    yield isDefault ? (name) => name : replacing(pattern!, replacement!, letters!);
    at = end.lastIndex;
  }
}

function replacing(pattern: string, replacement: string, letters: string): PrincipalRules {
  const [whole, every] = [compiled(`^(?:${pattern})$`, ""), compiled(pattern, "g")];
  return (name) => {
    if (!whole.test(name)) return undefined;
    const user = name.replace(every, (...found) => filled(replacement, found));
    if (letters === "L") return user.toLowerCase();
    return letters === "U" ? user.toUpperCase() : user;
  };
}

/** Java patterns may contain (?i), which is a flag in JavaScript. */
function compiled(pattern: string, flags: string): RegExp {
  const ignoresCase = pattern.includes("(?i)");
  try {
    return new RegExp(pattern.replace("(?i)", ""), `${flags}${ignoresCase ? "i" : ""}`);
  } catch (cause) {
    throw problem(`"${pattern}" is not a valid JavaScript regular expression`, cause);
  }
}

/**
 * Applies Java's replacement syntax: $1 to $99 refer to groups that exist, and a backslash escapes the next character.
 */
function filled(replacement: string, found: readonly unknown[]): string {
  // The replacer's arguments are the match, the groups, the offset and the input.
  const groups = found.slice(
    0,
    found.findIndex((each) => typeof each === "number"),
  );
  return replacement.replace(/\\(.)|\$(\d+)/gs, (written: string, letter?: string, digits?: string) => {
    if (letter !== undefined) return letter;
    for (let count = digits!.length; count > 0; count--) {
      const group = Number(digits!.slice(0, count));
      if (group < groups.length) return `${groups[group] ?? ""}${digits!.slice(count)}`;
    }
    return written;
  });
}

function problem(message: string, cause?: unknown): ServerError {
  return invalidSetting("ssl.principal.mapping.rules", message, cause);
}
