export interface RunnerOptions {
  readonly runs: number;
  readonly basePort: number | undefined;
  /** Parent directory for the runs' data. Undefined uses a temporary directory. */
  readonly data: string | undefined;
  /** Also keeps the data of passing runs. */
  readonly keep: boolean;
  readonly chronik: string | undefined;
  readonly verbose: boolean;
  /** Whether to use mutual TLS between nodes, and TLS with SASL for clients. Default false. */
  readonly secure?: boolean | undefined;
  /** The `acks` setting of the producers. Default "all". */
  readonly acks?: "all" | 1 | undefined;
  /** Path of a file that describes a running cluster. By default, each run starts a new Chronik cluster. */
  readonly cluster?: string | undefined;
  /** Required with `cluster`. Receives the plan, which has been printed. Nothing is changed unless it returns true. */
  readonly confirm?: ((plan: string) => boolean | Promise<boolean>) | undefined;
  /** Path of an HTML timeline of all runs. By default none is written. */
  readonly report?: string | undefined;
  readonly print: (line: string) => void;
  /** Aborts the current run and skips the remaining ones. */
  readonly signal: AbortSignal;
}

/** Fills in one run, printing to the console, and no signal. @throws Error if `runs` or `acks` is invalid. */
export function withDefaults(given: Partial<RunnerOptions>): RunnerOptions {
  const { runs = 1, keep = false, verbose = false, print = console.log, signal = new AbortController().signal } = given;
  const { acks, basePort, data, chronik } = given;
  if (!(runs >= 1)) throw new Error(`runs must be at least 1, not ${runs}`);
  if (![undefined, "all", 1].includes(acks)) throw new Error(`acks must be "all" or 1, not ${JSON.stringify(acks)}`);
  return { ...given, runs, keep, verbose, print, signal, basePort, data, chronik };
}
