import { transform } from "esbuild";

const NON_ASCII = /\P{ASCII}/gu;

/**
 * Replaces the non-ASCII characters in the comments of a bundle. A single one can make V8 store the whole file with two
 * bytes per character. esbuild has already escaped those in strings, but not in regular expressions or tagged
 * templates.
 *
 * The code is returned unchanged if the replacement would alter anything but comments.
 */
export async function withAsciiComments(code: string): Promise<string> {
  // One character for each UTF-16 code unit keeps the source map valid.
  const replaced = code.replace(NON_ASCII, (character) => "?".repeat(character.length));
  if (replaced === code) return code;
  const [before, after] = await Promise.all([withoutComments(code), withoutComments(replaced).catch(() => null)]);
  return before === after ? replaced : code;
}

async function withoutComments(code: string): Promise<string> {
  return (await transform(code, { minifyWhitespace: true, legalComments: "none" })).code;
}
