/** A mistake in the pages, the options or the environment. It is printed without a stack trace. */
export class SiteError extends Error {}

/**
 * Throws if there are any problems, and lists each once.
 * @param {string} summary
 * @param {string[]} problems
 */
export function failOn(summary, problems) {
  if (problems.length > 0) throw new SiteError([`${summary}:`, ...new Set(problems)].join("\n  "));
}
