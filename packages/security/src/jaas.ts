import type { ParsedConfig } from "@chronik/broker/internal";

/** The contents of `sasl.jaas.config`: a Java class and its options. */
export interface LoginModule {
  /** As written. Kafka's own modules are in packages such as `org.apache.kafka.common.security.plain`. */
  readonly className: string;
  /** May contain passwords. */
  readonly options: ReadonlyMap<string, string>;
}

const FLAGS = ["required", "requisite", "sufficient", "optional"];
const FORM = 'it must be: class.name required name="value" …;';

interface Token {
  readonly kind: "word" | "text" | "sign";
  readonly text: string;
}

/**
 * Parses a line such as `org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";`
 * as Kafka does: words of letters, digits and `.-_$`, single- or double-quoted strings with Java escapes, and comments.
 * Errors never quote the input, which may contain a password.
 */
export function parseJaas(line: string): ParsedConfig<LoginModule> {
  const tokens = tokensOf(line);
  if (typeof tokens === "string") return { ok: false, problem: tokens };
  const [name, flag] = tokens;
  if (name === undefined) return { ok: false, problem: `there is no login module: ${FORM}` };
  if (name.kind === "sign" || flag === undefined || !FLAGS.includes(flag.text.toLowerCase())) {
    return { ok: false, problem: `the login module is not followed by ${FLAGS.join(", ")}: ${FORM}` };
  }
  const options = new Map<string, string>();
  let at = 2;
  for (; at < tokens.length && tokens[at]!.text !== ";"; at += 3) {
    const [key, equals, value] = tokens.slice(at, at + 3);
    if (key!.kind === "sign" || equals?.kind !== "sign" || equals.text !== "=" || !value || value.kind === "sign") {
      const place = `option ${options.size + 1} is not name="value"`;
      return { ok: false, problem: `${place}; quote values that contain more than letters and digits` };
    }
    options.set(key!.text, value.text);
  }
  if (at >= tokens.length) return { ok: false, problem: "there is no semicolon after the last option" };
  if (at < tokens.length - 1)
    return { ok: false, problem: "something follows the semicolon: there can be only one login module" };
  return { ok: true, value: { className: name.text, options } };
}

/** Matches one token: whitespace, a comment, a quoted string, a word, or any other character. */
const TOKEN =
  /\s+|\/\/[^\r\n]*|\/\*.*?\*\/|"((?:[^"\\\r\n]|\\[^\r\n])*)"|'((?:[^'\\\r\n]|\\[^\r\n])*)'|([\w.$\u00a0-\uffff-]+)|(.)/gsu;

/** Returns the tokens, or an error message. */
function tokensOf(line: string): Token[] | string {
  const tokens: Token[] = [];
  for (const [, double, single, word, sign] of line.matchAll(TOKEN)) {
    const quoted = double ?? single;
    if (quoted !== undefined) tokens.push({ kind: "text", text: unescaped(quoted) });
    else if (word !== undefined) tokens.push({ kind: "word", text: word });
    else if (sign === '"' || sign === "'") return "a quote is not closed";
    else if (sign !== undefined) tokens.push({ kind: "sign", text: sign });
  }
  return tokens;
}

const ESCAPES: Readonly<Record<string, string>> = {
  a: "\x07",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
};

/**
 * Decodes octal escapes of up to three digits and control character escapes. Any other escaped character stands for
 * itself.
 */
function unescaped(text: string): string {
  return text.replace(/\\([0-3][0-7]{0,2}|[4-7][0-7]?|.)/gsu, (_, code: string) => {
    return /^[0-7]/.test(code) ? String.fromCharCode(Number.parseInt(code, 8)) : (ESCAPES[code] ?? code);
  });
}
