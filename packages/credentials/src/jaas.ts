import type { ParsedConfig } from "@chronik/kafka-protocol/internal";

/** The contents of `sasl.jaas.config`: a Java class and its options. */
export interface LoginModule {
  /** As written. Kafka's own modules are in packages such as `org.apache.kafka.common.security.plain`. */
  readonly className: string;
  /** May contain passwords. */
  readonly options: ReadonlyMap<string, string>;
}

const FLAGS = ["required", "requisite", "sufficient", "optional"];
const FORM = 'it must be: class.name required name="value" …;';
const UNCLOSED_QUOTE = "a quote is not closed";

interface Token {
  readonly kind: "word" | "text" | "sign";
  readonly text: string;
  /** The offset in the input. */
  readonly index: number;
}

/**
 * Parses a line such as `org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";`
 * as Kafka does: words of letters, digits and `.-_$`, single- or double-quoted strings with Java escapes, and comments.
 * Errors never quote the input, which may contain a password.
 */
export function parseJaas(line: string): ParsedConfig<LoginModule> {
  const tokens = tokensOf(line);
  if (tokens.some(isStrayQuote)) return { ok: false, problem: UNCLOSED_QUOTE };
  const parsed = takeModule(tokens);
  if (!parsed.ok || tokens.length === 0) return parsed;
  return { ok: false, problem: "something follows the semicolon: there can be only one login module" };
}

/**
 * Parses a JAAS file: sections such as `KafkaServer { … };`, each with any number of login modules. Unlike Java, it
 * also accepts comment lines that start with `#`. Errors name a line, but never quote it.
 */
export function parseJaasFile(text: string): ParsedConfig<ReadonlyMap<string, readonly LoginModule[]>> {
  const source = text.replace(/^[ \t]*#.*/gm, "");
  const tokens = tokensOf(source);
  const fail = (token: Token, problem: string) => {
    return {
      ok: false,
      problem: `line ${source.slice(0, token.index).split(/\r\n|\r|\n/).length}: ${problem}`,
    } as const;
  };
  const quote = tokens.find(isStrayQuote);
  if (quote !== undefined) return fail(quote, UNCLOSED_QUOTE);
  const sections = new Map<string, LoginModule[]>();
  for (let name = tokens.shift(); name !== undefined; name = tokens.shift()) {
    if (name.kind === "sign" || !takeSign(tokens, "{")) return fail(name, "expected a section: KafkaServer { … };");
    if (sections.has(name.text)) return fail(name, "an earlier section has the same name");
    const modules: LoginModule[] = [];
    while (!takeSign(tokens, "}")) {
      const [first] = tokens;
      if (first === undefined) return fail(name, "the section is not closed");
      const parsed = takeModule(tokens);
      if (!parsed.ok) return fail(first, parsed.problem);
      modules.push(parsed.value);
    }
    takeSign(tokens, ";");
    sections.set(name.text, modules);
  }
  return { ok: true, value: sections };
}

/** Returns the value of `sasl.jaas.config` that {@link parseJaas} parses to this module. */
export function formatJaas({ className, options }: LoginModule): string {
  const quoted = (text: string) =>
    `"${text.replace(/["\\]/g, "\\$&").replaceAll("\n", "\\n").replaceAll("\r", "\\r")}"`;
  return `${[className, "required", ...[...options].map((option) => option.map(quoted).join("="))].join(" ")};`;
}

/** Removes one login module, including its semicolon, from the start of `tokens`. */
function takeModule(tokens: Token[]): ParsedConfig<LoginModule> {
  const [name, flag] = tokens.splice(0, 2);
  if (name === undefined) return { ok: false, problem: `there is no login module: ${FORM}` };
  // Text that is copied from a web page can have no-break spaces, which Java takes for a part of a word.
  if ([name, flag].some((token) => token?.text.includes("\u00a0"))) {
    return { ok: false, problem: "the login module is followed by a no-break space; replace it with a normal space" };
  }
  if (name.kind === "sign" || flag === undefined || !FLAGS.includes(flag.text.toLowerCase())) {
    return { ok: false, problem: `the login module is not followed by ${FLAGS.join(", ")}: ${FORM}` };
  }
  const options = new Map<string, string>();
  while (!takeSign(tokens, ";")) {
    if (tokens.length === 0 || takeSign(tokens, "}")) {
      return { ok: false, problem: "there is no semicolon after the last option" };
    }
    const [key, equals, value] = tokens.splice(0, 3);
    if (key!.kind === "sign" || equals?.kind !== "sign" || equals.text !== "=" || !value || value.kind === "sign") {
      const place = `option ${options.size + 1} is not name="value"`;
      return { ok: false, problem: `${place}; quote values that contain more than letters and digits` };
    }
    options.set(key!.text, value.text);
  }
  return { ok: true, value: { className: name.text, options } };
}

function takeSign(tokens: Token[], sign: string): boolean {
  const isNext = tokens[0]?.kind === "sign" && tokens[0].text === sign;
  if (isNext) tokens.shift();
  return isNext;
}

function isStrayQuote({ kind, text }: Token): boolean {
  return kind === "sign" && (text === '"' || text === "'");
}

/** Matches one token: whitespace, a comment, a quoted string, a word, or any other character. */
const TOKEN =
  /\s+|\/\/[^\r\n]*|\/\*.*?\*\/|"((?:[^"\\\r\n]|\\[^\r\n])*)"|'((?:[^'\\\r\n]|\\[^\r\n])*)'|([\w.$\u00a0-\uffff-]+)|(.)/gsu;

function tokensOf(text: string): Token[] {
  const tokens: Token[] = [];
  for (const { 1: double, 2: single, 3: word, 4: sign, index } of text.matchAll(TOKEN)) {
    const quoted = double ?? single;
    if (quoted !== undefined) tokens.push({ kind: "text", text: unescaped(quoted), index });
    else if (word !== undefined) tokens.push({ kind: "word", text: word, index });
    else if (sign !== undefined) tokens.push({ kind: "sign", text: sign, index });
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
