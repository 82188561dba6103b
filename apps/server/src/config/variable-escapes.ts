/**
 * Kafka's images copy variables into a properties file, so a backslash in a variable starts an escape sequence. A value
 * that was evidently not written for such a file stays as it is, because unescaping would corrupt it.
 */
import { parseJaas } from "@chronik/credentials";

export interface UnescapedVariable {
  readonly value: string;
  /** Set if the operator may have meant the other interpretation. Never quotes the value. */
  readonly warning?: string;
}

/** Chronik's own settings, which no image escapes, and paths, which contain backslashes on Windows. */
const LITERAL_NAMES = /^chronik\.|^delegation\.token\.(secret|master)\.key$|\.(location|dirs?|file|url)$/;

/** Matches a line continuation, or a backslash and what it escapes. */
const ESCAPE = /\\(?:(?:\r\n|\r|\n)[ \t\f]*|u([\da-fA-F]{4})|(.?))/gs;

const CONTROL_CHARACTERS: Readonly<Record<string, string>> = { t: "\t", n: "\n", r: "\r", f: "\f" };

/** Characters that are escaped for a properties file or a shell. Java also drops the backslash before any other. */
const ESCAPABLE = /[\\=:#! "'$]/;

const KEPT =
  "the backslashes are kept, although Kafka's images would treat them as escapes; write \\\\ for a backslash";
const HALVED = "\\\\ stands for one backslash, as in Kafka's images; write \\\\\\\\ for two";

/** @param name The setting that the variable maps to. */
export function unescapeVariable(name: string, text: string): UnescapedVariable {
  if (!text.includes("\\") || LITERAL_NAMES.test(name)) return { value: text };
  const value = unescaped(text);
  if (value === undefined || isCorrupted(name, text, value)) return { value: text, warning: KEPT };
  return isAmbiguous(name, value) ? { value, warning: HALVED } : { value };
}

/** Returns undefined if a backslash starts no escape sequence. */
function unescaped(text: string): string | undefined {
  let isValid = true;
  const value = text.replace(ESCAPE, (_, hex: string | undefined, char: string | undefined) => {
    if (hex !== undefined) return String.fromCharCode(Number.parseInt(hex, 16));
    if (char === undefined) return "";
    isValid &&= char in CONTROL_CHARACTERS || ESCAPABLE.test(char);
    return CONTROL_CHARACTERS[char] ?? char;
  });
  return isValid ? value : undefined;
}

function isCorrupted(name: string, text: string, value: string): boolean {
  // A password has no control characters.
  if (name.endsWith(".password")) return /\\[tnrf]/.test(text.replaceAll("\\\\", ""));
  if (!name.endsWith("sasl.jaas.config") || !parseJaas(text).ok) return false;
  // JAAS has its own escapes, and would drop a backslash that is left before an ordinary character.
  return !parseJaas(value).ok || value.replace(/\\[\\"']/g, "").includes("\\");
}

/** Returns whether the value is plausible with either one backslash or two. */
function isAmbiguous(name: string, value: string): boolean {
  // A distinguished name has a backslash before these characters.
  if (name.endsWith("ssl.principal.mapping.rules")) return /\\[,+"<>;=]/.test(value.replaceAll("\\\\", ""));
  return /(\.password|sasl\.jaas\.config)$/.test(name) && value.includes("\\");
}
