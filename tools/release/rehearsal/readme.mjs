// Extracts the first steps from a README.

const SCRIPT = /^(?:ts|js|mjs)$/;

/**
 * Returns the arguments of the first `npm install`, and the first example: the commands after it, or else a program.
 */
export function firstExample(readme) {
  const blocks = [...readme.matchAll(/^```(\w*)\n(.*?)^```$/gms)].map(([, language, text]) => ({ language, text }));
  const installing = blocks.find(({ text }) => text.startsWith("npm install "));
  if (installing === undefined) throw new Error("its README does not say how to install it");
  const [first, ...commands] = installing.text.trim().split("\n");
  const program = blocks.find(({ language }) => SCRIPT.test(language));
  if (commands.length === 0 && program === undefined) throw new Error("its README has no example");
  return { install: first.split(" ").slice(2).flatMap(toPackageNames), commands, program };
}

/** The READMEs install packed files, such as `chronik-{wal,crc32c}.tgz`. A release publishes them by name. */
function toPackageNames(argument) {
  const names = /\/packed\/chronik-\{?([\w,-]+)\}?\.tgz$/.exec(argument)?.[1];
  return names === undefined ? argument : names.split(",").map((name) => `@chronik/${name}`);
}
