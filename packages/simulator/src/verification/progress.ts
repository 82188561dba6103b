const PROGRESS_MS = 5_000;

/** Prints progress to stderr periodically. Returns a function that stops it. */
export function reportProgress(text: () => string): () => void {
  const timer = setInterval(() => process.stderr.write(`${text()}\n`), PROGRESS_MS);
  return () => clearInterval(timer);
}
