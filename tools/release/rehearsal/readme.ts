// Extracts the first steps from a README.

const SCRIPT = /^(?:ts|js|mjs)$/;

export interface Example {
  /** The arguments of the first `npm install`. */
  readonly install: string[];
  /** The commands after it. */
  readonly commands: string[];
  /** The first program, which is the example if there are no commands. */
  readonly program: { readonly text: string } | undefined;
}

export function firstExample(readme: string): Example {
  const blocks = [...readme.matchAll(/^```(\w*)\n(.*?)^```$/gms)].map(([, language = "", text = ""]) => ({
    language,
    text,
  }));
  const installing = blocks.find(({ text }) => text.startsWith("npm install "));
  if (installing === undefined) throw new Error("its README does not say how to install it");
  const [first = "", ...commands] = installing.text.trim().split("\n");
  const program = blocks.find(({ language }) => SCRIPT.test(language));
  if (commands.length === 0 && program === undefined) throw new Error("its README has no example");
  return { install: first.split(" ").slice(2), commands, program };
}
