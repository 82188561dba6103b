/** The result of testing one injected bug. */
export interface Outcome {
  readonly isCaught: boolean;
  /** Where and how it was detected. */
  readonly end: string;
}

export interface BugCheckOptions {
  /** Substring filter for bug names. */
  readonly only: string;
  /** Number of bugs to test in parallel. */
  readonly jobs: number;
}

const END_LENGTH_MAX = 180;

/** Injects the bugs, several at a time, and prints each result. Returns exit code 0 if all were detected. */
export async function checkBugs<Bug extends { readonly name: string }>(
  bugs: readonly Bug[],
  { only, jobs }: BugCheckOptions,
  tryBug: (bug: Bug) => Promise<Outcome>,
): Promise<number> {
  const waiting = bugs.filter(({ name }) => name.toLowerCase().includes(only.toLowerCase()));
  const count = waiting.length;
  if (count === 0) {
    console.error(`no injected bug has "${only}" in its name`);
    return 2;
  }
  let missed = 0;
  const work = async () => {
    for (let bug = waiting.shift(); bug !== undefined; bug = waiting.shift()) {
      const { isCaught, end } = await tryBug(bug);
      if (!isCaught) missed++;
      console.log(`${isCaught ? "caught" : "MISSED"}  ${bug.name}\n          ${short(end)}`);
    }
  };
  await Promise.all(Array.from({ length: Math.min(jobs, count) }, work));
  console.log(`${count - missed} of ${count} injected bugs were caught`);
  return missed === 0 ? 0 : 1;
}

function short(text: string): string {
  const line = text.replaceAll(/\s+/g, " ");
  return line.length > END_LENGTH_MAX ? `${line.slice(0, END_LENGTH_MAX)} …` : line;
}
