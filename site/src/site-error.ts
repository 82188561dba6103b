/** A mistake in the pages, the options or the environment. It is printed without a stack trace. */
export class SiteError extends Error {}

/** Throws if there are any problems, and lists each once. */
export function failOn(summary: string, problems: string[]): void {
  if (problems.length > 0) throw new SiteError([`${summary}:`, ...new Set(problems)].join("\n  "));
}
